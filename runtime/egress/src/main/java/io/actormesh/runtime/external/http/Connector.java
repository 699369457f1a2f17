package io.actormesh.runtime.external.http;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.external.http.UpstreamFailure.Kind;
import io.actormesh.runtime.logging.Untraced;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.proxy.HttpProxyHandler;
import io.netty.handler.proxy.ProxyConnectionEvent;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * One connection attempt: name resolution, the TCP, proxy and TLS handshakes, and the HTTP/2
 * preface. The addresses of a host are tried in order. Used only on the pool's event loop.
 */
final class Connector {

  private final ConnectionPool pool;
  private final UpstreamSettings settings;
  private final @Nullable SSLContext tls;
  private final Consumer<@Nullable UpstreamFailure> result;
  private final long startNanos;
  private @Nullable ScheduledFuture<?> timeout;
  private @Nullable Channel channel;
  private @Nullable HttpProxy proxy;
  private DialedAddresses.@Nullable Dialed dialed;
  private boolean done;

  Connector(
      ConnectionPool pool, @Nullable SSLContext tls, Consumer<@Nullable UpstreamFailure> result) {
    this.pool = pool;
    this.settings = pool.upstream().settings();
    this.tls = tls;
    this.result = result;
    this.startNanos = pool.upstream().nowNanos();
  }

  void start() {
    if (pool.loop().isShuttingDown()) {
      fail("the node is stopping", null);
      return;
    }
    long millis = settings.connectTimeout().toMillis();
    timeout =
        pool.loop()
            .schedule(
                () -> fail("connect timed out after " + millis + " ms", null),
                millis,
                TimeUnit.MILLISECONDS);
    try {
      proxy = pool.upstream().proxies().select(settings);
    } catch (RuntimeException e) {
      fail("the ProxySelector failed: " + reason(e), e);
      return;
    }
    String host = proxy == null ? settings.host() : proxy.host();
    var unused =
        pool.upstream()
            .resolve(host)
            .whenCompleteAsync(
                (addresses, failure) -> {
                  if (failure == null) {
                    dial(addresses, 0);
                  } else {
                    fail("cannot resolve the host name " + host, failure);
                  }
                },
                pool.loop());
  }

  private void dial(List<InetAddress> addresses, int index) {
    if (done) {
      return;
    }
    // An address that does not respond must leave time for the others, and for the remaining
    // handshakes. The TCP handshake takes only one round trip.
    long millis = settings.connectTimeout().toMillis();
    long share = Math.min(millis / 2, Math.max(500, millis / 8));
    boolean last = index == addresses.size() - 1;
    int port = proxy == null ? settings.port() : proxy.port();
    InetSocketAddress address = new InetSocketAddress(addresses.get(index), port);
    InetSocketAddress tunnelTarget = proxy != null && proxy.tunnel() ? proxy.target() : null;
    ChannelFuture connected =
        Untraced.call(
            () ->
                new Bootstrap()
                    .group(pool.loop())
                    .channel(pool.upstream().loops().channel())
                    .disableResolver()
                    .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, last ? 0 : (int) share)
                    .option(ChannelOption.TCP_NODELAY, true)
                    .option(ChannelOption.SO_KEEPALIVE, true)
                    // Use the ingress's allocator, so that shared code sees only one ByteBuf class.
                    .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                    // A failed write must not discard an early response that has not been read yet.
                    .option(ChannelOption.AUTO_CLOSE, false)
                    .handler(
                        tunnelTarget == null ? new ChannelInboundHandlerAdapter() : tunnel(address))
                    .connect(tunnelTarget == null ? address : tunnelTarget));
    Channel socket = connected.channel();
    channel = socket;
    dialed =
        new DialedAddresses.Dialed(
            proxy == null ? settings.host() : proxy.host(), addresses.get(index));
    connected.addListener(
        attempt -> {
          if (attempt.isSuccess()) {
            onSocketConnected(socket);
          } else if (last) {
            fail("cannot connect: " + reason(attempt.cause()), attempt.cause());
          } else {
            dial(addresses, index + 1);
          }
        });
    if (socket.isRegistered()) {
      pool.upstream().loops().add(socket);
    }
  }

  private static HttpProxyHandler tunnel(InetSocketAddress proxyAddress) {
    HttpProxyHandler handler = new HttpProxyHandler(proxyAddress);
    // The timeout of this attempt already covers the handshake.
    handler.setConnectTimeoutMillis(0);
    return handler;
  }

  private void onSocketConnected(Channel socket) {
    if (proxy != null && proxy.tunnel()) {
      socket.pipeline().addLast(new TunnelEvents());
    } else {
      startHandshakes(socket);
    }
  }

  private void startHandshakes(Channel socket) {
    try {
      if (tls == null) {
        startProtocol(socket, settings.protocol() == HttpProtocol.HTTP_2);
      } else {
        startTls(socket, tls);
      }
    } catch (RuntimeException e) {
      fail("cannot connect: " + reason(e), e);
    }
  }

  private void startTls(Channel socket, SSLContext context) {
    SslHandler ssl = new SslHandler(UpstreamTls.newEngine(context, settings));
    ssl.setHandshakeTimeoutMillis(0);
    HandshakeErrors errors = new HandshakeErrors();
    socket.pipeline().addLast(ssl, errors);
    ssl.handshakeFuture()
        .addListener(
            handshake -> {
              if (!handshake.isSuccess()) {
                fail("TLS handshake failed: " + reason(handshake.cause()), handshake.cause());
                return;
              }
              boolean http2 = "h2".equals(ssl.engine().getApplicationProtocol());
              if (!http2 && settings.protocol() == HttpProtocol.HTTP_2) {
                fail("the server did not select HTTP/2 with ALPN", null);
              } else {
                socket.pipeline().remove(errors);
                startProtocol(socket, http2);
              }
            });
  }

  private void startProtocol(Channel socket, boolean http2) {
    if (http2) {
      Http2ClientConnection.install(pool, socket, this);
    } else {
      String origin =
          proxy == null || proxy.tunnel()
              ? ""
              : "http://" + NetUtil.toSocketAddressString(proxy.target());
      succeed(Http1Connection.install(pool, socket, origin));
    }
  }

  void succeed(PooledConnection connection) {
    if (finish()) {
      pool.upstream().recordConnectTime(pool.upstream().nowNanos() - startNanos);
      pool.onConnected(connection, requireNonNull(dialed));
      result.accept(null);
    }
  }

  /** Fails the attempt. Does nothing if it has already succeeded or failed. */
  void fail(String problem, @Nullable Throwable cause) {
    if (!finish()) {
      return;
    }
    if (channel != null && channel.isRegistered()) {
      var unused = channel.close();
    }
    String detail = proxy == null ? problem : proxy.describe(problem);
    UpstreamFailure failure =
        new UpstreamFailure(Kind.CONNECT, false, pool.describe(detail), cause, -1);
    pool.onConnectFailed(failure, detail);
    result.accept(failure);
  }

  private boolean finish() {
    if (done) {
      return false;
    }
    done = true;
    if (timeout != null) {
      timeout.cancel(false);
    }
    return true;
  }

  /** Returns a short description of an I/O error. */
  static String reason(Throwable failure) {
    Throwable cause =
        failure instanceof DecoderException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    if (cause instanceof NotSslRecordException) {
      // Netty's message is a hex dump of everything that the server sent.
      return "the server does not use TLS on this port";
    }
    return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
  }

  /**
   * Continues when the tunnel is open. The future of {@link HttpProxyHandler} completes too late:
   * the bytes that follow the proxy's response have been passed on by then.
   */
  private final class TunnelEvents extends ChannelInboundHandlerAdapter {
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      if (event instanceof ProxyConnectionEvent) {
        context.pipeline().remove(this);
        startHandshakes(context.channel());
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      fail("CONNECT failed: " + reason(cause), cause);
    }
  }

  /** Keeps Netty from logging handshake errors, which the handshake future already reports. */
  private final class HandshakeErrors extends ChannelInboundHandlerAdapter {
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      fail("TLS handshake failed: " + reason(cause), cause);
    }
  }
}
