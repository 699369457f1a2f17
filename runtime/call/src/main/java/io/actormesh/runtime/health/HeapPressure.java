package io.actormesh.runtime.health;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.Optional;

/** Detects an old generation that stays nearly full after garbage collections. Thread-safe. */
final class HeapPressure {

  private static final double THRESHOLD = 0.9;

  /** Only the pool of long-lived objects supports a usage threshold. */
  private final List<MemoryPoolMXBean> pools =
      ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
          .toList();

  /** Returns the part of the old generation that the last collection could not free. */
  double retainedRatio() {
    return pools.stream().mapToDouble(HeapPressure::retainedRatio).max().orElse(0);
  }

  private static double retainedRatio(MemoryPoolMXBean pool) {
    MemoryUsage collected = pool.getCollectionUsage();
    MemoryUsage current = pool.getUsage();
    // G1 frees some objects without updating the usage after a collection.
    return collected == null || current == null || current.getMax() <= 0
        ? 0
        : (double) Math.min(collected.getUsed(), current.getUsed()) / current.getMax();
  }

  Optional<String> warning() {
    return retainedRatio() < THRESHOLD
        ? Optional.empty()
        : Optional.of(
            "The heap is nearly full: more than 90% of the old generation remains in use after garbage collections.");
  }
}
