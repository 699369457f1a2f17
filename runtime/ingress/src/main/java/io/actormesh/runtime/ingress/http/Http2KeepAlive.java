package io.actormesh.runtime.ingress.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Pings a silent HTTP/2 connection that has open streams. A gRPC stream has no heartbeats in its
 * body, so only pings detect a lost client and keep the connection open in load balancers. Must be
 * used on the connection's event loop.
 */
final class Http2KeepAlive {

  private final HttpConnection connection;
  private final Http2ConnectionHandler codec;
  private final ChannelHandlerContext context;
  private final long intervalMillis;
  private boolean received;

  /** The time since the first unanswered ping was sent, or -1 if there is none. */
  private long unansweredMillis = -1;

  /** Starts the timer, which runs until the connection is closed. */
  Http2KeepAlive(
      HttpConnection connection, Http2ConnectionHandler codec, ChannelHandlerContext context) {
    this.connection = connection;
    this.codec = codec;
    this.context = context;
    this.intervalMillis = connection.context().sockets().pingInterval().toMillis();
    Future<?> timer =
        context
            .executor()
            .scheduleWithFixedDelay(
                this::check, intervalMillis, intervalMillis, TimeUnit.MILLISECONDS);
    context.channel().closeFuture().addListener(closed -> timer.cancel(false));
  }

  /** Records that data has arrived, which proves that the client is alive. */
  void onRead() {
    received = true;
  }

  private void check() {
    if (received || codec.connection().numActiveStreams() == 0) {
      received = false;
      unansweredMillis = -1;
    } else if (unansweredMillis < 0) {
      unansweredMillis = 0;
      var unused = codec.encoder().writePing(context, false, 0, context.newPromise());
      codec.flush(context);
    } else {
      unansweredMillis += intervalMillis;
      if (unansweredMillis >= connection.context().sockets().pongTimeout().toMillis()) {
        connection.client().abort();
      }
    }
  }
}
