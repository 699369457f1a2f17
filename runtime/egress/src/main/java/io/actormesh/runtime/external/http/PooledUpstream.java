package io.actormesh.runtime.external.http;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.external.http.UpstreamFailure.Kind;
import io.actormesh.runtime.link.LinkLoops;
import io.netty.channel.EventLoop;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An upstream with one connection pool per event loop. */
final class PooledUpstream implements Upstream {

  private static final long MIN_FAILOVER_DELAY_MILLIS = 1000;

  private final UpstreamSettings settings;
  private final ProxySelection proxies;
  private final String authority;
  private final LinkLoops loops;
  private final Ticker ticker;
  private final Executor resolver;
  private final ConnectListener listener;
  private final Map<EventLoop, ConnectionPool> pools = new ConcurrentHashMap<>();
  private final AtomicInteger openConnections = new AtomicInteger();

  /** The latest lookup of each host name. Connection attempts share it while it is in flight. */
  private final Map<String, CompletableFuture<List<InetAddress>>> lookups =
      new ConcurrentHashMap<>();

  private volatile long lastConnectNanos;
  private volatile boolean closed;

  PooledUpstream(
      UpstreamSettings settings,
      ProxySelection proxies,
      LinkLoops loops,
      Ticker ticker,
      Executor resolver,
      ConnectListener listener) {
    this.settings = settings;
    this.proxies = proxies;
    this.authority = settings.authority();
    this.loops = loops;
    this.ticker = ticker;
    this.resolver = resolver;
    this.listener = listener;
  }

  @Override
  public Exchange send(UpstreamRequest request, ResponseHandler handler) {
    EventLoop current = loops.current();
    ConnectionPool pool = pool(current == null ? loops.next() : current);
    ClientExchange exchange = new ClientExchange(pool, request, handler);
    String problem = RequestHeads.problem(request);
    Runnable start =
        problem == null
            ? () -> pool.dispatch(exchange)
            : () -> exchange.fail(Kind.INVALID_REQUEST, false, problem, null);
    if (current != null) {
      start.run();
    } else if (!execute(pool, start)) {
      exchange.fail(Kind.CLOSED, false, "the node is stopping", null);
    }
    return exchange;
  }

  @Override
  public CompletionStage<Void> connect() {
    CompletableFuture<Void> connected = new CompletableFuture<>();
    Consumer<@Nullable UpstreamFailure> result =
        failure -> {
          if (failure == null) {
            connected.complete(null);
          } else {
            connected.completeExceptionally(failure);
          }
        };
    EventLoop current = loops.current();
    ConnectionPool pool = pool(current == null ? loops.next() : current);
    if (closed || !execute(pool, () -> pool.probe(result))) {
      result.accept(
          new UpstreamFailure(Kind.CLOSED, false, pool.describe("the client is closed"), null, -1));
    }
    return connected;
  }

  @Override
  public int openConnections() {
    return openConnections.get();
  }

  @Override
  public void close() {
    closed = true;
    for (ConnectionPool pool : pools.values()) {
      var unused = execute(pool, pool::close);
    }
  }

  @Override
  public UpstreamSettings settings() {
    return settings;
  }

  ProxySelection proxies() {
    return proxies;
  }

  String authority() {
    return authority;
  }

  LinkLoops loops() {
    return loops;
  }

  long nowNanos() {
    return ticker.nowNanos();
  }

  boolean isClosed() {
    return closed;
  }

  void recordConnectTime(long nanos) {
    lastConnectNanos = nanos;
  }

  /**
   * Returns how long a request waits for a connection before it may try another endpoint. The delay
   * exceeds the duration of the latest connection setup, so that a distant endpoint keeps its
   * calls.
   */
  long failoverDelayMillis() {
    return Math.max(
        MIN_FAILOVER_DELAY_MILLIS, TimeUnit.NANOSECONDS.toMillis(lastConnectNanos) * 3 / 2);
  }

  void countConnections(int change) {
    openConnections.addAndGet(change);
  }

  void onConnectResult(@Nullable UpstreamFailure failure) {
    listener.onConnectResult(failure);
  }

  /** Returns the IP addresses of the host. A host name is looked up on the resolver's threads. */
  CompletableFuture<List<InetAddress>> resolve(String host) {
    InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
    if (literal != null) {
      return CompletableFuture.completedFuture(List.of(literal));
    }
    CompletableFuture<List<InetAddress>> inFlight = lookups.get(host);
    if (inFlight != null && !inFlight.isDone()) {
      return inFlight;
    }
    CompletableFuture<List<InetAddress>> addresses = new CompletableFuture<>();
    lookups.put(host, addresses);
    try {
      resolver.execute(
          () -> {
            try {
              addresses.complete(List.of(InetAddress.getAllByName(host)));
            } catch (UnknownHostException | RuntimeException e) {
              addresses.completeExceptionally(e);
            }
          });
    } catch (RejectedExecutionException stopped) {
      addresses.completeExceptionally(stopped);
    }
    return addresses;
  }

  private ConnectionPool pool(EventLoop loop) {
    ConnectionPool pool = pools.get(loop);
    return pool != null ? pool : pools.computeIfAbsent(loop, key -> new ConnectionPool(this, key));
  }

  private static boolean execute(ConnectionPool pool, Runnable task) {
    try {
      pool.loop().execute(task);
      return true;
    } catch (RejectedExecutionException stopped) {
      return false;
    }
  }
}
