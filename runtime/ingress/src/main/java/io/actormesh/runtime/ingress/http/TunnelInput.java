package io.actormesh.runtime.ingress.http;

import io.actormesh.runtime.memory.BufferAccount;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.util.ReferenceCountUtil;
import org.apache.pekko.util.ByteString;

/** Publishes the client's bytes of a {@link Tunnel}, in place of the HTTP decoder. */
final class TunnelInput extends ChannelInboundHandlerAdapter {

  /** The time that the other end has to finish after the client has closed its side. */
  private static final long CLOSE_TIMEOUT_SECONDS = 3;

  private final BodyPublisher<ByteString> bytes;

  private TunnelInput(BodyPublisher<ByteString> bytes) {
    this.bytes = bytes;
  }

  /** Switches the pipeline of the given {@link Http1Requests} handler to the tunnel. */
  static void install(ChannelHandlerContext requests, Tunnel tunnel, BufferAccount account) {
    BodyPublisher<ByteString> bytes =
        new BodyPublisher<>(
            requests.executor(), ByteString::size, new AutoReadInput(requests.channel(), account));
    requests.pipeline().addBefore(requests.name(), null, new TunnelInput(bytes));
    requests.pipeline().remove(HttpRequestDecoder.class);
    requests.pipeline().remove(FramingGuard.class);
    bytes.subscribe(tunnel.incoming());
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    try {
      bytes.publish(ByteString.fromArrayUnsafe(ByteBufUtil.getBytes((ByteBuf) message)));
    } finally {
      ReferenceCountUtil.release(message);
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event == ChannelInputShutdownEvent.INSTANCE) {
      bytes.complete();
      LingeringClose.closeAfter(context.channel(), CLOSE_TIMEOUT_SECONDS);
    } else {
      context.fireUserEventTriggered(event);
    }
  }
}
