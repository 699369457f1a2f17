package io.actormesh.runtime.ingress.http;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.ingress.connection.ReadDeadline;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Responds to pings, pings an idle client, and closes the connection if the client does not respond
 * in time.
 */
final class WebSocketKeepAlive extends ChannelInboundHandlerAdapter {

  private final ReadDeadline deadline;
  private final Ticker ticker;

  /**
   * The payload of the latest ping, whose pong is deferred until the previous pong has been
   * written.
   */
  private byte @Nullable [] nextPong;

  private boolean writingPong;
  private @Nullable ChannelFuture ping;
  private @Nullable Future<?> timeout;

  WebSocketKeepAlive(WebSocketLimits limits, Ticker ticker) {
    this.deadline = new ReadDeadline(limits.pongTimeout(), limits.minReadRate(), ticker.nowNanos());
    this.ticker = ticker;
  }

  /** Records a message that the client must read before it can see the next ping. */
  void onWrite(int bytes) {
    deadline.onWrite(bytes, ticker.nowNanos());
  }

  /** Cancels the pong timeout, because the client has shown that it is alive. */
  void onActivity() {
    if (timeout != null) {
      timeout.cancel(false);
      timeout = null;
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    onActivity();
    if (message instanceof PingWebSocketFrame received) {
      nextPong = ByteBufUtil.getBytes(received.content());
      received.release();
      writePong(ctx);
    } else if (message instanceof PongWebSocketFrame pong) {
      pong.release();
    } else {
      ctx.fireChannelRead(message);
    }
  }

  /**
   * Writes one pong at a time. RFC 6455, section 5.5.3, allows responding to only the latest ping.
   */
  private void writePong(ChannelHandlerContext ctx) {
    byte[] payload = nextPong;
    if (writingPong || payload == null) {
      return;
    }
    nextPong = null;
    writingPong = true;
    ctx.writeAndFlush(new PongWebSocketFrame(Unpooled.wrappedBuffer(payload)))
        .addListener(
            written -> {
              writingPong = false;
              if (written.isSuccess()) {
                writePong(ctx);
              }
            });
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
    if (!(event instanceof IdleStateEvent)) {
      ctx.fireUserEventTriggered(event);
      return;
    }
    if (ping == null || ping.isDone()) {
      ping = ctx.writeAndFlush(new PingWebSocketFrame());
    }
    if (timeout == null) {
      onWrite(0);
      timeout =
          ctx.executor()
              .schedule(
                  () -> onTimeout(ctx),
                  deadline.remainingNanos(ticker.nowNanos()),
                  TimeUnit.NANOSECONDS);
    }
  }

  private void onTimeout(ChannelHandlerContext ctx) {
    timeout = null;
    // Do not close the connection while reading is paused for backpressure, because the pong may be
    // waiting unread in the socket buffer.
    if (ctx.channel().config().isAutoRead()) {
      var unusedWrite =
          ctx.writeAndFlush(
              new CloseWebSocketFrame(WebSocketCloseStatus.POLICY_VIOLATION, "no pong received"));
      var unusedClose = ctx.close();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    onActivity();
    ctx.fireChannelInactive();
  }
}
