package io.actormesh.runtime.client;

import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The recent outcomes of each resource of an external service, which show whether the service's
 * overload concerns a call. Nothing is recorded while the service drops no calls. Thread-safe and
 * non-blocking, except for the addition of a resource.
 */
final class FailingResources {
  static final int MAX_RESOURCES = 256;

  /** The mask of a history, which has one bit for each of the last eight calls. */
  private static final int HISTORY = 0xFF;

  /** The number of dropped calls in a history at which its resource counts as failing. */
  private static final int MIN_DROPS = 3;

  /** The time without a dropped call after which all histories are deleted. */
  private static final long RETENTION_NANOS = Duration.ofSeconds(30).toNanos();

  private final Map<Integer, AtomicInteger> histories = new ConcurrentHashMap<>();
  private volatile long lastDropNanos;

  /** Returns whether a successful call must be recorded. */
  boolean isTracking() {
    return !histories.isEmpty();
  }

  void record(int resource, boolean dropped, long nowNanos) {
    if (nowNanos - lastDropNanos > RETENTION_NANOS) {
      histories.clear();
    }
    if (dropped) {
      lastDropNanos = nowNanos;
    } else if (histories.isEmpty()) {
      return;
    }
    AtomicInteger history = histories.get(resource);
    if (history == null) {
      if (isFull() && !evict(dropped)) {
        return;
      }
      history = histories.computeIfAbsent(resource, absent -> new AtomicInteger());
    }
    history.updateAndGet(bits -> (bits << 1 | (dropped ? 1 : 0)) & HISTORY);
  }

  /** Makes room for a healthy resource, which would otherwise count as failing. */
  private boolean evict(boolean dropped) {
    if (dropped) {
      return false;
    }
    histories.entrySet().stream()
        .max(Comparator.comparingInt(entry -> Integer.bitCount(entry.getValue().get())))
        .ifPresent(worst -> histories.remove(worst.getKey()));
    return true;
  }

  /**
   * Returns whether a resource is failing. If there are too many to track, an unknown one is too,
   * so that a service that is down stays protected.
   */
  boolean isFailing(int resource) {
    AtomicInteger history = histories.get(resource);
    return history == null ? isFull() : Integer.bitCount(history.get()) >= MIN_DROPS;
  }

  private boolean isFull() {
    return histories.size() >= MAX_RESOURCES;
  }
}
