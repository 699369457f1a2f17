package io.actormesh.runtime.telemetry;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A bounded map of counters. An entry is created on first use. After the object that it measures is
 * removed, the entry is kept for a retention period and then evicted. Lookups are lock-free.
 */
final class BoundedCounters<K, V> {

  private final Map<K, V> values = new ConcurrentHashMap<>();
  private final Map<K, Long> inactiveSince = new ConcurrentHashMap<>();
  private final int maxSize;
  private final Function<K, V> factory;

  BoundedCounters(int maxSize, Function<K, V> factory) {
    this.maxSize = maxSize;
    this.factory = factory;
  }

  /**
   * Returns the counters for the key, creating them if necessary. Returns null if the key is new
   * and the map is full.
   */
  @Nullable V getOrCreate(K key) {
    V existing = values.get(key);
    return existing != null || values.size() >= maxSize ? existing : create(key);
  }

  Collection<V> all() {
    return List.copyOf(values.values());
  }

  int size() {
    return values.size();
  }

  /**
   * Evicts the entries that have been inactive for at least the retention period, and returns their
   * values.
   *
   * @param isActive tests whether the measured object still exists or its counters are still in use
   */
  @CanIgnoreReturnValue
  synchronized List<V> sweep(long nowNanos, Duration retention, BiPredicate<K, V> isActive) {
    List<V> evicted = new ArrayList<>();
    for (Iterator<Map.Entry<K, V>> entries = values.entrySet().iterator(); entries.hasNext(); ) {
      Map.Entry<K, V> entry = entries.next();
      if (isActive.test(entry.getKey(), entry.getValue())) {
        inactiveSince.remove(entry.getKey());
      } else if (nowNanos - markInactive(entry.getKey(), nowNanos) >= retention.toNanos()) {
        entries.remove();
        inactiveSince.remove(entry.getKey());
        evicted.add(entry.getValue());
      }
    }
    return evicted;
  }

  private long markInactive(K key, long nowNanos) {
    Long earlier = inactiveSince.putIfAbsent(key, nowNanos);
    return earlier == null ? nowNanos : earlier;
  }

  private synchronized @Nullable V create(K key) {
    return values.size() >= maxSize ? values.get(key) : values.computeIfAbsent(key, factory);
  }
}
