package io.actormesh.runtime.telemetry;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** The connection counters of a link. Recording is thread-safe and lock-free. */
public final class LinkStats {

  private final String peer;
  private final LongAdder connects = new LongAdder();
  private final LongAdder disconnects = new LongAdder();
  private volatile @Nullable Enum<?> state;
  private volatile boolean closed;

  LinkStats(String peer) {
    this.peer = peer;
  }

  /** Records that a connection to the peer was established. */
  public void connected() {
    connects.increment();
  }

  /** Records that a connection to the peer failed, was lost or was closed. */
  public void disconnected() {
    disconnects.increment();
  }

  /** Sets the current state of the link. */
  public void state(Enum<?> current) {
    state = current;
    closed = false;
  }

  /**
   * Marks the link as permanently closed, so that its counters are evicted after the retention
   * period.
   */
  public void markClosed() {
    closed = true;
  }

  /** Returns a snapshot of the counters. */
  public LinkSnapshot snapshot() {
    Enum<?> current = state;
    String name = current == null ? "" : current.name();
    return new LinkSnapshot(peer, name, states(current), connects.sum(), disconnects.sum());
  }

  private static List<String> states(@Nullable Enum<?> current) {
    return current == null
        ? List.of()
        : Arrays.stream(current.getDeclaringClass().getEnumConstants()).map(Enum::name).toList();
  }

  boolean isActive() {
    return !closed;
  }
}
