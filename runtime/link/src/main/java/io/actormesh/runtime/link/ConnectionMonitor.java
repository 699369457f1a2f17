package io.actormesh.runtime.link;

import io.actormesh.runtime.call.Ticker;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Periodically checks the connections of one event loop for unresponsive peers. It also measures
 * pauses of the event loop, so that a local pause is not mistaken for an unresponsive peer. Runs
 * only while at least one connection is registered. Confined to its event loop.
 */
final class ConnectionMonitor {

  /** A connection that is checked periodically. */
  interface Monitored {
    void check(long nowNanos, long pausedNanos);
  }

  private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(25);
  private static final long PAUSE_THRESHOLD_NANOS = TimeUnit.MILLISECONDS.toNanos(75);

  private final EventLoop loop;
  private final Ticker ticker;
  private final List<Monitored> connections = new ArrayList<>();
  private final Runnable checkTask = this::checkAll;
  private boolean running;
  private long lastNanos;
  private long pausedNanos;

  ConnectionMonitor(EventLoop loop, Ticker ticker) {
    this.loop = loop;
    this.ticker = ticker;
  }

  long pausedNanos() {
    return pausedNanos;
  }

  void add(Monitored connection) {
    connections.add(connection);
    if (!running) {
      running = true;
      lastNanos = ticker.nowNanos();
      scheduleCheck();
    }
  }

  void remove(Monitored connection) {
    connections.remove(connection);
  }

  private void scheduleCheck() {
    if (loop.isShutdown()) {
      return;
    }
    var unused = loop.schedule(checkTask, PERIOD_NANOS, TimeUnit.NANOSECONDS);
  }

  private void checkAll() {
    long now = ticker.nowNanos();
    long elapsed = now - lastNanos;
    lastNanos = now;
    if (elapsed > PAUSE_THRESHOLD_NANOS) {
      pausedNanos += elapsed - PERIOD_NANOS;
    }
    for (Monitored connection : List.copyOf(connections)) {
      connection.check(now, pausedNanos);
    }
    if (connections.isEmpty()) {
      running = false;
    } else {
      scheduleCheck();
    }
  }
}
