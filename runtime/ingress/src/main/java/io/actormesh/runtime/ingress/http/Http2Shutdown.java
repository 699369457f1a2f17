package io.actormesh.runtime.ingress.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The graceful shutdown of an HTTP/2 connection with two GOAWAY frames (RFC 9113, section 6.8).
 * Must be used on the connection's event loop.
 *
 * <p>The first frame is sent at the start of the quiet period, however the connection negotiated
 * HTTP/2. A connection that is opened during that period receives it at the end of the period, one
 * round trip before the second. Streams after the last one that the second frame names are reset
 * with {@code REFUSED_STREAM}.
 *
 * <p>The final GOAWAY frame bypasses Netty's codec. If the codec knew the last stream ID, it would
 * not create later streams, and would treat a DATA or RST_STREAM frame of such a stream as a
 * connection error. That would fail every request in flight on the connection.
 */
final class Http2Shutdown {

  /** The PING payload that distinguishes the shutdown's ping from keep-alive pings. */
  private static final long PING_PAYLOAD = 0x676f61776179L;

  private final Http2ConnectionHandler codec;
  private final ChannelHandlerContext context;
  private int lastStream = Integer.MAX_VALUE;
  private boolean closing;

  Http2Shutdown(Http2ConnectionHandler codec, ChannelHandlerContext context) {
    this.codec = codec;
    this.context = context;
  }

  /** Returns whether the final GOAWAY frame has told the client that this stream is not served. */
  boolean refuses(int streamId) {
    return streamId > lastStream;
  }

  /**
   * Sends a GOAWAY frame with the maximum stream ID, which stops the client from opening new
   * streams without rejecting streams that are in flight.
   */
  void startDrain() {
    if (!codec.connection().goAwaySent()) {
      var unused =
          codec.goAway(
              context,
              Integer.MAX_VALUE,
              Http2Error.NO_ERROR.code(),
              Unpooled.EMPTY_BUFFER,
              context.newPromise());
      codec.flush(context);
    }
  }

  /**
   * Sends the final GOAWAY frame, and closes the connection when all open streams have completed. A
   * client that has not received the first GOAWAY frame receives it now, and has one round trip, at
   * most half of {@code linger}, for the requests that it has already sent to arrive.
   *
   * @param linger the time that the client has to close the connection itself. A request that
   *     reaches a closed socket causes a TCP reset, which can discard the GOAWAY frame before the
   *     client reads it. The client then cannot tell that the request is safe to retry
   */
  void close(Duration linger) {
    closing = true;
    if (codec.connection().goAwaySent()) {
      sendFinalGoAway();
    } else {
      startDrain();
      var unused = codec.encoder().writePing(context, false, PING_PAYLOAD, context.newPromise());
      codec.flush(context);
      schedule(linger.dividedBy(2), this::sendFinalGoAway);
    }
    schedule(
        linger,
        () -> {
          var unused = context.channel().close();
        });
  }

  void onPingAck(long payload) {
    if (closing && payload == PING_PAYLOAD) {
      sendFinalGoAway();
    }
  }

  private void sendFinalGoAway() {
    if (lastStream == Integer.MAX_VALUE) {
      lastStream = codec.connection().remote().lastStreamCreated();
      var unused =
          codec
              .encoder()
              .frameWriter()
              .writeGoAway(
                  context,
                  lastStream,
                  Http2Error.NO_ERROR.code(),
                  Unpooled.EMPTY_BUFFER,
                  context.newPromise());
      codec.flush(context);
    }
  }

  private void schedule(Duration delay, Runnable task) {
    var timer = context.executor().schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    context.channel().closeFuture().addListener(closed -> timer.cancel(false));
  }
}
