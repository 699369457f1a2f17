package io.actormesh.throttle;

/**
 * A limiter that admits or rejects requests immediately. Each request admitted by {@link
 * #tryAcquire} must be followed by exactly one call to {@link #release}. Implementations are
 * thread-safe, and their methods do not block, and allocate only to grow a table.
 *
 * <p>The caller passes the current time, in nanoseconds of a monotonic clock, so that a limiter can
 * be tested in virtual time. After a rejection for {@link Decision.Reason#RATE}, a waiting stream
 * stage passes the time at which it should have been woken, which is at most 1 second in the past.
 *
 * <p>The stream stages accept other implementations than those of this package, with these
 * differences:
 *
 * <ul>
 *   <li>A release by a stage wakes the next stream immediately. A release by other code is noticed
 *       after the retry-after hint, or within 100 ms.
 *   <li>Streams take turns only if they have the same caller.
 *   <li>After a rejection for the rate, a stage follows the hints. To reach more than 100 elements
 *       per second exactly, allow a burst of at least two elements and at least 0.1 ms of the rate.
 * </ul>
 */
public interface Limiter {

  /**
   * Tries to admit a request. Returns {@link Decision#ADMITTED}, or a rejection that identifies the
   * exceeded limit.
   */
  Decision tryAcquire(Work work, long nowNanos);

  /**
   * Records that a request is being executed although {@link #tryAcquire} rejected it, as happens
   * in {@linkplain Shadow shadow mode}. The request must be released like an admitted request.
   */
  void admitAnyway(Work work, long nowNanos);

  /**
   * Releases the capacity held by an admitted request.
   *
   * @param outcome the outcome of the request
   * @param startedNanos the time at which the request was admitted
   */
  void release(Work work, Outcome outcome, long startedNanos, long nowNanos);

  /** Returns the name of the limit, as used in configuration, rejections and metrics. */
  String name();

  /** Returns the current value of the limit. The unit depends on the limiter. */
  long limit();

  /**
   * Returns the number of requests that have been admitted but not released, or 0 if the limiter
   * does not track concurrency.
   */
  int inFlight();

  /** The outcome of an admitted request, as reported to the limiter. */
  enum Outcome {
    /** The request was processed, and its latency is a valid load signal. */
    SUCCESS,
    /** The request completed, but its latency is not a valid load signal. */
    IGNORED,
    /** The request was dropped downstream, which indicates overload. */
    DROPPED,
    /**
     * The request never started, for example because another limiter rejected it. The acquisition
     * is rolled back.
     */
    UNUSED
  }
}
