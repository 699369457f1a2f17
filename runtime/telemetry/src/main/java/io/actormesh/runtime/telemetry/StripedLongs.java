package io.actormesh.runtime.telemetry;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * An array of counters that is striped to reduce contention. Each thread updates the stripe that is
 * selected by its thread ID, so that event loops do not contend for cache lines. Stripes are
 * allocated on first use.
 *
 * <p>A read sums all stripes and is not an atomic snapshot. However, counters only increase and
 * updates are ordered: if a thread updates slot A and then slot B, a reader that observes the
 * update of B and then reads A also observes the update of A.
 */
final class StripedLongs {

  private static final int STRIPES = stripesFor(Runtime.getRuntime().availableProcessors());

  private final int slots;
  private final AtomicReferenceArray<@Nullable AtomicLongArray> stripes =
      new AtomicReferenceArray<>(STRIPES);

  StripedLongs(int slots) {
    this.slots = slots;
  }

  /** Returns the stripe of the current thread. The caller may add to any of its slots. */
  AtomicLongArray stripe() {
    int index = (int) Thread.currentThread().getId() & (STRIPES - 1);
    AtomicLongArray stripe = stripes.get(index);
    return stripe == null ? createStripe(index) : stripe;
  }

  long sum(int slot) {
    long sum = 0;
    for (int i = 0; i < STRIPES; i++) {
      AtomicLongArray stripe = stripes.get(i);
      sum += stripe == null ? 0 : stripe.get(slot);
    }
    return sum;
  }

  /** Returns the sum of each slot from {@code first} to the last slot. */
  long[] sumsFrom(int first) {
    long[] sums = new long[slots - first];
    for (int i = 0; i < STRIPES; i++) {
      AtomicLongArray stripe = stripes.get(i);
      if (stripe != null) {
        addTo(sums, stripe, first);
      }
    }
    return sums;
  }

  private static void addTo(long[] sums, AtomicLongArray stripe, int first) {
    for (int slot = 0; slot < sums.length; slot++) {
      sums[slot] += stripe.get(first + slot);
    }
  }

  private AtomicLongArray createStripe(int index) {
    AtomicLongArray created = new AtomicLongArray(slots);
    AtomicLongArray existing = stripes.compareAndExchange(index, null, created);
    return existing == null ? created : existing;
  }

  // Two stripes per core would give almost every thread a separate stripe. The count is capped at
  // eight to limit memory usage, because every edge has separate stripes.
  private static int stripesFor(int processors) {
    return Math.min(8, Integer.highestOneBit(Math.max(1, 2 * processors - 1)));
  }
}
