package io.actormesh.runtime.ingress.http;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.ingress.http.WebSocketMessage.Kind;
import io.actormesh.runtime.memory.BufferAccount;
import io.actormesh.runtime.memory.BufferClaim;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.ByteArrayOutputStream;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Connects a WebSocket to the inbound and outbound streams of a service, converting between frames
 * and stream elements.
 */
final class WebSocketConnection extends ChannelInboundHandlerAdapter {

  /** How long to wait for the client to complete the closing handshake. */
  private static final long CLOSE_TIMEOUT_SECONDS = 3;

  /** The maximum number of messages in flight to the client. */
  private static final int WINDOW = 16;

  private final BodyPublisher<WebSocketMessage> incoming;
  private final BodySubscriber<byte[]> outgoing;
  private final int maxMessage;
  private final WebSocketKeepAlive keepAlive;
  private final BufferClaim partialMessage;
  private ByteArrayOutputStream text = new ByteArrayOutputStream(0);
  private Kind kind = Kind.TEXT;
  private boolean closeSent;

  private WebSocketConnection(
      ChannelHandlerContext ctx, WebSocketLimits limits, BufferAccount account, Ticker ticker) {
    this.maxMessage = limits.maxMessage();
    this.keepAlive = new WebSocketKeepAlive(limits, ticker);
    this.partialMessage = account.newClaim();
    this.incoming =
        new BodyPublisher<>(
            ctx.executor(),
            message -> 64 + message.text().size(),
            new AutoReadInput(ctx.channel(), account));
    this.outgoing =
        new BodySubscriber<>(
            WINDOW,
            account,
            message -> message.length,
            message -> write(ctx.channel(), message),
            failure ->
                LoopTasks.submit(
                    ctx.executor(), () -> onOutgoingTerminated(ctx.channel(), failure)));
  }

  private ChannelFuture write(Channel channel, byte[] message) {
    ChannelPromise written = channel.newPromise();
    LoopTasks.submit(
        channel.eventLoop(),
        () -> {
          keepAlive.onWrite(message.length);
          // A blocked write can complete only if the client is reading. Treat its completion as a
          // sign that the client is alive, because the ping may be stuck behind the unread
          // messages.
          if (!channel
              .writeAndFlush(new TextWebSocketFrame(Unpooled.wrappedBuffer(message)), written)
              .isDone()) {
            written.addListener(done -> keepAlive.onActivity());
          }
        });
    return written;
  }

  /**
   * Completes the handshake, switches the pipeline to the WebSocket protocol and runs the streams.
   */
  static void start(
      ChannelHandlerContext ctx,
      HttpRequest handshake,
      HttpResponse response,
      WebSocketStreams streams,
      HttpConnection http) {
    HttpServerContext server = http.context();
    WebSocketConnection connection =
        new WebSocketConnection(
            ctx, server.sockets(), http.client().buffers(), server.frames().ticker());
    long ping = server.sockets().pingInterval().toMillis();
    ctx.pipeline().remove(FramingGuard.class);
    ctx.pipeline()
        .addAfter(ctx.name(), "messages", connection)
        .addAfter(ctx.name(), "keep-alive", connection.keepAlive)
        .addAfter(ctx.name(), "idle", new IdleStateHandler(ping, ping, 0, TimeUnit.MILLISECONDS));
    ctx.pipeline().remove(ctx.handler());
    var unusedHandshake =
        new WebSocketHandshaker(server.sockets().maxMessage(), http.newClaim())
            .handshake(
                ctx.channel(),
                new DefaultFullHttpRequest(
                    handshake.protocolVersion(),
                    handshake.method(),
                    handshake.uri(),
                    Unpooled.EMPTY_BUFFER,
                    handshake.headers(),
                    EmptyHttpHeaders.INSTANCE),
                ResponseHead.http1(response, server.dates(), OptionalLong.of(0)),
                ctx.channel().newPromise());
    Source.fromPublisher(connection.incoming).to(streams.incoming()).run(server.materializer());
    streams.outgoing().runWith(Sink.fromSubscriber(connection.outgoing), server.materializer());
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    try {
      if (message instanceof CloseWebSocketFrame close) {
        onCloseFrame(ctx, close);
      } else if (message instanceof WebSocketFrame frame) {
        onDataFrame(frame);
      }
    } finally {
      ReferenceCountUtil.release(message);
    }
  }

  private void onDataFrame(WebSocketFrame frame) {
    if (!(frame instanceof ContinuationWebSocketFrame)) {
      kind = frame instanceof BinaryWebSocketFrame ? Kind.BINARY : Kind.TEXT;
    }
    ByteBuf part = frame.content();
    if (kind == Kind.TEXT && text.size() + part.readableBytes() > maxMessage) {
      reportTooLarge();
    } else if (kind == Kind.TEXT) {
      byte[] bytes = new byte[part.readableBytes()];
      part.readBytes(bytes);
      text.writeBytes(bytes);
    }
    if (frame.isFinalFragment() && kind != Kind.TOO_LARGE) {
      incoming.publish(
          kind == Kind.TEXT
              ? new WebSocketMessage(kind, ByteString.fromArrayUnsafe(text.toByteArray()))
              : WebSocketMessage.of(kind));
      text = new ByteArrayOutputStream(0);
    }
    // Charge twice the size, because a ByteArrayOutputStream doubles its capacity as it grows.
    partialMessage.resize(2L * text.size());
  }

  /** Reports an oversized message immediately, because the rest of the message may never arrive. */
  private void reportTooLarge() {
    kind = Kind.TOO_LARGE;
    text = new ByteArrayOutputStream(0);
    incoming.publish(WebSocketMessage.of(kind));
  }

  private void onCloseFrame(ChannelHandlerContext ctx, CloseWebSocketFrame close) {
    incoming.complete();
    outgoing.cancel();
    if (closeSent) {
      var unused = ctx.close();
    } else {
      closeSent = true;
      ctx.writeAndFlush(close.retainedDuplicate()).addListener(ChannelFutureListener.CLOSE);
    }
  }

  /** Sends a close frame after the outgoing stream has terminated. */
  private void onOutgoingTerminated(Channel channel, @Nullable Throwable failure) {
    if (closeSent || !channel.isActive()) {
      return;
    }
    closeSent = true;
    var unused = channel.writeAndFlush(new CloseWebSocketFrame(closeStatus(failure)));
    LingeringClose.closeAfter(channel, CLOSE_TIMEOUT_SECONDS);
  }

  private static WebSocketCloseStatus closeStatus(@Nullable Throwable failure) {
    if (failure instanceof WebSocketCloseException close) {
      return WebSocketCloseStatus.valueOf(close.code());
    }
    return failure == null
        ? WebSocketCloseStatus.NORMAL_CLOSURE
        : WebSocketCloseStatus.INTERNAL_SERVER_ERROR;
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    if (cause instanceof CorruptedWebSocketFrameException corrupted
        && corrupted.closeStatus().equals(WebSocketCloseStatus.MESSAGE_TOO_BIG)) {
      reportTooLarge();
    } else if (cause instanceof CorruptedWebSocketFrameException corrupted) {
      ctx.writeAndFlush(new CloseWebSocketFrame(corrupted.closeStatus()))
          .addListener(ChannelFutureListener.CLOSE);
    } else {
      ConnectionCloser.INSTANCE.exceptionCaught(ctx, cause);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    incoming.complete();
    outgoing.cancel();
    ctx.fireChannelInactive();
  }
}
