package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.delivery.RetryQueue.RetryKind;
import java.util.HashMap;
import java.util.Map;

/**
 * The deliveries that have given up their slots because they are slow. Each group has its own
 * limit, so that a target that hangs delays no other group. Not thread-safe.
 */
final class SlowSlots {

  /** The slots of one group. */
  private static final class Usage {
    int all;

    /** The number of retries other than the first. */
    int laterRetries;
  }

  private final ConsumerSettings settings;
  private final int maxTotal;
  private final Map<String, Usage> groups = new HashMap<>();
  private int total;

  SlowSlots(ConsumerSettings settings, DeliveryLimits limits) {
    this.settings = settings;
    // The other half of the keys is for scans and new commits.
    this.maxTotal = Math.max(settings.slowSlots(), limits.keys() / 2);
  }

  boolean tryAcquire(String group, int attempt) {
    if (total >= maxTotal || used(group) >= settings.slowSlots()) {
      return false;
    }
    add(group, attempt, 1);
    return true;
  }

  void release(String group, int attempt) {
    add(group, attempt, -1);
  }

  private void add(String group, int attempt, int count) {
    Usage usage = groups.computeIfAbsent(group, name -> new Usage());
    usage.all += count;
    usage.laterRetries += attempt > 2 ? count : 0;
    total += count;
    if (usage.all == 0) {
      groups.remove(group);
    }
  }

  /** Returns whether the slow deliveries of a group amount to half of the concurrency. */
  boolean isSlow(String group) {
    return used(group) >= Math.max(1, settings.concurrency() / 2);
  }

  /**
   * Returns whether an attempt would find a slow slot. First attempts leave room for those that
   * have already started, and for the retries of those that were refused.
   */
  boolean admits(String group, int attempt) {
    int reserved = attempt == 1 ? settings.concurrency() : 0;
    return settings.slowSlots() == 0 || used(group) < settings.slowSlots() - reserved;
  }

  /** Returns whether a group may start another retry of a kind. */
  boolean hasRoom(String group, RetryKind kind) {
    Usage usage = groups.get(group);
    if (usage == null || kind == RetryKind.REQUESTED) {
      return true;
    }
    // A retry that would be refused waits instead. Others may start before it is admitted.
    int starting = settings.concurrency() * 3 / 4;
    if (settings.supersedable() && usage.all >= settings.slowSlots() - starting) {
      return false;
    }
    // Retries that hang again may take only half of the slots.
    return kind == RetryKind.FIRST || usage.laterRetries < settings.slowSlots() / 2;
  }

  int total() {
    return total;
  }

  private int used(String group) {
    Usage usage = groups.get(group);
    return usage == null ? 0 : usage.all;
  }
}
