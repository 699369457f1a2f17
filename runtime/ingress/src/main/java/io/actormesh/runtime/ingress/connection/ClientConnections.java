package io.actormesh.runtime.ingress.connection;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.ingress.observe.IngressObserver;
import io.actormesh.runtime.memory.BufferBudget;
import io.actormesh.runtime.time.LogThrottle;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks client connections and closes those that are idle or too slow. At the connection limit,
 * the connections that have been idle longest are closed early. Thread-safe.
 *
 * <p>The idle timeout runs from the end of a response until the headers of the next request are
 * complete, and is not restarted when bytes arrive. Otherwise, a client could keep a connection
 * open forever by slowly sending a TLS handshake, endless headers or HTTP/2 control frames.
 */
public final class ClientConnections {

  private static final Logger LOG = LoggerFactory.getLogger(ClientConnections.class);

  /**
   * The period for which new connections are rejected outright after the connection limit was
   * reached and no idle connection could be closed.
   */
  private static final long FULL_BACKOFF_NANOS = 50_000_000L;

  private final Set<ClientConnection> open = ConcurrentHashMap.newKeySet();

  /** The connections that have been reset but whose sockets are not closed yet. */
  private final Set<ClientConnection> aborted = ConcurrentHashMap.newKeySet();

  private final ConnectionLimits limits;
  private final Ticker ticker;
  private final long headTimeoutNanos;
  private volatile long fullUntilNanos;
  private final LogThrottle limitLog;

  private final LogThrottle evictionLog;
  private final ConnectionCapacity capacity;
  private final BufferBudget buffers;
  private final IngressObserver observer;

  public ClientConnections(
      ConnectionLimits limits,
      ConnectionCapacity capacity,
      BufferBudget buffers,
      IngressObserver observer,
      Ticker ticker) {
    this.capacity = capacity;
    this.buffers = buffers;
    this.observer = observer;
    this.evictionLog = LogThrottle.oncePerMinute(ticker.nowNanos());
    this.limits = limits;
    this.ticker = ticker;
    this.headTimeoutNanos = limits.headTimeout().toNanos();
    this.fullUntilNanos = ticker.nowNanos();
    this.limitLog = LogThrottle.oncePerMinute(ticker.nowNanos());
  }

  /**
   * Registers a new connection. Resets the connection and returns null if the connection limit is
   * reached and no idle connection can be closed.
   */
  public @Nullable ClientConnection accept(Channel channel) {
    long now = ticker.nowNanos();
    ClientConnection connection =
        new ClientConnection(channel, now + headTimeoutNanos, buffers, this::onEviction);
    boolean hasRoom = open.size() < capacity.max() || makeRoom(now);
    (hasRoom ? open : aborted).add(connection);
    channel.closeFuture().addListener(closed -> onClosed(connection, channel.eventLoop()));
    if (!hasRoom) {
      connection.abort();
    }
    return hasRoom ? connection : null;
  }

  /** Returns the maximum number of open connections. */
  public int max() {
    return capacity.max();
  }

  /** Returns the memory budget for the buffers of all connections. */
  public BufferBudget buffers() {
    return buffers;
  }

  private void onEviction() {
    observer.onConnectionAborted("memory");
    if (evictionLog.isDue(ticker.nowNanos())) {
      LOG.warn(
          "The memory budget {} ({} bytes) is exhausted, so the ingress resets the connections of"
              + " the slowest clients. If they are legitimate, raise -Xmx and"
              + " -XX:MaxDirectMemorySize",
          buffers.name(),
          buffers.limit());
    }
  }

  private void onClosed(ClientConnection connection, EventLoop loop) {
    open.remove(connection);
    aborted.remove(connection);
    // The handlers free their buffers in a later task, after the loop has read from all other ready
    // sockets. Until then, the buffers must count against the budget.
    try {
      loop.execute(connection.buffers()::close);
    } catch (RejectedExecutionException shutDown) {
      connection.buffers().close();
    }
  }

  /**
   * Restarts the timeout for a connection's first request when the connection is admitted, because
   * the request could not be read while the connection was queued.
   */
  void restartTimeout(ClientConnection connection) {
    connection.extendDeadline(ticker.nowNanos() + headTimeoutNanos);
  }

  /** Returns the number of open sockets, including those that are being reset. */
  public int count() {
    return (int)
        Stream.concat(open.stream(), aborted.stream()).filter(ClientConnection::isOpen).count();
  }

  /**
   * Returns the deadline for the next request on a connection that starts to send a response now.
   *
   * @param bytes the size of the response; the deadline includes the time that the client needs to
   *     read it
   */
  public long nextDeadline(long bytes) {
    return ticker.nowNanos() + limits.idleNanos(bytes);
  }

  /** Resets all idle connections whose deadline has passed. */
  public void sweep() {
    long now = ticker.nowNanos();
    open.forEach(
        connection -> {
          if (connection.isOverdue(now)) {
            abort(connection);
          }
        });
  }

  /**
   * Closes the connections that have been idle longest, and returns whether there is room for a new
   * connection. Closes about 1/64 of the connection limit at a time, so that the search for idle
   * connections runs rarely.
   */
  private synchronized boolean makeRoom(long now) {
    if (now - fullUntilNanos < 0) {
      return false;
    }
    sweep();
    if (open.size() < capacity.max()) {
      return true;
    }
    List<ClientConnection> idle = longestIdle();
    idle.forEach(this::abort);
    logLimitReached(now, idle.size());
    // The size is not checked again, because other event loops may already have used the room.
    if (idle.isEmpty()) {
      fullUntilNanos = now + FULL_BACKOFF_NANOS;
    }
    return !idle.isEmpty();
  }

  private List<ClientConnection> longestIdle() {
    // The deadlines can change during the sort, so a snapshot of them is sorted.
    record DeadlineSnapshot(ClientConnection connection, long nanos) {}
    long base = ticker.nowNanos();
    return open.stream()
        .filter(ClientConnection::isIdle)
        .map(connection -> new DeadlineSnapshot(connection, connection.deadlineNanos() - base))
        .sorted(Comparator.comparingLong(DeadlineSnapshot::nanos))
        .limit(capacity.max() / 64 + 1)
        .map(DeadlineSnapshot::connection)
        .toList();
  }

  private void abort(ClientConnection connection) {
    if (open.remove(connection)) {
      aborted.add(connection);
      connection.abort();
      if (!connection.isOpen()) {
        aborted.remove(connection);
      }
    }
  }

  private void logLimitReached(long now, int closed) {
    if (!limitLog.isDue(now)) {
      return;
    }
    LOG.warn(
        "The ingress has reached its limit of {} connections ({}): {}",
        capacity.max(),
        capacity.reason(),
        closed == 0
            ? "no connection is idle, so new connections are rejected"
            : "closing the connections that have been idle longest to accept new connections");
  }
}
