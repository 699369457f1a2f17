package io.actormesh.runtime.link;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.link.frame.CloseReason;
import io.actormesh.runtime.link.frame.Hello;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Accepts link connections. Thread-safe. */
final class Acceptor {

  /**
   * The maximum number of concurrent handshakes. A limit is needed because peers are not
   * authenticated until the handshake completes.
   */
  private static final int MAX_HANDSHAKES = 128;

  private final Set<Channel> handshaking = ConcurrentHashMap.newKeySet();
  private final LinkContext context;
  private final MembershipGate gate;
  private final InboundHandler handler;
  private final Set<ServerConnection> connections = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Void> portReleased = new CompletableFuture<>();
  private volatile boolean draining;
  private @Nullable Channel serverChannel;

  Acceptor(LinkContext context, MembershipGate gate, InboundHandler handler) {
    this.context = context;
    this.gate = gate;
    this.handler = handler;
  }

  /** Binds the server socket and returns its port. Blocks until the bind completes. */
  int listen() {
    LinkSettings settings = context.settings();
    LinkLoops loops = context.environment().loops();
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loops.next().parent())
            .channel(loops.serverChannel())
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childOption(ChannelOption.ALLOCATOR, context.allocator())
            .childOption(
                ChannelOption.WRITE_BUFFER_WATER_MARK, ConnectionDialer.waterMark(context.limits()))
            .childHandler(pipeline())
            .bind(settings.bindHost(), settings.bindPort())
            .awaitUninterruptibly();
    Throwable cause = bound.cause();
    if (cause != null) {
      throw new UncheckedIOException(
          new IOException(
              "Failed to bind the link listener to "
                  + settings.bindHost()
                  + ":"
                  + settings.bindPort()
                  + ": "
                  + cause.getMessage(),
              cause));
    }
    serverChannel = bound.channel();
    loops.add(serverChannel);
    serverChannel.closeFuture().addListener(closed -> portReleased.complete(null));
    return ((InetSocketAddress) bound.channel().localAddress()).getPort();
  }

  InboundHandler handler() {
    return handler;
  }

  HandshakeResponder evaluateHello(Hello hello) {
    return draining
        ? HandshakeResponder.reject(CloseReason.DRAINING, "the node is leaving the cluster")
        : HandshakeResponder.of(hello, context.settings(), gate);
  }

  void onHandshakeFinished(Channel channel) {
    handshaking.remove(channel);
  }

  void add(ServerConnection connection) {
    connections.add(connection);
  }

  void remove(ServerConnection connection) {
    connections.remove(connection);
  }

  /** Sends GOAWAY to every caller. The stage completes when all frames have been written. */
  CompletionStage<Void> goAway(CloseReason reason) {
    draining |= reason == CloseReason.DRAINING;
    return forEachConnection(connection -> connection.goAway(reason));
  }

  /**
   * Sends RENEW to every caller to request a new connection. The stage completes when all frames
   * have been written.
   */
  CompletionStage<Void> renew() {
    return forEachConnection(ServerConnection::renew);
  }

  /** Returns a stage that completes when every accepted call has completed. */
  CompletionStage<Void> whenIdle() {
    return forEachConnection(ServerConnection::whenIdle);
  }

  /** Stops accepting connections. The stage completes when the port has been released. */
  @CanIgnoreReturnValue
  CompletionStage<Void> stopListening() {
    draining = true;
    Channel listening = serverChannel;
    if (listening == null) {
      portReleased.complete(null);
    } else {
      var unused = listening.close();
    }
    return portReleased;
  }

  CompletionStage<Void> close() {
    return stopListening()
        .thenCompose(
            released ->
                forEachConnection(
                    connection -> {
                      connection.close(CloseReason.SHUTDOWN, "the node is leaving the cluster");
                      return CompletableFuture.completedFuture(null);
                    }));
  }

  private CompletionStage<Void> forEachConnection(
      Function<ServerConnection, CompletionStage<Void>> action) {
    List<CompletableFuture<Void>> all = new ArrayList<>();
    for (ServerConnection connection : connections) {
      CompletableFuture<Void> done = new CompletableFuture<>();
      all.add(done);
      try {
        connection.loop().execute(() -> action.apply(connection).thenAccept(done::complete));
      } catch (RejectedExecutionException shutDown) {
        done.complete(null);
      }
    }
    return CompletableFuture.allOf(all.toArray(new CompletableFuture<?>[0]));
  }

  private ChannelInitializer<Channel> pipeline() {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        if (handshaking.size() >= MAX_HANDSHAKES) {
          var unused = channel.close();
          return;
        }
        handshaking.add(channel);
        channel.closeFuture().addListener(closed -> onHandshakeFinished(channel));
        context.environment().loops().add(channel);
        LinkTls tls = context.settings().tls();
        if (tls != null) {
          long timeout = context.times().connectTimeout().toMillis();
          channel.pipeline().addLast(tls.newServerHandler(timeout));
        }
        ServerConnection connection = new ServerConnection(Acceptor.this, context, channel);
        channel
            .pipeline()
            .addLast(new ConnectionHandler(connection, context.observer(), context.allocator()));
      }
    };
  }
}
