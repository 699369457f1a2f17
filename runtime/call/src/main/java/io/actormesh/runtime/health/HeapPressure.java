package io.actormesh.runtime.health;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * Detects an old generation that stays nearly full after garbage collections. Thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class HeapPressure {

  private static final double THRESHOLD = 0.9;

  /** Only the pool of long-lived objects supports a usage threshold. */
  private final List<MemoryPoolMXBean> pools =
      ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
          .toList();

  private final boolean generational =
      ManagementFactory.getMemoryPoolMXBeans().stream()
              .filter(pool -> pool.getType() == MemoryType.HEAP)
              .count()
          > 1;
  private final List<MemoryPoolMXBean> eden = poolsNamed("Eden");
  private final List<MemoryPoolMXBean> survivors = poolsNamed("Survivor");
  private final List<GarbageCollectorMXBean> collectors =
      ManagementFactory.getGarbageCollectorMXBeans();

  private static List<MemoryPoolMXBean> poolsNamed(String part) {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getName().contains(part))
        .toList();
  }

  /** Returns the part of the old generation that the last collection could not free. */
  public double retainedRatio() {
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

  /**
   * Returns the part of the whole heap that the old generation occupies, including its garbage. G1
   * may measure {@link #retainedRatio} for the first time when the heap is already full. Returns 0
   * for a collector without generations, whose garbage routinely fills the heap.
   */
  public double promotedRatio() {
    return generational ? (double) used(pools) / Runtime.getRuntime().maxMemory() : 0;
  }

  /**
   * Returns the part of an old generation of fixed size, as in Serial GC and Parallel GC, that its
   * objects and the young generation's survivors need, including their garbage. Returns 0 if the
   * old generation can grow to the whole heap.
   */
  public double claimedRatio() {
    long capacity = capacity();
    return capacity <= 0 || capacity >= Runtime.getRuntime().maxMemory()
        ? 0
        : (double) (used(pools) + used(survivors)) / capacity;
  }

  private static long used(List<MemoryPoolMXBean> pools) {
    return pools.stream()
        .map(MemoryPoolMXBean::getUsage)
        .filter(Objects::nonNull)
        .mapToLong(MemoryUsage::getUsed)
        .sum();
  }

  private long capacity() {
    return pools.stream().mapToLong(pool -> pool.getUsage().getMax()).sum();
  }

  /**
   * Returns the size of the objects that a full collection had to leave in the young generation, as
   * a part of the old one.
   */
  public double overflowRatio() {
    long capacity = capacity();
    long overflow =
        eden.stream()
            .map(MemoryPoolMXBean::getCollectionUsage)
            .filter(Objects::nonNull)
            .mapToLong(MemoryUsage::getUsed)
            .sum();
    return capacity <= 0 ? 0 : (double) overflow / capacity;
  }

  /** Returns the number of garbage collections so far. */
  public long collections() {
    long count = 0;
    for (GarbageCollectorMXBean collector : collectors) {
      count += collector.getCollectionCount();
    }
    return count;
  }

  Optional<String> warning() {
    return retainedRatio() < THRESHOLD
        ? Optional.empty()
        : Optional.of(
            "The heap is nearly full: more than 90% of the old generation remains in use after garbage collections.");
  }
}
