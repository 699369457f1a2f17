package io.actormesh.runtime.ingress.http;

import io.actormesh.runtime.ingress.connection.ClientConnection;
import io.actormesh.runtime.ingress.connection.ConnectionAdmission;
import io.actormesh.runtime.link.AgentHandlers;
import io.actormesh.runtime.memory.BufferClaim;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponseEncoder;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;

/**
 * A client connection that uses HTTP/1.1, or HTTP/2 by prior knowledge, h2c upgrade or ALPN.
 * Thread-safe, except for the methods that the channel's handlers call, which must run on its event
 * loop.
 */
final class HttpConnection implements ConnectionAdmission.PendingConnection {

  private static final String LAST = "last";

  /** The maximum time that an idle HTTP/2 connection stays open after its final GOAWAY frame. */
  private static final Duration MAX_LINGER = Duration.ofSeconds(1);

  private final HttpServerContext context;
  private final SocketChannel channel;
  private final ClientConnection client;
  private final OpenConnections connections;
  private final CompletableFuture<Done> closed = new CompletableFuture<>();
  private @Nullable FrameGuard frames;
  private final InetSocketAddress peer;
  private InetSocketAddress clientAddress;
  private boolean admitted;
  private @Nullable SSLSession tlsSession;

  HttpConnection(
      HttpServerContext context,
      SocketChannel channel,
      InetSocketAddress peer,
      ClientConnection client,
      OpenConnections connections) {
    this.context = context;
    this.channel = channel;
    this.peer = peer;
    this.clientAddress = peer;
    this.client = client;
    this.connections = connections;
    channel.pipeline().addLast(LAST, ConnectionCloser.INSTANCE);
    channel.closeFuture().addListener(done -> closed.complete(Done.done()));
  }

  HttpServerContext context() {
    return context;
  }

  ClientConnection client() {
    return client;
  }

  /** Returns the TLS session, or null if the connection is not encrypted. */
  @Nullable SSLSession tlsSession() {
    return tlsSession;
  }

  void setTlsSession(SSLSession session) {
    tlsSession = session;
  }

  CompletableFuture<Done> closed() {
    return closed;
  }

  /**
   * Returns whether the server is draining, in which case the client must be told not to reuse this
   * connection.
   */
  boolean isDraining() {
    return connections.isDraining();
  }

  @Override
  public CompletionStage<Done> serve() {
    if (channel.eventLoop().inEventLoop()) {
      start();
    } else {
      channel.eventLoop().execute(this::start);
    }
    return closed;
  }

  /**
   * Suspends reading until the connection is admitted. Does nothing if it has already been
   * admitted.
   */
  void awaitAdmission() {
    if (!admitted) {
      channel.pipeline().addFirst(new AdmissionGate(client));
    }
  }

  private void start() {
    admitted = true;
    add(new ProxyProtocolHandler(this));
    AdmissionGate gate = channel.pipeline().get(AdmissionGate.class);
    if (gate != null) {
      channel.pipeline().remove(gate);
    }
  }

  /** Returns whether the peer of the socket has a loopback address. */
  boolean isFromLoopback() {
    return peer.getAddress().isLoopbackAddress();
  }

  /** Returns whether the peer of the socket is a trusted proxy. */
  boolean isFromTrustedProxy() {
    return context.proxies().isTrusted(peer.getAddress());
  }

  /** Replaces the client's address with the one from a PROXY protocol header. */
  void setClientAddress(InetSocketAddress address) {
    clientAddress = address;
  }

  void rejectProxyHeader() {
    context.proxyHeaders().reject(channel, peer.getAddress());
  }

  /** Adds the handlers for TLS or cleartext HTTP. */
  void addProtocol() {
    if (context.tls() != null) {
      SSLEngine engine = context.tls().get();
      // A TLS handshake takes milliseconds, so it is offloaded to keep the event loop free for
      // other connections.
      add(new CountingSslHandler(engine, context.materializer().executionContext(), newClaim()));
      add(new AlpnHandler(this, engine));
    } else if (context.http2()) {
      add(new PrefaceHandler(this));
    } else {
      addHttp1();
    }
  }

  /**
   * Creates a claim for charging buffer memory to this connection's account in the memory budget.
   */
  BufferClaim newClaim() {
    return client.buffers().newClaim();
  }

  /**
   * Adds the HTTP/1.1 handlers. {@code HttpServerCodec} is not used, because it closes the
   * connection if more than 128 requests are pipelined.
   */
  void addHttp1() {
    add(new FramingGuard(context, newClaim()));
    add(newRequestDecoder());
    add(new HttpResponseEncoder());
    AgentHandlers.removeFrom(channel.pipeline());
    add(new Http1Requests(this, clientAddress));
  }

  HttpRequestDecoder newRequestDecoder() {
    // FramingGuard enforces the size limits before the decoder sees the request line and headers.
    int unlimited = 2 * context.maxHeadBytes();
    return new HttpRequestDecoder(
        new HttpDecoderConfig()
            .setMaxInitialLineLength(unlimited)
            .setMaxHeaderSize(unlimited)
            .setMaxChunkSize(64 * 1024));
  }

  void addHttp2() {
    Http2Requests requests = http2Requests();
    add(frameGuard());
    add(requests.codec());
    add(requests);
  }

  Http2Requests http2Requests() {
    return new Http2Requests(this, clientAddress);
  }

  FrameGuard frameGuard() {
    FrameGuard guard = new FrameGuard(context.frames(), newClaim());
    frames = guard;
    return guard;
  }

  /**
   * Adds tokens to the HTTP/2 frame budget for the response bytes sent, because the client may
   * legitimately respond to them with control frames.
   */
  void onResponseBytes(int bytes) {
    if (frames != null) {
      frames.credit(bytes);
    }
  }

  void add(ChannelHandler handler) {
    channel.pipeline().addBefore(LAST, null, handler);
  }

  /**
   * Stops an HTTP/2 client from opening new streams, without rejecting streams that are in flight.
   */
  void startDrain() {
    channel
        .eventLoop()
        .execute(
            () -> {
              Http2Requests requests = channel.pipeline().get(Http2Requests.class);
              if (requests != null) {
                requests.shutdown().startDrain();
              }
            });
  }

  /**
   * Closes the connection gracefully once its in-flight requests have completed.
   *
   * @param hardDeadline the time after which the connection is reset even if requests are still in
   *     flight
   */
  void close(Duration hardDeadline) {
    if (closed.isDone()) {
      return;
    }
    var deadline =
        channel
            .eventLoop()
            .schedule(client::abort, Math.max(1, hardDeadline.toMillis()), TimeUnit.MILLISECONDS);
    var unused = closed.whenComplete((done, failure) -> deadline.cancel(false));
    Duration linger = Collections.min(List.of(MAX_LINGER, hardDeadline.dividedBy(2)));
    channel.eventLoop().execute(() -> closeWhenIdle(linger));
  }

  private void closeWhenIdle(Duration linger) {
    ChannelPipeline pipeline = channel.pipeline();
    Http1Requests http1 = pipeline.get(Http1Requests.class);
    Http2Requests http2 = pipeline.get(Http2Requests.class);
    if (http1 != null) {
      http1.closeWhenIdle();
    } else if (http2 != null) {
      http2.shutdown().close(linger);
    } else if (pipeline.get(WebSocketConnection.class) == null) {
      var unused = channel.close();
    }
  }
}
