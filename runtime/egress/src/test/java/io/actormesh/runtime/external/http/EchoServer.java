package io.actormesh.runtime.external.http;

import io.actormesh.runtime.link.LinkLoops;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.DefaultHttp2WindowUpdateFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** An HTTP/2 server that sends each request's body and trailers back, with backpressure. */
final class EchoServer extends ChannelInboundHandlerAdapter {

  static final int MAX_STREAMS = 2;

  /** Starts a server that stops with the event loops, and returns its port. */
  static int start(LinkLoops loops, @Nullable SSLContext tls) throws InterruptedException {
    Channel server =
        new ServerBootstrap()
            .group(loops.next())
            .channel(loops.serverChannel())
            .childHandler(
                initializer(
                    channel -> {
                      loops.add(channel);
                      accept(channel, tls);
                    }))
            .bind("127.0.0.1", 0)
            .sync()
            .channel();
    loops.add(server);
    return ((InetSocketAddress) server.localAddress()).getPort();
  }

  private static void accept(Channel channel, @Nullable SSLContext tls) {
    if (tls != null) {
      SSLEngine engine = tls.createSSLEngine();
      engine.setUseClientMode(false);
      engine.setHandshakeApplicationProtocolSelector((unused, offered) -> "h2");
      channel.pipeline().addLast(new SslHandler(engine));
    }
    channel
        .pipeline()
        .addLast(
            Http2FrameCodecBuilder.forServer()
                .initialSettings(
                    new Http2Settings()
                        .maxConcurrentStreams(MAX_STREAMS)
                        .initialWindowSize(256 * 1024))
                .build(),
            new Http2MultiplexHandler(
                initializer(stream -> stream.pipeline().addLast(new EchoServer()))));
    // A stalled stream must not exhaust the connection window.
    var unused = channel.write(new DefaultHttp2WindowUpdateFrame(16 << 20));
  }

  private static ChannelInitializer<Channel> initializer(Consumer<Channel> action) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        action.accept(channel);
      }
    };
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object frame) {
    if (frame instanceof Http2HeadersFrame head) {
      Http2Headers headers =
          head.headers().method() == null
              ? head.headers()
              : new DefaultHttp2Headers().status("200");
      var unused = context.writeAndFlush(new DefaultHttp2HeadersFrame(headers, head.isEndStream()));
    } else if (frame instanceof Http2DataFrame data) {
      var unused =
          context.writeAndFlush(new DefaultHttp2DataFrame(data.content(), data.isEndStream()));
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    var unused = context.channel().config().setAutoRead(context.channel().isWritable());
  }
}
