package io.actormesh.throttle.queue;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A fair queue for one server. Each caller receives a share of the server's time according to its
 * weight, and each caller's requests stay in order. A caller that sends far more requests than
 * others therefore delays only its own requests. Any thread may add requests, but only one thread
 * at a time may take them. The queue is unbounded, so admission control must limit its size.
 *
 * @param <E> the type of the queued requests
 */
public final class FairQueue<E extends QueuedWork> {

  /**
   * A lock-free stack of newly added requests, newest first. The consumer thread moves them to the
   * per-caller queues (flows).
   */
  private final AtomicReference<@Nullable QueuedWork> inbox = new AtomicReference<>();

  private final DeficitRoundRobin scheduler = new DeficitRoundRobin();

  // These fields are the head and tail of a linked list of all queued requests in arrival order.
  // Dequeued requests are unlinked lazily.
  private @Nullable QueuedWork oldest;
  private @Nullable QueuedWork newest;

  /** Adds a request. May be called from any thread. */
  public void add(E entry) {
    QueuedWork head = inbox.get();
    while (true) {
      entry.next = head;
      QueuedWork witness = inbox.compareAndExchange(head, entry);
      if (witness == head) {
        return;
      }
      head = witness;
    }
  }

  /**
   * Removes and returns the next request, or null if the queue is empty. A request that is being
   * added concurrently may be missed.
   */
  public @Nullable E take() {
    return take(false);
  }

  /**
   * Removes and returns the newest request of the caller whose turn is next, or null if the queue
   * is empty. LIFO order is better under overload, because older requests may already have timed
   * out.
   */
  public @Nullable E takeNewest() {
    return take(true);
  }

  /**
   * Removes and returns the oldest request that meets the condition, bypassing the scheduler.
   * Returns null if there is none, or if that request is {@linkplain QueuedWork#promised()
   * guaranteed to run}.
   */
  @SuppressWarnings("unchecked") // The queue contains only elements of type E.
  public @Nullable E takeOldestIf(Predicate<QueuedWork> condition) {
    QueuedWork added = inbox.get() == null ? null : inbox.getAndSet(null);
    if (scheduler.isEmpty()) {
      scheduler.reset();
    }
    assignToFlows(added);
    QueuedWork before = null;
    QueuedWork found = oldest;
    while (found != null && (found.taken || !condition.test(found))) {
      before = found;
      found = found.nextArrival;
    }
    if (found == null || !found.mayBeShed()) {
      return null;
    }
    scheduler.takeOutOfTurn(found).remove(found);
    found.taken = true;
    if (before != null && found.nextArrival != null) {
      // The next search would otherwise pass all requests that have been shed.
      before.nextArrival = found.nextArrival;
    }
    unlinkTaken();
    return (E) found;
  }

  @SuppressWarnings("unchecked") // The queue contains only elements of type E.
  private @Nullable E take(boolean lifo) {
    QueuedWork added = inbox.get() == null ? null : inbox.getAndSet(null);
    if (scheduler.isEmpty()) {
      scheduler.reset();
      if (added == null || added.next == null) {
        // This is the common case: with at most one queued request, no scheduling is needed.
        return (E) added;
      }
    }
    assignToFlows(added);
    Flow flow = scheduler.next();
    QueuedWork taken = lifo ? flow.takeNewest() : flow.takeOldest();
    taken.taken = true;
    unlinkTaken();
    return (E) taken;
  }

  /**
   * Charges the run time of the most recently dequeued request to its caller's share of the
   * server's time.
   */
  public void recordRunTime(long nanos) {
    scheduler.recordRunTime(nanos);
  }

  /**
   * Returns the arrival time of the oldest queued request, as of the last time a request was taken.
   *
   * @param nowNanos the value to return if the queue is empty
   */
  public long oldestArrivedNanos(long nowNanos) {
    return oldest == null ? nowNanos : oldest.arrivedNanos();
  }

  private void assignToFlows(@Nullable QueuedWork newestFirst) {
    QueuedWork next = null;
    for (QueuedWork entry = newestFirst; entry != null; ) {
      QueuedWork older = entry.next;
      entry.next = next;
      next = entry;
      entry = older;
    }
    while (next != null) {
      QueuedWork entry = next;
      next = entry.next;
      scheduler.add(entry, oldest != null && entry.isBystanderOf(oldest));
      if (newest == null) {
        oldest = entry;
      } else {
        newest.nextArrival = entry;
      }
      newest = entry;
    }
  }

  private void unlinkTaken() {
    QueuedWork first = oldest;
    while (first != null && (first.taken || first.ended())) {
      QueuedWork after = first.nextArrival;
      // The reference is cleared to help the GC. Otherwise, a dead entry in the old generation
      // would keep all later entries alive during young-generation collections.
      first.nextArrival = null;
      first = after;
    }
    oldest = first;
    if (first == null) {
      newest = null;
    }
  }
}
