package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.state.PendingKey;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A bounded selection of the parked keys that are due for a retry. It keeps the most overdue keys,
 * so that keys which fail permanently cannot starve the others. Not thread-safe.
 */
final class RetryQueue {
  private final int capacity;
  private final Set<String> keys = new HashSet<>();
  private final NavigableSet<PendingKey> byDueTime =
      new TreeSet<>(Comparator.comparing(RetryQueue::dueTime).thenComparing(PendingKey::key));

  RetryQueue(int capacity) {
    this.capacity = capacity;
  }

  private static Instant dueTime(PendingKey key) {
    return key.failure().orElseThrow().nextAttempt();
  }

  /** Adds a key, and returns the key that was evicted for lack of room, if any. */
  @Nullable PendingKey offer(PendingKey key) {
    if (keys.add(key.key())) {
      byDueTime.add(key);
    }
    return keys.size() > capacity ? forget(byDueTime.pollLast()) : null;
  }

  @Nullable PendingKey poll() {
    return forget(byDueTime.pollFirst());
  }

  boolean hasRoomFor(int count) {
    return keys.size() + count <= capacity;
  }

  private @Nullable PendingKey forget(@Nullable PendingKey removed) {
    if (removed != null) {
      keys.remove(removed.key());
    }
    return removed;
  }
}
