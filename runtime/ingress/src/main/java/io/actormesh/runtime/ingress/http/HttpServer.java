package io.actormesh.runtime.ingress.http;

import io.actormesh.runtime.ingress.connection.ClientConnection;
import io.actormesh.runtime.ingress.connection.ConnectionAdmission;
import io.actormesh.runtime.link.LinkLoops;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.SocketChannel;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/** An HTTP server on one port. Thread-safe. */
public final class HttpServer {

  private static final int BACKLOG = 1024;

  private final Channel socket;
  private final OpenConnections connections;
  private final ConnectionAdmission admission;

  private HttpServer(Channel socket, OpenConnections connections, ConnectionAdmission admission) {
    this.socket = socket;
    this.connections = connections;
    this.admission = admission;
  }

  /**
   * Starts a server on the given address. The returned stage fails if the address cannot be bound.
   */
  public static CompletionStage<HttpServer> bind(
      LinkLoops loops,
      String host,
      int port,
      HttpServerContext context,
      ConnectionAdmission admission) {
    OpenConnections connections = new OpenConnections();
    PacedReads reads = new PacedReads(context.clients().buffers());
    CompletableFuture<HttpServer> bound = new CompletableFuture<>();
    ChannelFuture binding =
        new ServerBootstrap()
            .group(loops.next().parent())
            .channel(loops.serverChannel())
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            // Use the same allocator as the links between nodes. A second ByteBuf implementation
            // would increase JIT compilation work and slow down the compiled code.
            .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
            // Some clients half-close the connection after sending a request, and then wait for the
            // response.
            .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
            .handler(new AcceptLimiter(context.clients().max(), context.frames().ticker()))
            .childHandler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel channel) {
                    loops.add(channel);
                    var unused = channel.config().setRecvByteBufAllocator(reads);
                    accept(channel, context, connections, admission);
                  }
                })
            .bind(host, port);
    loops.add(binding.channel());
    binding.addListener(
        done -> {
          if (done.isSuccess()) {
            bound.complete(new HttpServer(binding.channel(), connections, admission));
          } else {
            bound.completeExceptionally(done.cause());
          }
        });
    return bound;
  }

  private static void accept(
      SocketChannel channel,
      HttpServerContext context,
      OpenConnections connections,
      ConnectionAdmission admission) {
    InetSocketAddress address = channel.remoteAddress();
    ClientConnection client = address == null ? null : context.clients().accept(channel);
    if (address == null || client == null) {
      // The client has already disconnected, or the connection limit is reached.
      var unused = channel.close();
      return;
    }
    HttpConnection connection = new HttpConnection(context, channel, address, client, connections);
    connections.add(connection);
    var unused = admission.admit(address.getAddress(), client, connection);
    connection.awaitAdmission();
  }

  public InetSocketAddress localAddress() {
    return (InetSocketAddress) socket.localAddress();
  }

  /**
   * Starts draining: admits all waiting connections, and stops HTTP/2 clients from opening new
   * streams. Existing connections stay open.
   */
  public void startDrain() {
    admission.startDrain();
    connections.startDrain();
  }

  /** Removes the admission state of clients that have disconnected. */
  public void sweep() {
    admission.sweep();
  }

  /** Stops listening, and disables keep-alive on the existing connections. */
  public CompletionStage<Done> unbind() {
    connections.disableKeepAlive();
    CompletableFuture<Done> unbound = new CompletableFuture<>();
    socket.close().addListener(done -> unbound.complete(Done.done()));
    return unbound;
  }

  /**
   * Stops listening and closes all connections. In-flight requests have until {@code hardDeadline}
   * to complete.
   */
  public CompletionStage<Done> terminate(Duration hardDeadline) {
    return unbind().thenCompose(unbound -> connections.close(hardDeadline));
  }
}
