package io.actormesh.runtime.ingress.http;

import io.actormesh.runtime.grpc.GrpcHeaders;
import io.actormesh.runtime.memory.BufferClaim;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** The request and the response of one HTTP/2 stream. */
final class Http2Exchange implements ResponseOutput, BodyPublisher.Input {

  /** The stream ID of the request that upgraded the connection from HTTP/1.1. */
  static final int UPGRADE_STREAM_ID = 1;

  /**
   * The heap overhead in bytes of an open stream, including a small response that is blocked by
   * flow control.
   */
  private static final int STREAM_OVERHEAD = 2048;

  private static final int FIELD_OVERHEAD = 64;
  private static final byte[] NO_BYTES = {};

  /** The minimum age of a gRPC call whose cancellation does not count as a rapid reset. */
  private static final long MIN_CANCEL_AGE_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  private static final long MIN_HTTP_CANCEL_AGE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The time that a gRPC client has to end its request after it has received the status. */
  private static final long RESET_DELAY_MILLIS = 1000;

  /**
   * The memory charged to the budget for the headers and the unread part of the body. It is
   * released when the stream is closed.
   */
  private final BufferClaim memory;

  private final Http2Requests requests;
  private final HttpConnection connection;
  private final RequestReader reader;
  private final Http2ConnectionHandler codec;
  private final Http2Stream stream;
  private final BodyReader body;
  private final ResponseWriter writer;
  private @Nullable Http2Headers head;
  private final boolean headOnly;
  private final boolean expectsContinue;

  /** The number of body bytes that arrived before the request was dispatched. */
  private int earlyBodyBytes;

  private long dispatchedNanos;
  private @Nullable Future<?> delayedReset;
  private boolean open = true;

  Http2Exchange(
      Http2Requests requests,
      HttpConnection connection,
      RequestReader reader,
      Http2ConnectionHandler codec,
      Http2Stream stream,
      Http2Headers head) {
    this.requests = requests;
    this.connection = connection;
    this.reader = reader;
    this.codec = codec;
    this.stream = stream;
    this.head = head;
    this.headOnly = "HEAD".contentEquals(head.method());
    this.expectsContinue = head.contains(HttpHeaderNames.EXPECT);
    this.body = new BodyReader(requests.context().executor(), this);
    this.writer = new ResponseWriter(connection, this);
    this.memory = connection.newClaim();
    memory.resize(size(head));
  }

  private static long size(Http2Headers head) {
    long bytes = STREAM_OVERHEAD;
    for (Map.Entry<CharSequence, CharSequence> field : head) {
      bytes += field.getKey().length() + field.getValue().length() + FIELD_OVERHEAD;
    }
    return bytes;
  }

  void onData(ByteBuf data) {
    if (head != null) {
      earlyBodyBytes += data.readableBytes();
    }
    body.add(data);
  }

  void onTrailers(Http2Headers trailers) {
    List<Map.Entry<String, String>> fields = new ArrayList<>(trailers.size());
    for (Map.Entry<CharSequence, CharSequence> field : trailers) {
      fields.add(Map.entry(field.getKey().toString(), field.getValue().toString()));
    }
    memory.add(size(trailers));
    writer.requestClient().setTrailers(fields);
    onEndOfStream();
  }

  void onEndOfStream() {
    body.end();
    dispatch();
  }

  /**
   * Dispatches the request, or returns false if the rest of its body is likely to follow
   * immediately.
   */
  boolean tryDispatch() {
    if (head != null
        && open
        && !expectsContinue
        && body.awaitsRest(
            head.getLong(HttpHeaderNames.CONTENT_LENGTH, -1L),
            connection.client().buffers(),
            this::dispatch)) {
      return false;
    }
    dispatch();
    return true;
  }

  /**
   * Dispatches the request with the part of its body that has arrived. Does nothing if the request
   * has already been dispatched.
   */
  private void dispatch() {
    Http2Headers request = head;
    if (request == null || !open) {
      return;
    }
    head = null;
    if (body.isEnded() && earlyBodyBytes > 0) {
      returnWindow(earlyBodyBytes);
    }
    String contentType = toStringOrNull(request.get(HttpHeaderNames.CONTENT_TYPE));
    writer.requestClient().setContentType(contentType);
    dispatchedNanos = connection.context().frames().ticker().nowNanos();
    if (GrpcHeaders.isGrpc(contentType)) {
      writer.requestClient().setGrpc(true);

      requests.enableKeepAlive();
    }
    try {
      var entity =
          body.entity(
              reader.contentType(contentType, body.isAbsent()),
              request.getLong(HttpHeaderNames.CONTENT_LENGTH, -1L));
      writer.requestClient().setBody(body.publisher());
      writer.handle(reader.read(request, entity, writer.requestClient()));
    } catch (RejectedRequestException rejected) {
      String line = request.method() + " " + request.path() + " HTTP/2.0";
      writer.handle(
          reader.placeholder(
              new RejectedRequest(
                  rejected.problem(),
                  false,
                  RequestLine.of(line),
                  toStringOrNull(request.get("origin"))),
              writer.requestClient()));
    }
  }

  private static @Nullable String toStringOrNull(@Nullable CharSequence value) {
    return value == null ? null : value.toString();
  }

  /**
   * Refunds the cost of the client's reset if it cancels a request that has waited. A client resets
   * every request that times out, and must not lose its connection because a service is slow.
   */
  void onReset() {
    long minAgeNanos =
        writer.requestClient().isGrpc() ? MIN_CANCEL_AGE_NANOS : MIN_HTTP_CANCEL_AGE_NANOS;
    if (head == null
        && connection.context().frames().ticker().nowNanos() - dispatchedNanos >= minAgeNanos) {
      connection.onResponseBytes(0);
    }
  }

  /** Releases the resources of this exchange when its stream is closed or reset. */
  void onClosed() {
    open = false;
    if (delayedReset != null) {
      delayedReset.cancel(false);
    }
    memory.close();
    body.truncate();
    writer.onDisconnect();
  }

  @Override
  public void onFirstDemand() {
    if (expectsContinue && !writer.isStarted() && open) {
      writeHeaders(new DefaultHttp2Headers().status("100"), false, promise());
    }
  }

  @Override
  public void onBuffered(int bytes) {
    memory.add(bytes);
  }

  @Override
  public void onConsumed(int bytes) {
    memory.add(-bytes);
    returnWindow(bytes);
  }

  private void returnWindow(int bytes) {
    try {
      if (open && codec.connection().local().flowController().consumeBytes(stream, bytes)) {
        requests.flushSoon();
      }
    } catch (Http2Exception failure) {
      codec.onError(requests.context(), false, failure);
    }
  }

  @Override
  public EventExecutor loop() {
    return requests.context().executor();
  }

  @Override
  public boolean isOpen() {
    return open;
  }

  @Override
  public boolean isHead() {
    return headOnly;
  }

  @Override
  public ChannelFuture writeFull(HttpResponse response, byte[] bytes) {
    ResponseTrailers trailers = response.getAttribute(ResponseTrailers.KEY).orElse(null);
    // A gRPC client would report the length as metadata.
    OptionalLong length =
        writer.requestClient().isGrpc() ? OptionalLong.empty() : OptionalLong.of(bytes.length);
    Http2Headers headers = requests.fields().headers(response, length);
    List<HttpHeader> fields = trailers == null || headOnly ? List.of() : trailers.get();
    Http2Headers last = fields.isEmpty() ? null : requests.fields().trailers(fields);
    byte[] content = headOnly ? NO_BYTES : bytes;
    ChannelFuture batched = requests.batch().tryAdd(stream, headers, content, last);
    if (batched == null) {
      return writeFrames(headers, content, last);
    }
    connection.onResponseBytes(0);
    if (content.length > 0) {
      connection.onResponseBytes(content.length);
    }
    if (last != null) {
      connection.onResponseBytes(0);
    }
    requests.flushSoon();
    return batched;
  }

  private ChannelFuture writeFrames(
      Http2Headers headers, byte[] content, @Nullable Http2Headers trailers) {
    ChannelPromise written = promise();
    if (trailers != null) {
      writeHeaders(headers, false, promise());
      if (content.length > 0) {
        writeData(Unpooled.wrappedBuffer(content), false, promise());
      }
      writeHeaders(trailers, true, written);
    } else if (content.length == 0) {
      writeHeaders(headers, true, written);
    } else {
      writeHeaders(headers, false, promise());
      writeData(Unpooled.wrappedBuffer(content), true, written);
    }
    stopReading(written);
    return written;
  }

  @Override
  public void startStreaming(HttpResponse response, OptionalLong length) {
    writeHeaders(requests.fields().headers(response, length), false, promise());
  }

  @Override
  public ChannelFuture writeChunk(ByteBuf bytes) {
    ChannelPromise written = promise();
    if (loop().inEventLoop()) {
      writeData(bytes, false, written);
    } else {
      LoopTasks.submit(loop(), () -> writeData(bytes, false, written));
    }
    return written;
  }

  @Override
  public void finish() {
    ChannelPromise written = promise();
    writeData(Unpooled.EMPTY_BUFFER, true, written);
    stopReading(written);
  }

  @Override
  public void finish(ResponseTrailers trailers) {
    List<HttpHeader> fields = trailers.get();
    if (fields.isEmpty()) {
      finish();
      return;
    }
    ChannelPromise written = promise();
    writeHeaders(requests.fields().trailers(fields), true, written);
    stopReading(written);
  }

  @Override
  public void abort() {
    reset(Http2Error.INTERNAL_ERROR);
  }

  private void writeHeaders(Http2Headers headers, boolean last, ChannelPromise written) {
    connection.onResponseBytes(0);
    var unused =
        codec.encoder().writeHeaders(requests.context(), stream.id(), headers, 0, last, written);
    requests.flushSoon();
  }

  private void writeData(ByteBuf bytes, boolean last, ChannelPromise written) {
    connection.onResponseBytes(bytes.readableBytes());
    var unused =
        codec.encoder().writeData(requests.context(), stream.id(), bytes, 0, last, written);
    requests.flushSoon();
  }

  /**
   * Resets the stream with NO_ERROR after the response has been written, if the client is still
   * sending the request body.
   */
  private void stopReading(ChannelFuture written) {
    if (body.isEnded()) {
      return;
    }
    if (writer.requestClient().isGrpc()) {
      // A gRPC client normally ends the stream itself. After an immediate reset, each of its DATA
      // frames in flight would provoke another reset, and exhaust the frame budget.
      written.addListener(done -> scheduleReset());
    } else {
      written.addListener(done -> reset(Http2Error.NO_ERROR));
    }
  }

  private void scheduleReset() {
    if (open) {
      delayedReset =
          loop()
              .schedule(
                  () -> reset(Http2Error.NO_ERROR), RESET_DELAY_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void reset(Http2Error error) {
    if (open) {
      var unused = codec.resetStream(requests.context(), stream.id(), error.code(), promise());
      requests.flushSoon();
    }
  }

  private ChannelPromise promise() {
    return requests.context().newPromise();
  }
}
