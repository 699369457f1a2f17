package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.events.delivery.RetryQueue.Entry;
import io.actormesh.runtime.events.delivery.RetryQueue.RetryKind;
import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.state.PendingKey;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A bounded selection of the parked keys, with a {@link RetryQueue} for each group of failures. It
 * keeps the keys that are due first, so that keys which fail permanently cannot starve the others.
 * The groups take turns, and the largest one loses a key if there is no room. Not thread-safe.
 */
final class ParkedKeys {
  /** The number of groups above which further ones share the queue of the unnamed group. */
  private static final int MAX_GROUPS = 256;

  /** The due time of a retry that a later event has requested, which precedes all others. */
  private static final Instant SUPERSEDED = Instant.MIN;

  private final int capacity;
  private final RetryBackoff backoff;
  private final Map<RetryKind, Integer> sizes = new EnumMap<>(RetryKind.class);
  private final Map<String, Entry> entries = new HashMap<>();

  /** The queues by group, in the order of their turns. */
  private final Map<String, RetryQueue> queues = new LinkedHashMap<>();

  /**
   * Creates an empty selection.
   *
   * @param capacity the maximum number of keys for each kind of retry
   */
  ParkedKeys(int capacity, RetryBackoff backoff) {
    this.capacity = capacity;
    this.backoff = backoff;
  }

  /** Returns the queue of a group, which it creates if necessary. */
  RetryQueue queueOf(String group) {
    if (queues.size() >= MAX_GROUPS && !queues.containsKey(group)) {
      queues.values().removeIf(RetryQueue::isEmpty);
      return queues.computeIfAbsent(queues.size() < MAX_GROUPS ? group : "", RetryQueue::new);
    }
    return queues.computeIfAbsent(group, RetryQueue::new);
  }

  /**
   * Adds or replaces a key, and returns the key that was evicted for lack of room, if any.
   *
   * @param superseded whether a later event has ended the key's backoff
   */
  @Nullable Entry offer(PendingKey pending, boolean superseded) {
    DeliveryFailure failure = pending.failure().orElseThrow();
    Entry outdated = remove(pending.key());
    Instant due =
        superseded || (outdated != null && outdated.due().equals(SUPERSEDED))
            ? SUPERSEDED
            : backoff.dueTime(failure);
    RetryKind kind =
        !due.isAfter(Instant.EPOCH)
            ? RetryKind.REQUESTED
            : failure.attempts() == 1 ? RetryKind.FIRST : RetryKind.LATER;
    Entry entry = new Entry(pending, queueOf(failure.retry().group()), kind, due);
    Entry evicted = size(kind) < capacity ? null : largest(kind).last(kind);
    if (evicted != null) {
      if (evicted.queue().equals(entry.queue()) && entry.queue().yields(entry, evicted)) {
        return entry;
      }
      remove(evicted.key());
    }
    entries.put(entry.key(), entry);
    entry.queue().add(entry);
    sizes.merge(kind, 1, Integer::sum);
    return evicted;
  }

  private RetryQueue largest(RetryKind kind) {
    return Collections.max(queues.values(), Comparator.comparingInt(queue -> queue.size(kind)));
  }

  @Nullable Entry remove(String key) {
    Entry entry = entries.remove(key);
    if (entry != null) {
      entry.queue().remove(entry);
      sizes.merge(entry.kind(), -1, Integer::sum);
    }
    return entry;
  }

  void removeIf(Predicate<String> key) {
    entries.keySet().stream().filter(key).toList().forEach(this::remove);
  }

  /**
   * Removes the next key for a kind of retry, or returns null if there is none.
   *
   * @param hasRoom returns whether a group may start another retry of a kind
   */
  @Nullable Entry poll(RetryKind kind, BiPredicate<String, RetryKind> hasRoom, long now) {
    if (entries.isEmpty()) {
      return null;
    }
    Instant time = backoff.clock().instant();
    for (RetryQueue queue : queues.values()) {
      Entry entry = queue.peek(kind, time, now);
      if (entry != null && hasRoom.test(queue.group, kind)) {
        queue.onRetry(entry, time, now);
        moveToEnd(queue);
        return remove(entry.key());
      }
    }
    return null;
  }

  private void moveToEnd(RetryQueue queue) {
    queues.remove(queue.group);
    queues.put(queue.group, queue);
  }

  /** Returns whether {@code count} more keys would evict keys of a group whose retries succeed. */
  boolean isDraining(int count, long now) {
    if (entries.size() + count <= capacity) {
      return false;
    }
    Instant time = backoff.clock().instant();
    for (RetryQueue queue : queues.values()) {
      for (RetryKind kind : RetryKind.values()) {
        if (queue.outage.isSucceeding(now)
            && queue.size(kind) >= count
            && size(kind) + count > capacity
            && queue.peek(kind, time, now) != null) {
          return true;
        }
      }
    }
    return false;
  }

  boolean hasOutage() {
    return queues.values().stream().anyMatch(queue -> queue.outage.isLimited());
  }

  void resetOutages() {
    queues.values().forEach(queue -> queue.outage.reset());
  }

  private int size(RetryKind kind) {
    return sizes.getOrDefault(kind, 0);
  }
}
