package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.state.PendingKey;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A bounded selection of the parked keys that are due for a retry. It keeps the most overdue keys,
 * so that keys which fail permanently cannot starve the others. The keys with few attempts have a
 * separate capacity. Not thread-safe.
 */
final class RetryQueue {
  /** The number of failed attempts up to which a failure is likely to be transient. */
  static final int RECENT_ATTEMPTS = 8;

  private static final Comparator<PendingKey> BY_DUE_TIME =
      Comparator.comparing(RetryQueue::dueTime).thenComparing(PendingKey::key);

  private final int capacity;
  private final Map<String, PendingKey> keys = new HashMap<>();
  private final NavigableSet<PendingKey> recent = new TreeSet<>(BY_DUE_TIME);
  private final NavigableSet<PendingKey> persistent = new TreeSet<>(BY_DUE_TIME);

  RetryQueue(int capacity) {
    this.capacity = capacity;
  }

  private static Instant dueTime(PendingKey key) {
    return key.failure().orElseThrow().nextAttempt();
  }

  /** Adds or replaces a key, and returns the key that was evicted for lack of room, if any. */
  @Nullable PendingKey offer(PendingKey key) {
    PendingKey outdated = keys.put(key.key(), key);
    if (outdated != null) {
      queueOf(outdated).remove(outdated);
    }
    NavigableSet<PendingKey> queue = queueOf(key);
    queue.add(key);
    return queue.size() > capacity ? forget(queue.pollLast()) : null;
  }

  /** Treats a retry that an operator has requested like a first one. */
  private NavigableSet<PendingKey> queueOf(PendingKey key) {
    DeliveryFailure failure = key.failure().orElseThrow();
    boolean requested = !failure.nextAttempt().isAfter(Instant.EPOCH);
    return requested || failure.attempts() <= RECENT_ATTEMPTS ? recent : persistent;
  }

  /** Removes the most overdue key. */
  @Nullable PendingKey poll() {
    boolean recentIsFirst =
        persistent.isEmpty()
            || (!recent.isEmpty() && BY_DUE_TIME.compare(recent.first(), persistent.first()) < 0);
    return recentIsFirst ? pollRecent() : forget(persistent.pollFirst());
  }

  /** Removes the most overdue of the keys with few attempts. */
  @Nullable PendingKey pollRecent() {
    return forget(recent.pollFirst());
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
