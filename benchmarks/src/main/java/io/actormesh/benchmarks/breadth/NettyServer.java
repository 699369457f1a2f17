package io.actormesh.benchmarks.breadth;

import static io.netty.handler.codec.http.HttpHeaderNames.CONTENT_LENGTH;
import static io.netty.handler.codec.http.HttpHeaderNames.CONTENT_TYPE;
import static io.netty.handler.codec.http.HttpResponseStatus.OK;
import static io.netty.handler.codec.http.HttpVersion.HTTP_1_1;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.actormesh.benchmarks.breadth.Sockets.Response;
import io.actormesh.benchmarks.breadth.Suite.Driver;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The peer of the ingress: a Netty server that runs one route on its event loops. */
final class NettyServer implements AutoCloseable {

  /** A request handler. */
  @FunctionalInterface
  interface Route {
    /** Returns the response or its last part, after writing any earlier parts to the channel. */
    Object respond(FullHttpRequest request, Channel channel) throws Exception;
  }

  private final EventLoopGroup loops =
      new MultiThreadIoEventLoopGroup(
          Runtime.getRuntime().availableProcessors(), EpollIoHandler.newFactory());
  private final int port;

  NettyServer(Route route) {
    ChannelInitializer<Channel> pipeline =
        new ChannelInitializer<>() {
          @Override
          protected void initChannel(Channel channel) {
            channel
                .pipeline()
                .addLast(new HttpServerCodec(), new HttpObjectAggregator(8 << 20), handler(route));
          }
        };
    Channel listener =
        new ServerBootstrap()
            .group(loops)
            .channel(EpollServerSocketChannel.class)
            .childHandler(pipeline)
            .bind(InetAddress.getLoopbackAddress(), 0)
            .syncUninterruptibly()
            .channel();
    port = ((InetSocketAddress) listener.localAddress()).getPort();
  }

  private static SimpleChannelInboundHandler<FullHttpRequest> handler(Route route) {
    return new SimpleChannelInboundHandler<>() {
      @Override
      protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request)
          throws Exception {
        var unused = context.writeAndFlush(route.respond(request, context.channel()));
      }
    };
  }

  /** Measures a row in which a node and a route receive the same requests. */
  static void compare(
      Suite suite,
      String name,
      RunningNode node,
      Route route,
      Supplier<byte[]> request,
      Predicate<Response> expected) {
    suite.group(
        name,
        () -> {
          try (var server = new NettyServer(route);
              var mesh = new Sockets(node.httpPort());
              var peer = new Sockets(server.port)) {
            suite.compare(
                name,
                Driver.LOAD_GENERATOR,
                Sockets.CONNECTIONS,
                () -> mesh.exchange(request, expected),
                () -> peer.exchange(request, expected));
          }
        });
  }

  static FullHttpResponse json(Object value) throws IOException {
    return response(OK, "application/json", Shipment.JSON.writeValueAsBytes(value));
  }

  static FullHttpResponse response(HttpResponseStatus status, String type, byte[] body) {
    return response(status, type, Unpooled.wrappedBuffer(body));
  }

  static FullHttpResponse response(HttpResponseStatus status, String type, ByteBuf body) {
    FullHttpResponse response = new DefaultFullHttpResponse(HTTP_1_1, status, body);
    response.headers().set(CONTENT_TYPE, type).setInt(CONTENT_LENGTH, body.readableBytes());
    return response;
  }

  int port() {
    return port;
  }

  @Override
  public void close() {
    loops.shutdownGracefully(0, 5, SECONDS).syncUninterruptibly();
  }
}
