package io.actormesh.runtime.external.http;

import io.actormesh.runtime.external.http.UpstreamFailure.Kind;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The protocol-independent state of one request and its response. The state is confined to the
 * event loop of the pool.
 */
final class ClientExchange implements Exchange {

  private static final Logger LOG = LoggerFactory.getLogger(ClientExchange.class);

  /** An upper bound for {@code aggregateLimit} that keeps the buffer's size within an int. */
  private static final long MAX_AGGREGATE_BYTES = 1 << 30;

  private final ConnectionPool pool;
  private final UpstreamRequest request;
  private final ResponseHandler handler;
  private final ResponseBuffer buffer = new ResponseBuffer();
  private final ResponseWindow window = new ResponseWindow();
  private @Nullable Wire wire;
  private @Nullable RequestPump pump;
  private @Nullable HttpHeaders headers;
  private @Nullable ResponsePublisher publisher;
  private @Nullable ScheduledFuture<?> failover;
  private int status;
  private boolean attached;
  private boolean resent;
  private boolean ended;

  /** Whether an earlier transmission of the request may have been processed. */
  private boolean startedBefore;

  ClientExchange(ConnectionPool pool, UpstreamRequest request, ResponseHandler handler) {
    this.pool = pool;
    this.request = request;
    this.handler = handler;
  }

  UpstreamRequest request() {
    return request;
  }

  boolean isEnded() {
    return ended;
  }

  boolean hasResponse() {
    return headers != null;
  }

  /** Returns whether the request can be sent again even if the server may have processed it. */
  boolean isRepeatable() {
    return request.idempotent() && isReplayable() && !resent;
  }

  private boolean isReplayable() {
    return request.stream() == null || request.stream().isReplayable();
  }

  /** Binds the exchange to a connection or stream, before the head of the request is written. */
  void attach(Wire newWire) {
    wire = newWire;
    attached = true;
    cancelFailover();
    handler.onSend();
  }

  /** Lets the handler withdraw the request if it still has no connection after the delay. */
  void scheduleFailover(long delayMillis) {
    if (!resent && !pool.loop().isShuttingDown()) {
      failover =
          pool.loop()
              .schedule(
                  () -> {
                    if (handler.tryFailOver()) {
                      abort(Kind.CONNECT, "no connection within " + delayMillis + " ms", null);
                    }
                  },
                  delayMillis,
                  TimeUnit.MILLISECONDS);
    }
  }

  private void cancelFailover() {
    if (failover != null) {
      failover.cancel(false);
      failover = null;
    }
  }

  /** Releases the connection or stream, which may then carry another exchange. */
  void detach() {
    wire = null;
  }

  /** Subscribes to a streamed request body, after the head of the request has been written. */
  void startBody() {
    StreamedBody body = request.stream();
    if (body != null && wire != null) {
      pump = new RequestPump(this, body, wire, RequestHeads.contentLength(request));
      try {
        body.subscribe(pump);
      } catch (RuntimeException e) {
        abort(Kind.REQUEST_BODY, "the request body failed: " + e, e);
      }
    }
  }

  /**
   * Sends the request on another connection or stream. Returns false if its body cannot be replayed
   * or it has already been resent.
   */
  boolean tryResend(boolean mayHaveStarted) {
    if (resent || ended || !isReplayable()) {
      return false;
    }
    resent = true;
    startedBefore = mayHaveStarted;
    if (pump != null) {
      pump.stop();
    }
    attached = false;
    wire = null;
    enqueue(() -> pool.dispatch(this));
    return true;
  }

  void onHead(int receivedStatus, HttpHeaders receivedHeaders) {
    status = receivedStatus;
    headers = receivedHeaders;
    if (!ended) {
      handler.onHead();
    }
  }

  void onData(ByteBuf data) {
    long limit = Math.min(request.aggregateLimit(), MAX_AGGREGATE_BYTES);
    if (limit < 0) {
      buffer.append(data);
    } else if (buffer.size() + (long) data.readableBytes() > limit) {
      abort(Kind.TOO_LARGE, "the response body exceeds the limit of " + limit + " bytes", null);
    } else {
      buffer.append(data);
      onConsumed(data.readableBytes());
    }
  }

  /** Delivers the part of a streamed response that has arrived. */
  void onReadComplete() {
    if (ended || headers == null || request.aggregateLimit() >= 0) {
      return;
    }
    if (publisher == null) {
      publisher = new ResponsePublisher(this, buffer, window);
      respond(headers, ByteString.emptyByteString(), EmptyHttpHeaders.INSTANCE);
    } else {
      publisher.deliver();
    }
  }

  void onEnd(HttpHeaders trailers) {
    if (headers == null || !end()) {
      return;
    }
    if (publisher == null) {
      respond(headers, buffer.take(), trailers);
    } else {
      publisher.end(trailers, null);
    }
  }

  void onConsumed(int bytes) {
    Wire current = wire;
    if (current != null) {
      window.onConsumed(current, pool.upstream().settings(), bytes, publisher != null);
      current.onConsumed(bytes);
    }
  }

  @Override
  public void cancel() {
    onLoop(() -> abort(Kind.CANCELLED, "the request was canceled", null));
  }

  /** Fails the exchange because of a local decision, and releases its connection or stream. */
  void abort(Kind kind, String problem, @Nullable Throwable cause) {
    if (ended) {
      return;
    }
    Wire aborted = wire;
    if (aborted == null) {
      pool.remove(this);
    } else {
      wire = null;
      aborted.abort();
    }
    var unused = buffer.take();
    fail(kind, attached, problem, cause);
  }

  void fail(Kind kind, boolean mayHaveStarted, String problem, @Nullable Throwable cause) {
    fail(kind, mayHaveStarted, problem, cause, -1);
  }

  void fail(
      Kind kind, boolean mayHaveStarted, String problem, @Nullable Throwable cause, long code) {
    if (!end()) {
      return;
    }
    UpstreamFailure failure =
        new UpstreamFailure(
            kind, mayHaveStarted || startedBefore, pool.describe(problem), cause, code);
    try {
      if (publisher == null) {
        handler.onFailure(failure);
      } else {
        publisher.end(EmptyHttpHeaders.INSTANCE, failure);
      }
    } catch (RuntimeException e) {
      LOG.warn("Unexpected exception from the handler of a failed HTTP request", e);
    }
  }

  private void respond(HttpHeaders head, ByteString body, HttpHeaders trailers) {
    try {
      handler.onResponse(
          new UpstreamResponse(
              status, head, body, trailers, publisher, pool.upstream().settings()));
    } catch (RuntimeException e) {
      LOG.warn("Unexpected exception from the handler of an HTTP response", e);
      cancel();
    }
  }

  private boolean end() {
    if (ended) {
      return false;
    }
    ended = true;
    wire = null;
    cancelFailover();
    if (pump != null) {
      pump.stop();
    }
    return true;
  }

  boolean inLoop() {
    return pool.loop().inEventLoop();
  }

  void onLoop(Runnable task) {
    if (inLoop()) {
      task.run();
    } else {
      enqueue(task);
    }
  }

  void enqueue(Runnable task) {
    try {
      pool.loop().execute(task);
    } catch (RejectedExecutionException stopped) {
      if (inLoop()) {
        fail(Kind.CLOSED, attached, "the node is stopping", stopped);
      }
      // Otherwise, the loop has closed its connections, which has failed this exchange.
    }
  }
}
