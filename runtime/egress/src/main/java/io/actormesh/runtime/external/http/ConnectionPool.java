package io.actormesh.runtime.external.http;

import io.actormesh.runtime.external.http.UpstreamFailure.Kind;
import io.netty.channel.EventLoop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The connections of one upstream on one event loop. Used only on that loop. */
final class ConnectionPool {

  /**
   * The longest idle time after which an HTTP/1.1 connection is reused for a request that cannot be
   * repeated. If the server closes the connection while the request is on its way, nobody can tell
   * whether it started. Common servers keep idle connections for at least 2 seconds.
   */
  private static final long SAFE_IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The maximum number of requests that wait for a new HTTP/2 connection. */
  private static final int MAX_WAITING_STREAMS = 16_384;

  private final PooledUpstream upstream;
  private final UpstreamSettings settings;
  private final EventLoop loop;
  private final DialedAddresses addresses;
  private final Set<PooledConnection> connections = new HashSet<>();

  /** The idle HTTP/1.1 connections, with the most recently used one first. */
  private final Deque<Http1Connection> idle = new ArrayDeque<>();

  private final List<Http2ClientConnection> multiplexed = new ArrayList<>();
  private final Deque<ClientExchange> waiting = new ArrayDeque<>();
  private @Nullable SSLContext tlsContext;
  private boolean expectsHttp2;
  private int connecting;
  private boolean sweepScheduled;

  ConnectionPool(PooledUpstream upstream, EventLoop loop) {
    this.upstream = upstream;
    this.settings = upstream.settings();
    this.loop = loop;
    this.addresses = new DialedAddresses(upstream::resolve, loop);
    this.expectsHttp2 =
        settings.protocol() == HttpProtocol.HTTP_2
            || (settings.protocol() == HttpProtocol.NEGOTIATE && settings.tls() != null);
  }

  EventLoop loop() {
    return loop;
  }

  PooledUpstream upstream() {
    return upstream;
  }

  String describe(String problem) {
    return "Request to " + settings.address() + " failed: " + problem;
  }

  void dispatch(ClientExchange exchange) {
    if (exchange.isEnded()) {
      return;
    }
    if (upstream.isClosed()) {
      exchange.fail(Kind.CLOSED, false, "the client is closed", null);
      return;
    }
    refreshTls();
    PooledConnection connection = waiting.isEmpty() ? acquire(exchange) : null;
    if (connection != null) {
      connection.start(exchange);
    } else if (waiting.size() - connecting
        >= (expectsHttp2 && canGrow() ? MAX_WAITING_STREAMS : settings.maxConnections())) {
      String problem = "all connections are in use and " + waiting.size() + " requests are waiting";
      exchange.fail(Kind.POOL_EXHAUSTED, false, problem, null);
    } else {
      waiting.add(exchange);
      exchange.scheduleFailover(upstream.failoverDelayMillis());
      serveWaiting();
    }
  }

  /** Establishes a connection unless one is available, and reports the failure or null. */
  void probe(Consumer<@Nullable UpstreamFailure> result) {
    refreshTls();
    if (!canGrow()
        || !idle.isEmpty()
        || multiplexed.stream().anyMatch(PooledConnection::isAvailable)) {
      result.accept(null);
    } else {
      connect(result);
    }
  }

  void remove(ClientExchange exchange) {
    waiting.remove(exchange);
  }

  /** Returns an HTTP/1.1 connection to the pool after a complete exchange. */
  void release(Http1Connection connection) {
    idle.addFirst(connection);
    serveWaiting();
  }

  /**
   * Closes the HTTP/1.1 connections that have been idle since the given time, because the one that
   * was used after them has not responded.
   */
  void retireIdleSince(long nanos) {
    while (!idle.isEmpty() && idle.getLast().idleNanos(nanos) >= 0) {
      idle.removeLast().retire();
    }
  }

  /** Serves waiting requests in a later task, because a stream or a connection has been closed. */
  void onCapacity() {
    if (!waiting.isEmpty() && !loop.isShutdown()) {
      loop.execute(this::serveWaiting);
    }
  }

  void onClosed(PooledConnection connection) {
    if (connections.remove(connection)) {
      idle.remove(connection);
      addresses.remove(connection);
      multiplexed.remove(connection);
      upstream.countConnections(-1);
      onCapacity();
    }
  }

  void close() {
    failWaiting(0, Kind.CLOSED, "the client is closed", null);
    List.copyOf(connections).forEach(PooledConnection::retire);
  }

  /** Retires all connections after the certificates have been reloaded. */
  private void refreshTls() {
    UpstreamTls tls = settings.tls();
    SSLContext current = tls == null ? null : tls.context();
    if (!Objects.equals(current, tlsContext)) {
      tlsContext = current;
      List.copyOf(connections).forEach(PooledConnection::retire);
    }
  }

  private @Nullable PooledConnection acquire(ClientExchange exchange) {
    for (int i = 0; i < multiplexed.size(); i++) {
      if (multiplexed.get(i).isAvailable()) {
        return multiplexed.get(i);
      }
    }
    for (Http1Connection next = idle.pollFirst(); next != null; next = idle.pollFirst()) {
      long now = upstream.nowNanos();
      if (next.isAvailable()
          && !next.isExpired(now)
          && ((exchange.isRepeatable() && exchange.request().stream() == null)
              || next.idleNanos(now) < SAFE_IDLE_NANOS)) {
        return next;
      }
      next.retire();
    }
    return null;
  }

  private void serveWaiting() {
    for (ClientExchange next = waiting.peek(); next != null; next = waiting.peek()) {
      PooledConnection connection = acquire(next);
      if (connection == null) {
        break;
      }
      connection.start(waiting.remove());
    }
    while (canGrow()
        && connecting < (expectsHttp2 ? Math.min(1, waiting.size()) : waiting.size())) {
      connect(failure -> {});
    }
  }

  private boolean canGrow() {
    return connections.size() + connecting < settings.maxConnections();
  }

  private void connect(Consumer<@Nullable UpstreamFailure> result) {
    connecting++;
    new Connector(this, tlsContext, result).start();
  }

  void onConnected(PooledConnection connection, DialedAddresses.Dialed dialed) {
    addresses.add(connection, dialed);
    connecting--;
    connections.add(connection);
    upstream.countConnections(1);
    expectsHttp2 = connection instanceof Http2ClientConnection;
    if (connection instanceof Http2ClientConnection http2) {
      multiplexed.add(http2);
    } else {
      idle.addFirst((Http1Connection) connection);
    }
    upstream.onConnectResult(null);
    if (upstream.isClosed()) {
      close();
    } else {
      scheduleSweep();
      serveWaiting();
    }
  }

  /** Fails the waiting requests that no other connection attempt will serve. */
  void onConnectFailed(UpstreamFailure failure, String problem) {
    connecting--;
    upstream.onConnectResult(failure);
    failWaiting(connecting, Kind.CONNECT, problem, failure.getCause());
  }

  private void failWaiting(int keep, Kind kind, String problem, @Nullable Throwable cause) {
    // A handler may send another request, so the queue is not used while handlers run.
    List<ClientExchange> failed = new ArrayList<>();
    while (waiting.size() > keep) {
      failed.add(waiting.remove());
    }
    failed.forEach(exchange -> exchange.fail(kind, false, problem, cause));
  }

  private void scheduleSweep() {
    if (!sweepScheduled && !connections.isEmpty() && !loop.isShuttingDown()) {
      sweepScheduled = true;
      var unused = loop.schedule(this::sweep, 1, TimeUnit.SECONDS);
    }
  }

  private void sweep() {
    sweepScheduled = false;
    addresses.verify();
    List.copyOf(multiplexed).forEach(Http2ClientConnection::checkSilence);
    long now = upstream.nowNanos();
    connections.stream()
        .filter(connection -> connection.isExpired(now))
        .toList()
        .forEach(PooledConnection::retire);
    scheduleSweep();
  }
}
