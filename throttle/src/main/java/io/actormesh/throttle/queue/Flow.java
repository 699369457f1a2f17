package io.actormesh.throttle.queue;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

/** The queued requests of one caller. */
final class Flow {

  /** The hash of the caller. */
  int key;

  /** The next flow in the same hash bucket or in the free list. */
  @Nullable Flow nextInChain;

  /** The weight that determines this flow's share of the server's time. */
  int weight = 1;

  /**
   * The deficit counter: the run time that this flow may still use in the current round. The flow
   * skips rounds while the value is not positive.
   */
  long deficitNanos;

  /** Whether this flow is in the scheduler's list of new flows or its list of old flows. */
  boolean scheduled;

  int size;

  private @Nullable QueuedWork oldest;
  private @Nullable QueuedWork newest;

  boolean isEmpty() {
    return oldest == null;
  }

  void add(QueuedWork entry) {
    size++;
    QueuedWork last = newest;
    entry.next = null;
    entry.previous = last;
    newest = entry;
    if (last == null) {
      oldest = entry;
    } else {
      last.next = entry;
    }
  }

  /** Removes and returns the oldest request. The flow must not be empty. */
  QueuedWork takeOldest() {
    QueuedWork taken = requireNonNull(oldest);
    remove(taken);
    return taken;
  }

  /** Removes and returns the newest request. The flow must not be empty. */
  QueuedWork takeNewest() {
    QueuedWork taken = requireNonNull(newest);
    remove(taken);
    return taken;
  }

  /** Removes a request of this flow. */
  void remove(QueuedWork entry) {
    size--;
    if (entry.previous == null) {
      oldest = entry.next;
    } else {
      entry.previous.next = entry.next;
    }
    if (entry.next == null) {
      newest = entry.previous;
    } else {
      entry.next.previous = entry.previous;
    }
    entry.next = null;
    entry.previous = null;
  }
}
