package io.actormesh.runtime.ingress.http;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.connection.ClientConnection;
import io.actormesh.runtime.ingress.connection.ReadDeadline;
import io.actormesh.runtime.ingress.connection.RequestClient;
import io.actormesh.runtime.ingress.problem.GrpcResponses;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.problem.Responses;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes one request to the handler and writes the response. Must be used on the connection's event
 * loop.
 */
final class ResponseWriter {

  private static final Logger LOG = LoggerFactory.getLogger(HttpServer.class);
  private static final String NO_REQUEST_ID = "none";

  /**
   * The size in bytes up to which a response is not charged to the memory budget. The fixed
   * overhead charged for each connection or HTTP/2 stream already covers such a response.
   */
  private static final int UNCOUNTED_BYTES = 1024;

  /**
   * The maximum number of small chunks of server-sent events in flight. With a window of 1, each
   * event would wake the stream's actor a second time. Other bodies keep that window, because their
   * elements are combined into one chunk while a write is pending.
   */
  private static final int EVENT_WINDOW = 4;

  private final HttpServerContext server;
  private final ClientConnection client;
  private final RequestClient requestClient;
  private final ResponseOutput output;
  private @Nullable Future<?> timeout;
  private @Nullable BodySubscriber<ByteString> stream;
  private @Nullable ResponseTrailers trailers;
  private boolean started;

  /**
   * The number of bytes that are charged to the memory budget for the response that is being
   * streamed.
   */
  private long retained;

  ResponseWriter(HttpConnection connection, ResponseOutput output) {
    this.server = connection.context();
    this.client = connection.client();
    this.requestClient = new RequestClient(client.buffers(), output.loop());
    this.output = output;
    requestClient.setTlsSession(connection.tlsSession());
  }

  /** Returns the {@link RequestClient}, which is attached to the request as an attribute. */
  RequestClient requestClient() {
    return requestClient;
  }

  void handle(HttpRequest request) {
    client.onRequestStart();
    CompletableFuture<HttpResponse> response;
    try {
      response = server.handler().apply(request).toCompletableFuture();
    } catch (RuntimeException failure) {
      response = CompletableFuture.failedFuture(failure);
    }
    if (!response.isDone() && !requestClient.isTimeoutDisabled()) {
      startTimeout();
    }
    var unused = response.whenComplete(this::onResponse);
  }

  /**
   * Charges the response to the memory budget and passes it to the event loop for writing. Charging
   * happens on the thread that completes the response, so that responses queued for the event loop
   * are included in the budget.
   */
  private void onResponse(@Nullable HttpResponse response, @Nullable Throwable failure) {
    long bytes = response == null ? 0 : countedBytes(response);
    if (bytes > 0) {
      client.buffers().add(bytes);
    }
    HttpResponse kept = bytes > 0 && client.buffers().isClosed() ? null : response;
    if (output.loop().inEventLoop()) {
      write(kept, failure, bytes);
    } else {
      LoopTasks.submit(output.loop(), () -> write(kept, failure, bytes));
    }
  }

  private static long countedBytes(HttpResponse response) {
    if (response.entity() instanceof HttpEntity.Strict strict) {
      return strict.getData().size() > UNCOUNTED_BYTES ? strict.getData().size() : 0;
    }
    return response.getAttribute(RetainedBytes.KEY).map(RetainedBytes::bytes).orElse(0L);
  }

  private void release(long bytes) {
    if (bytes > 0) {
      client.buffers().add(-bytes);
    }
  }

  /** Returns whether writing the response has started. */
  boolean isStarted() {
    return started;
  }

  /** Returns whether a streamed response is being written. */
  boolean isStreaming() {
    return stream != null;
  }

  /** Cancels the response because the client has disconnected or reset the stream. */
  void onDisconnect() {
    requestClient.onDisconnect();
    if (stream != null) {
      stream.cancel();
      stream = null;
      // An HTTP/2 connection outlives a reset stream, and must become idle again.
      markRequestEnded(0);
    }
    releaseRetained();
  }

  private void releaseRetained() {
    release(retained);
    retained = 0;
  }

  private void startTimeout() {
    timeout =
        output.loop().schedule(this::onTimeout, server.timeout().toMillis(), TimeUnit.MILLISECONDS);
  }

  private void onTimeout() {
    if (requestClient.isTimeoutDisabled()) {
      return;
    }
    if (requestClient.takeTimeoutRestart()) {
      startTimeout();
      return;
    }
    String detail = "The request timed out after " + server.timeout().toMillis() + " ms.";
    write(problem(ProblemDetails.of(FailureCode.INTERNAL, detail).withUnknownOutcome()), null, 0);
  }

  private HttpResponse problem(ProblemDetails problem) {
    return requestClient.isGrpc()
        ? GrpcResponses.trailersOnly(GrpcResponses.trailers(problem, false))
        : Responses.problem(problem, NO_REQUEST_ID);
  }

  private void write(@Nullable HttpResponse response, @Nullable Throwable failure, long bytes) {
    if (started) {
      release(bytes);
      return;
    }
    started = true;
    if (timeout != null) {
      timeout.cancel(false);
    }
    if (!output.isOpen() || client.buffers().isClosed()) {
      release(bytes);
      markRequestEnded(0);
      return;
    }
    HttpResponse effective = response == null ? internalError(failure) : response;
    WebSocketStreams sockets = effective.getAttribute(WebSocketStreams.KEY).orElse(null);
    PublishedBody published = effective.getAttribute(PublishedBody.KEY).orElse(null);
    if (sockets != null) {
      // The request is never marked as ended, so the idle timeout does not apply. A WebSocket has
      // separate keep-alive rules.
      output.acceptWebSocket(effective, sockets);
    } else if (published == null && effective.entity() instanceof HttpEntity.Strict strict) {
      byte[] body = strict.getData().toArrayUnsafe();
      markRequestEnded(body.length);
      ChannelFuture written = output.writeFull(effective, body);
      if (bytes > 0) {
        written.addListener(done -> release(bytes));
      }
    } else {
      retained = bytes;
      writeStreamed(effective, published);
    }
  }

  private HttpResponse internalError(@Nullable Throwable failure) {
    LOG.error("The HTTP request handler failed", failure);
    return problem(ProblemDetails.of(FailureCode.INTERNAL, "Internal error in the ingress."));
  }

  private void writeStreamed(HttpResponse response, @Nullable PublishedBody published) {
    output.startStreaming(
        response,
        published == null ? response.entity().getContentLengthOption() : published.length());
    boolean events =
        response.entity().getContentType().mediaType().equals(MediaTypes.TEXT_EVENT_STREAM);
    BodySubscriber<ByteString> subscriber =
        new BodySubscriber<>(
            events ? EVENT_WINDOW : 1,
            client.buffers(),
            ByteString::size,
            bytes -> output.writeChunk(Unpooled.wrappedBuffer(bytes.toArrayUnsafe())),
            this::onStreamTerminated);
    if (output.isHead()) {
      releaseRetained();
      markRequestEnded(0);
      output.finish();
      if (published != null) {
        subscriber.cancel();
        published.chunks().subscribe(subscriber);
      }
      return;
    }
    stream = subscriber;
    trailers = response.getAttribute(ResponseTrailers.KEY).orElse(null);
    if (published != null) {
      published.chunks().subscribe(subscriber);
      return;
    }
    response
        .entity()
        .getDataBytes()
        .runWith(Sink.fromSubscriber(subscriber), server.materializer());
  }

  private void onStreamTerminated(@Nullable Throwable failure) {
    LoopTasks.submit(output.loop(), () -> finishStream(failure));
  }

  private void finishStream(@Nullable Throwable failure) {
    if (stream == null) {
      return;
    }
    // The client may still be reading the end of the body from its buffers.
    markRequestEnded(
        failure == null ? Math.min(stream.sentBytes(), ReadDeadline.MAX_BUFFERED_BYTES) : 0);
    stream = null;
    releaseRetained();
    if (failure == null) {
      if (trailers == null) {
        output.finish();
      } else {
        output.finish(trailers);
      }
      return;
    }
    if (!(failure instanceof TruncatedResponseException) && output.isOpen()) {
      LOG.error("Aborting a streamed response because its body failed", failure);
    }
    output.abort();
  }

  /**
   * Marks the request as ended, and sets an idle deadline that gives the client time to read the
   * given number of bytes.
   */
  private void markRequestEnded(long bytes) {
    client.onRequestEnd(server.clients().nextDeadline(bytes));
  }
}
