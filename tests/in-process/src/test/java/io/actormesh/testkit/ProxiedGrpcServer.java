package io.actormesh.testkit;

import io.actormesh.runtime.link.LinkLoops;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.DefaultHttp2ResetFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.util.ReferenceCountUtil;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * An HTTP/2 service behind the proxy. It echoes the body and the trailers of a request, unless the
 * method is {@code Reset}, {@code Quiet}, {@code Blocked} (never reads the body) or {@code Short}
 * (declares a longer response than it echoes).
 */
final class ProxiedGrpcServer {

  final List<Http2Headers> requests = new CopyOnWriteArrayList<>();
  final AtomicInteger openStreams = new AtomicInteger();
  final int port;

  /** Starts a server that stops with the event loops. */
  ProxiedGrpcServer(LinkLoops loops) throws InterruptedException {
    Channel server =
        new ServerBootstrap()
            .group(loops.next())
            .channel(loops.serverChannel())
            .childHandler(
                initializer(
                    channel -> {
                      loops.add(channel);
                      channel
                          .pipeline()
                          .addLast(
                              Http2FrameCodecBuilder.forServer().build(),
                              new Http2MultiplexHandler(
                                  initializer(
                                      stream -> stream.pipeline().addLast(new StreamHandler()))));
                    }))
            .bind("127.0.0.1", 0)
            .sync()
            .channel();
    loops.add(server);
    port = ((InetSocketAddress) server.localAddress()).getPort();
  }

  private static ChannelInitializer<Channel> initializer(Consumer<Channel> action) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        action.accept(channel);
      }
    };
  }

  private final class StreamHandler extends ChannelInboundHandlerAdapter {

    private String path = "";

    @Override
    public void channelRead(ChannelHandlerContext context, Object frame) {
      if (frame instanceof Http2HeadersFrame head && path.isEmpty()) {
        path = head.headers().path().toString();
        requests.add(head.headers());
        if (path.endsWith("/Blocked")) {
          // This stream is not counted, because Netty does not close a channel with unread frames.
          context.channel().config().setAutoRead(false);
          // Closing the stream releases the unread frames.
          context
              .channel()
              .parent()
              .closeFuture()
              .addListener(
                  closed -> {
                    var unused = context.close();
                  });
        } else {
          openStreams.incrementAndGet();
          context.channel().closeFuture().addListener(closed -> openStreams.decrementAndGet());
        }
        Http2Headers response = new DefaultHttp2Headers().status("200");
        if (path.endsWith("/Short")) {
          response.setInt("content-length", 100);
        }
        write(
            context,
            path.endsWith("/Reset")
                ? new DefaultHttp2ResetFrame(Http2Error.INTERNAL_ERROR)
                : new DefaultHttp2HeadersFrame(response));
      } else if (!path.endsWith("/Echo") && !path.endsWith("/Short")) {
        ReferenceCountUtil.release(frame);
      } else if (frame instanceof Http2HeadersFrame trailers) {
        write(context, new DefaultHttp2HeadersFrame(trailers.headers(), true));
      } else if (frame instanceof Http2DataFrame data) {
        write(context, new DefaultHttp2DataFrame(data.content(), data.isEndStream()));
      }
    }

    private void write(ChannelHandlerContext context, Object frame) {
      var unused = context.writeAndFlush(frame);
    }
  }
}
