package io.actormesh.runtime.keyed;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A table of the calls of each key. Finished calls remain in the table until a sweep removes them.
 * This class is not thread-safe.
 *
 * <p>The calls are not stored in the per-key state, because each key would then retain its last
 * call until its next call arrived. With up to a million keys, the garbage collector would have to
 * copy as many finished calls.
 */
final class CallsByKey<K, V> {

  /**
   * The minimum number of keys that triggers a sweep. A table of this size fits in the CPU cache.
   */
  private static final int MIN_SWEEP_THRESHOLD = 256;

  /**
   * The calls of each key. A {@code LinkedHashMap} is used because the cost of iterating over it
   * depends on its current size rather than on its peak capacity.
   */
  private final Map<K, Deque<V>> byKey = new LinkedHashMap<>();

  private final BiPredicate<K, V> isFinished;
  private int sweepThreshold = MIN_SWEEP_THRESHOLD;

  /**
   * Creates an empty table.
   *
   * @param isFinished tests whether a call can be removed; it is not invoked again for a call after
   *     it has returned true
   */
  CallsByKey(BiPredicate<K, V> isFinished) {
    this.isFinished = isFinished;
  }

  void add(K key, V call) {
    if (byKey.size() >= sweepThreshold) {
      sweep();
    }
    Deque<V> calls = byKey.computeIfAbsent(key, unused -> new ArrayDeque<>(1));
    if (!calls.isEmpty() && isFinished.test(key, calls.getFirst())) {
      calls.removeFirst();
    }
    calls.addLast(call);
  }

  boolean isEmpty() {
    return byKey.isEmpty();
  }

  /** Returns whether a key has at least {@code minCalls} unfinished calls. */
  boolean hasAtLeast(K key, int minCalls) {
    Deque<V> calls = byKey.get(key);
    return calls != null && calls.size() >= minCalls && removeFinished(key, calls) >= minCalls;
  }

  /** Returns a key's oldest unfinished call and all later calls, or null if the key is unknown. */
  @Nullable Deque<V> fromOldestUnfinished(K key) {
    Deque<V> calls = byKey.get(key);
    while (calls != null && !calls.isEmpty() && isFinished.test(key, calls.getFirst())) {
      calls.removeFirst();
    }
    return calls;
  }

  /** Returns the calls of a key, oldest first. */
  Iterable<V> get(K key) {
    return byKey.getOrDefault(key, new ArrayDeque<>(0));
  }

  /** Removes and returns the calls of a key, oldest first. */
  Iterable<V> removeAll(K key) {
    Iterable<V> removed = get(key);
    byKey.remove(key);
    return removed;
  }

  /** Removes the finished calls of all keys. */
  void sweep() {
    byKey.entrySet().removeIf(entry -> removeFinished(entry.getKey(), entry.getValue()) == 0);
    sweepThreshold = Math.max(MIN_SWEEP_THRESHOLD, 2 * byKey.size());
  }

  /** Removes the finished calls of the given key. */
  void sweep(K key) {
    byKey.computeIfPresent(key, (unused, calls) -> removeFinished(key, calls) == 0 ? null : calls);
  }

  private int removeFinished(K key, Deque<V> calls) {
    calls.removeIf(call -> isFinished.test(key, call));
    return calls.size();
  }
}
