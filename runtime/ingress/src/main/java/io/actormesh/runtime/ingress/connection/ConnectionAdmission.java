package io.actormesh.runtime.ingress.connection;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.ingress.observe.IngressObserver;
import io.actormesh.runtime.time.LogThrottle;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the rate of new connections from each client address. A new connection costs far more CPU
 * time than a request on an existing connection, and it allocates long-lived memory. A client that
 * opens thousands of connections would therefore slow down all other clients and cause long GC
 * pauses. A {@link NewConnectionLimiter} per address delays only the connections of that client.
 * Thread-safe.
 */
public final class ConnectionAdmission {

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionAdmission.class);

  /**
   * The maximum interval between checks of a client's connection queue. Each check also removes
   * connections that were closed while queued.
   */
  private static final long MAX_POLL_NANOS = Duration.ofMillis(100).toNanos();

  /**
   * The minimum capacity of the connection queue of each address, which is large enough for the
   * burst of a typical load test. The capacity is still capped at a quarter of the connection
   * limit.
   */
  private static final int MIN_QUEUE_SIZE = 1000;

  private final Map<Object, Client> clients = new ConcurrentHashMap<>();
  private final ActorSystem<?> system;
  private final ClientConnections connections;
  private final ClientAddresses addresses;
  private final int maxNew;
  private final int maxWaiting;
  private final IngressObserver observer;
  private final Ticker ticker;
  private final LogThrottle logLimiter;
  private volatile boolean draining;

  /**
   * Creates the connection admission control for one server.
   *
   * @param connections the open connections of the server
   */
  public ConnectionAdmission(
      ActorSystem<?> system,
      IngressSecurity security,
      ClientConnections connections,
      IngressObserver observer,
      Ticker ticker) {
    this.system = system;
    this.connections = connections;
    this.addresses = new ClientAddresses(security.trustedProxies());
    this.maxNew = security.limits().newConnections();
    this.maxWaiting =
        Math.max(1, Math.min(connections.max() / 4, Math.max(MIN_QUEUE_SIZE, 2 * maxNew)));
    this.observer = observer;
    this.ticker = ticker;
    this.logLimiter = LogThrottle.oncePerMinute(ticker.nowNanos());
  }

  /** A new connection that has not been admitted yet. */
  public interface PendingConnection {

    /**
     * Starts serving the connection. The returned stage completes when the connection is closed.
     */
    CompletionStage<Done> serve();
  }

  /**
   * Serves a new connection as soon as the rate limit for its address allows it.
   *
   * @return a stage that completes when the connection is closed
   */
  public CompletionStage<Done> admit(
      InetAddress address, ClientConnection connection, PendingConnection pending) {
    if (draining || addresses.isTrusted(address)) {
      return pending.serve();
    }
    Object key = ClientAddresses.network(address);
    Client client =
        clients.compute(
            key,
            (ignored, existing) -> (existing == null ? new Client() : existing).addConnections(1));
    Ticket ticket = new Ticket(client, connection, pending);
    if (client.limiter.admitOrEnqueue(ticket, ticker.nowNanos())) {
      ticket.start();
    } else {
      if (client.limiter.isThrottling(ticker.nowNanos())) {
        logThrottled(address);
      }
      client.closeExcess();
      client.scheduleNext();
    }
    return ticket.closed.whenComplete(
        (done, failure) ->
            clients.computeIfPresent(key, (ignored, existing) -> existing.addConnections(-1)));
  }

  /** Removes the state of each client that has no open connections and whose limiter is idle. */
  public void sweep() {
    clients
        .keySet()
        .forEach(
            key -> clients.computeIfPresent(key, (ignored, existing) -> existing.nullIfUnused()));
  }

  /**
   * Admits all waiting and future connections without delay. Called when the node starts to drain,
   * because connections are short-lived during a drain.
   */
  public void startDrain() {
    draining = true;
    system.executionContext().execute(() -> clients.values().forEach(client -> client.admitAll()));
  }

  private void logThrottled(InetAddress client) {
    if (logLimiter.isDue(ticker.nowNanos())) {
      LOG.warn(
          "Client {} exceeds the limit for new connections (actormesh.ingress.max-new-connections ="
              + " {}), so some of its connections are delayed. Raise the limit if many clients"
              + " share this address, or add the address to trusted-proxies if it is a proxy that"
              + " sets X-Forwarded-For",
          client.getHostAddress(),
          maxNew);
    }
  }

  /** The admission state of one client address. */
  private final class Client {

    final NewConnectionLimiter<Ticket> limiter =
        new NewConnectionLimiter<>(maxNew, maxWaiting, ticker.nowNanos());
    final AtomicBoolean timerScheduled = new AtomicBoolean();

    /**
     * The number of the client's connections, including waiting connections. Modified only inside
     * the map's compute methods.
     */
    int connectionCount;

    Client addConnections(int delta) {
      connectionCount += delta;
      return this;
    }

    /**
     * Returns this client, or null if it can be removed because it has no connections and its
     * limiter is idle.
     */
    @Nullable Client nullIfUnused() {
      return connectionCount == 0 && limiter.isIdle(ticker.nowNanos()) ? null : this;
    }

    /**
     * Schedules a timer that admits the next waiting connection. Without the timer, waiting
     * connections would be admitted only when another connection becomes established.
     */
    void scheduleNext() {
      if (limiter.hasWaiting() && timerScheduled.compareAndSet(false, true)) {
        long delayNanos = Math.min(MAX_POLL_NANOS, limiter.waitNanos(ticker.nowNanos()));
        system
            .scheduler()
            .scheduleOnce(
                Duration.ofNanos(delayNanos),
                () -> {
                  timerScheduled.set(false);
                  admitWaiting();
                  scheduleNext();
                },
                system.executionContext());
      }
    }

    /**
     * Closes the oldest waiting connections while the queue is too long, so that one client cannot
     * use up the connection limit. Closes at most two per arriving connection, because closing
     * hundreds in one go would delay all other clients.
     */
    void closeExcess() {
      for (int i = 0; i < 2; i++) {
        Ticket oldest = limiter.pollExcess();
        if (oldest != null) {
          oldest.reject();
        }
      }
    }

    /**
     * Removes closed connections from the head of the queue (the oldest entries), and then admits
     * as many waiting connections as the rate limit allows.
     */
    void admitWaiting() {
      drain(() -> limiter.pollOldestIf(Ticket::isClosed), Ticket::reject);
      drain(() -> limiter.admitNext(ticker.nowNanos(), Ticket::hasReceivedData), Ticket::start);
    }

    void admitAll() {
      drain(() -> limiter.pollOldestIf(any -> true), Ticket::start);
    }

    private void drain(Supplier<@Nullable Ticket> source, Consumer<Ticket> action) {
      for (Ticket next = source.get(); next != null; next = source.get()) {
        action.accept(next);
      }
    }
  }

  /** The admission state of one connection, from its arrival until it is closed. */
  private final class Ticket implements ClientConnection.UsageListener {

    final CompletableFuture<Done> closed = new CompletableFuture<>();
    private final Client client;
    private final ClientConnection connection;
    private final PendingConnection pending;
    private int requests;

    /** Whether the limiter currently counts this connection as new. */
    private boolean countedAsNew;

    Ticket(Client client, ClientConnection connection, PendingConnection pending) {
      this.client = client;
      this.connection = connection;
      this.pending = pending;
    }

    /** Starts serving the connection, which the limiter has admitted and counts as new. */
    void start() {
      synchronized (this) {
        countedAsNew = true;
      }
      connections.restartTimeout(connection);
      connection.setUsageListener(this);
      watchClose(pending.serve());
    }

    @Override
    public boolean onRequest() {
      boolean first;
      synchronized (this) {
        requests++;
        first = requests == 1;
      }
      markEstablished();
      return first;
    }

    @Override
    public void onResponse() {
      synchronized (this) {
        if (requests != 1 || closed.isDone()) {
          return;
        }
        countedAsNew = true;
      }
      client.limiter.onNewAgain(ticker.nowNanos());
    }

    /**
     * Returns whether the connection was closed by its client, or was reset because it timed out or
     * to make room for another connection.
     */
    boolean isClosed() {
      return connection.isClosed();
    }

    boolean hasReceivedData() {
      return connection.hasReceivedData();
    }

    /** Resets a connection that is removed from the queue without being admitted. */
    void reject() {
      observer.onConnectionAborted("waited");
      connection.abort();
      closed.complete(Done.done());
    }

    private void watchClose(CompletionStage<Done> closeStage) {
      closeStage.whenComplete(
          (done, failure) -> {
            closed.complete(Done.done());
            if (wasUsed()) {
              client.limiter.refund();
              markEstablished();
            }
          });
    }

    /**
     * Returns whether the connection received a request. The limiter's token is refunded only for
     * such connections, so that a client cannot bypass the rate limit by reconnecting without
     * sending requests.
     */
    private synchronized boolean wasUsed() {
      return requests > 0;
    }

    /**
     * Marks this connection as established, which may allow the limiter to admit waiting
     * connections. They are admitted on another thread, because setting them up would delay the
     * current request.
     */
    private void markEstablished() {
      boolean wasNew;
      synchronized (this) {
        wasNew = countedAsNew;
        countedAsNew = false;
      }
      if (wasNew) {
        client.limiter.onEstablished();
        if (client.limiter.hasWaiting()) {
          system.executionContext().execute(client::admitWaiting);
        }
      }
    }
  }
}
