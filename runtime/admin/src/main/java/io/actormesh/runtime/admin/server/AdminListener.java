package io.actormesh.runtime.admin.server;

import io.actormesh.runtime.link.AgentHandlers;
import io.actormesh.runtime.link.LinkLoops;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerExpectContinueHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;

/** The socket of the admin port. It has its own event loop, which no application code can block. */
public final class AdminListener {

  /** Longer than the longest wait of a policy change. */
  private static final int IDLE_SECONDS = 75;

  private static final int MAX_LINE_BYTES = 4096;

  /** A browser sends the cookies of all applications on the same host. */
  private static final int MAX_HEADER_BYTES = 64 * 1024;

  private static final int MAX_CHUNK_BYTES = 8192;

  private final LinkLoops loop;
  private final int maxConnections;
  private int connections;
  private volatile int port;

  /** Starts the event loop, whose thread has the given prefix. */
  public AdminListener(String threadPrefix, int maxConnections) {
    this.loop = LinkLoops.single(threadPrefix);
    this.maxConnections = maxConnections;
  }

  /** Binds the port. The stage completes on the event loop. */
  public CompletionStage<Void> bind(
      String host, int port, Optional<Supplier<SSLEngine>> tls, AdminExchanges exchanges) {
    ChannelFuture binding =
        new ServerBootstrap()
            .group(loop.next())
            .channel(loop.serverChannel())
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
            .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
            .childHandler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel channel) {
                    accept(channel, tls, exchanges);
                  }
                })
            .bind(host, port);
    loop.add(binding.channel());
    CompletableFuture<Void> bound = new CompletableFuture<>();
    binding.addListener(
        done -> {
          if (done.isSuccess()) {
            this.port = ((InetSocketAddress) binding.channel().localAddress()).getPort();
            bound.complete(null);
          } else {
            bound.completeExceptionally(done.cause());
          }
        });
    return bound;
  }

  private void accept(
      SocketChannel channel, Optional<Supplier<SSLEngine>> tls, AdminExchanges exchanges) {
    loop.add(channel);
    count(channel.parent(), 1);
    channel.closeFuture().addListener(closed -> count(channel.parent(), -1));
    tls.ifPresent(engines -> channel.pipeline().addLast(new SslHandler(engines.get())));
    channel
        .pipeline()
        .addLast(
            new IdleStateHandler(0, 0, IDLE_SECONDS),
            new HttpServerCodec(MAX_LINE_BYTES, MAX_HEADER_BYTES, MAX_CHUNK_BYTES),
            new HttpServerExpectContinueHandler(),
            new AdminConnection(exchanges));
    AgentHandlers.removeFrom(channel.pipeline());
  }

  /** Stops accepting at the limit, so that further clients wait in the backlog. */
  private void count(Channel server, int change) {
    connections += change;
    var unused = server.config().setAutoRead(connections < maxConnections);
  }

  /** Returns the bound port. */
  public int port() {
    return port;
  }

  /** Closes the port and all connections, and ends the event loop. */
  public CompletionStage<Void> stop(Duration timeout) {
    return loop.shutdown(timeout);
  }
}
