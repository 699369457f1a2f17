package io.actormesh.runtime.ingress.connection;

import io.actormesh.throttle.Gcra;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Limits the rate of new connections from one client, and queues the connections that exceed the
 * rate. Thread-safe.
 *
 * <p>A connection counts as <em>new</em> while it has no request in flight and has received at most
 * one request. Otherwise it is <em>established</em>. The limiter admits {@code maxNew} connections
 * per second, in bursts of up to {@code maxNew / 10}. While at least {@code maxNew} connections
 * count as new, it admits only {@code maxNew / 10} per second. A connection that has served a
 * request and closed does not count against the rate.
 *
 * <p>The ingress queues 1,000 or {@code 2 * maxNew} connections, whichever is larger, but at most a
 * quarter of {@code max-connections}. The newest connection is admitted first, and those that have
 * sent data are preferred. An overflow closes the oldest connections, and limits the queue to
 * {@code maxNew} until it is empty.
 *
 * @param <T> the type of the connections
 */
final class NewConnectionLimiter<T> {

  private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * The burst tolerance. A burst may contain as many connections as the normal rate admits in this
   * time.
   */
  private static final long BURST_NANOS = SECOND_NANOS / 10;

  /** The factor by which the admission rate drops while too many connections count as new. */
  private static final int SLOWDOWN_FACTOR = 10;

  /**
   * The maximum number of waiting connections that {@link #admitNext} scans for a connection that
   * has received data.
   */
  private static final int MAX_SCANNED = 256;

  private final Deque<T> waiting = new ArrayDeque<>(0);
  private final int maxNew;
  private final int maxWaiting;
  private final long intervalNanos;

  /** Whether the queue has overflowed and has not drained since. */
  private boolean overflowed;

  /**
   * The theoretical arrival time of the generic cell rate algorithm (GCRA) that enforces the normal
   * admission rate.
   */
  private long arrivalNanos;

  /**
   * The time at which the count of new connections decays to zero if no further connection is
   * admitted.
   */
  private long decayedNanos;

  /**
   * The time of the next admission at the reduced rate, which applies while too many connections
   * count as new.
   */
  private long nextThrottledNanos;

  /**
   * Creates a limiter.
   *
   * @param maxNew the number of admissions per second, and also the number of new connections at
   *     which that rate is reduced
   * @param maxWaiting the maximum number of waiting connections
   */
  NewConnectionLimiter(int maxNew, int maxWaiting, long nowNanos) {
    this.maxNew = maxNew;
    this.maxWaiting = maxWaiting;
    this.intervalNanos = SECOND_NANOS / maxNew;
    this.arrivalNanos = nowNanos;
    this.decayedNanos = nowNanos;
    this.nextThrottledNanos = nowNanos;
  }

  /** Admits a connection and returns true, or queues it and returns false. */
  synchronized boolean admitOrEnqueue(T connection, long nowNanos) {
    if (waiting.isEmpty() && waitNanos(nowNanos) == 0) {
      recordAdmission(nowNanos);
      return true;
    }
    waiting.add(connection);
    return false;
  }

  /**
   * Refunds the rate limit token of a connection that served a request and was then closed. This
   * avoids throttling clients that open a connection for each request, as some proxies do.
   */
  synchronized void refund() {
    arrivalNanos -= intervalNanos;
  }

  /** Records that an admitted connection has stopped counting as new, at least temporarily. */
  synchronized void onEstablished() {
    decayedNanos -= SLOWDOWN_FACTOR * intervalNanos;
  }

  /**
   * Records that a connection is idle after its first response and therefore counts as new again.
   * The count of new connections may exceed the limit as a result.
   */
  synchronized void onNewAgain(long nowNanos) {
    countAsNew(nowNanos);
  }

  /**
   * Admits and returns a waiting connection, or returns null if the queue is empty or the rate
   * limit is reached. Picks the newest connection that has received data, or else the newest
   * connection. The queue is LIFO because the clients of the oldest connections are the most likely
   * to have given up.
   *
   * @param hasData tests whether a connection has received data; applied only to the newest
   *     connections
   */
  synchronized @Nullable T admitNext(long nowNanos, Predicate<? super T> hasData) {
    if (waiting.isEmpty() || waitNanos(nowNanos) > 0) {
      return null;
    }
    recordAdmission(nowNanos);
    Iterator<T> newestFirst = waiting.descendingIterator();
    for (int i = 0; i < MAX_SCANNED && newestFirst.hasNext(); i++) {
      T candidate = newestFirst.next();
      if (hasData.test(candidate)) {
        newestFirst.remove();
        return candidate;
      }
    }
    return waiting.removeLast();
  }

  /**
   * Removes and returns the oldest waiting connection if it matches the predicate, or returns null.
   * The removal does not count against the rate limit.
   */
  synchronized @Nullable T pollOldestIf(Predicate<? super T> predicate) {
    T oldest = waiting.peekFirst();
    return oldest != null && predicate.test(oldest) ? waiting.removeFirst() : null;
  }

  /**
   * Removes and returns the oldest waiting connection if the queue is too long, or returns null.
   * After an overflow, the queue is capped at {@code maxNew} connections until it has drained, so
   * that a client that keeps flooding the server cannot cycle many connections through the queue.
   * Such turnover slows down other clients more than connections that stay open do.
   */
  synchronized @Nullable T pollExcess() {
    int size = waiting.size();
    overflowed = size > maxWaiting || (overflowed && size > 1);
    int limit = overflowed ? Math.min(maxNew, maxWaiting) : maxWaiting;
    return size > limit ? waiting.removeFirst() : null;
  }

  synchronized boolean hasWaiting() {
    return !waiting.isEmpty();
  }

  /**
   * Returns whether the waiting connections face a long delay, because the queue is long or the
   * reduced rate applies.
   */
  synchronized boolean isThrottling(long nowNanos) {
    return waiting.size() >= Math.min(maxNew, maxWaiting)
        || (hasWaiting() && nanosUntilBelowLimit(nowNanos) > 0);
  }

  synchronized boolean isIdle(long nowNanos) {
    return waiting.isEmpty() && decayedNanos - nowNanos <= 0;
  }

  /**
   * Returns the time until the next connection can be admitted, or 0 if it can be admitted now.
   * Assumes that no connection becomes established in the meantime.
   */
  synchronized long waitNanos(long nowNanos) {
    long rateDelay = Gcra.waitNanos(Gcra.debt(arrivalNanos, nowNanos), intervalNanos, BURST_NANOS);
    return Math.max(
        0,
        Math.max(
            rateDelay, Math.min(nanosUntilBelowLimit(nowNanos), nextThrottledNanos - nowNanos)));
  }

  /**
   * Returns the time until the count of new connections falls below the limit, or at most 0 if it
   * is below the limit already. Assumes that no connection becomes established in the meantime.
   */
  private long nanosUntilBelowLimit(long nowNanos) {
    long debt = Gcra.debt(decayedNanos, nowNanos);
    return Gcra.waitNanos(debt, SLOWDOWN_FACTOR * intervalNanos, SLOWDOWN_FACTOR * SECOND_NANOS);
  }

  private void recordAdmission(long nowNanos) {
    arrivalNanos = nowNanos + Gcra.debt(arrivalNanos, nowNanos) + intervalNanos;
    // At the reduced rate, schedule the next admission relative to when this one was due, so that a
    // late timer does not delay all subsequent admissions.
    long due =
        nanosUntilBelowLimit(nowNanos) > 0
            ? Math.max(nextThrottledNanos, nowNanos - BURST_NANOS)
            : nowNanos;
    nextThrottledNanos = due + SLOWDOWN_FACTOR * intervalNanos;
    countAsNew(nowNanos);
  }

  private void countAsNew(long nowNanos) {
    decayedNanos = nowNanos + Gcra.debt(decayedNanos, nowNanos) + SLOWDOWN_FACTOR * intervalNanos;
  }
}
