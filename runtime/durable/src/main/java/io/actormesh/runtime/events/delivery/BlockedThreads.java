package io.actormesh.runtime.events.delivery;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The deliveries that have timed out while a thread still runs their handler. Thread-safe. */
final class BlockedThreads {
  /** The maximum number of blocked deliveries in one group. */
  static final int MAX_PER_GROUP = 256;

  private static final String ADVICE = ". Add a timeout to the blocking call in the handler";

  /**
   * A blocked delivery.
   *
   * @param bytes the size of the events and the state that it retains
   */
  record Blocked(long id, String key, String group, long bytes) {}

  /** The receiver of the ID of each delivery that is added or removed. */
  interface Listener {
    void setBlocked(long id, boolean blocked);
  }

  private final Listener listener;
  private final long maxBytes;
  private final boolean supersedable;
  private final Set<Blocked> blocked = ConcurrentHashMap.newKeySet();

  /**
   * Creates an empty set.
   *
   * @param maxBytes the size of the retained data at which a group is refused
   * @param supersedable whether a key may continue in another group while its thread is blocked
   */
  BlockedThreads(long maxBytes, boolean supersedable, Listener listener) {
    this.listener = listener;
    this.maxBytes = maxBytes;
    this.supersedable = supersedable;
  }

  void add(Blocked delivery) {
    blocked.add(delivery);
    listener.setBlocked(delivery.id(), true);
  }

  void remove(Blocked delivery) {
    blocked.remove(delivery);
    listener.setBlocked(delivery.id(), false);
  }

  /** Returns the reason why an attempt must not take another thread, or null if it may. */
  @Nullable String refusal(String key, String group) {
    if (blocked.isEmpty()) {
      return null;
    }
    int threads = 0;
    long bytes = 0;
    for (Blocked each : blocked) {
      boolean sameGroup = each.group().equals(group);
      if (each.key().equals(key) && (sameGroup || !supersedable)) {
        return "An earlier attempt has timed out and still blocks its thread" + ADVICE;
      }
      if (sameGroup) {
        threads++;
        bytes += each.bytes();
      }
    }
    return threads < MAX_PER_GROUP && bytes < maxBytes
        ? null
        : threads + " deliveries have timed out and still block their threads" + ADVICE;
  }
}
