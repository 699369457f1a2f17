package io.actormesh.throttle.adaptive;

import io.actormesh.throttle.Limiter.Outcome;

/**
 * The aggregated samples of one time window: completed requests, latencies and concurrency. Not
 * thread-safe.
 */
public final class Window {

  private long startNanos;
  private long endNanos;
  private int succeeded;
  private int dropped;
  private long latencySumNanos;
  private long leastTookNanos;
  private long queueDelaySumNanos;
  private long leastWaitedNanos;
  private long minProcessingNanos;
  private long inFlightSum;
  private int mostInFlight;
  private double maxTimeoutNanos;
  private boolean full;
  private boolean early;
  private boolean late;

  void restart(long nowNanos) {
    startNanos = nowNanos;
    endNanos = nowNanos;
    succeeded = 0;
    dropped = 0;
    latencySumNanos = 0;
    leastTookNanos = Long.MAX_VALUE;
    queueDelaySumNanos = 0;
    leastWaitedNanos = Long.MAX_VALUE;
    minProcessingNanos = Long.MAX_VALUE;
    inFlightSum = 0;
    mostInFlight = 0;
    maxTimeoutNanos = 0;
    full = false;
    early = false;
    late = false;
  }

  /** Records that a request was rejected for lack of capacity. */
  void markSaturated() {
    full = true;
  }

  /** Records that a request completed with more than half of its timeout remaining. */
  void markEarlyCompletion() {
    early = true;
  }

  /** Records that a request completed after its deadline. */
  void markDeadlineMissed() {
    late = true;
  }

  /** Extends the window to the given time without adding a sample. */
  void extendTo(long nowNanos) {
    endNanos = nowNanos;
  }

  /**
   * Adds the sample of a completed request.
   *
   * @param queueDelay the age of the oldest queued request when this request was dequeued, which
   *     may exceed this request's latency if it overtook other requests
   */
  void add(Outcome outcome, long queueDelay, long latency, int sampledInFlight, long nowNanos) {
    endNanos = Math.max(endNanos, nowNanos);
    mostInFlight = Math.max(mostInFlight, sampledInFlight);
    inFlightSum += sampledInFlight;
    if (outcome == Outcome.DROPPED) {
      dropped++;
      return;
    }
    succeeded++;
    latencySumNanos += latency;
    leastTookNanos = Math.min(leastTookNanos, latency);
    queueDelaySumNanos += Math.min(queueDelay, latency);
    leastWaitedNanos = Math.min(leastWaitedNanos, queueDelay);
    minProcessingNanos = Math.min(minProcessingNanos, latency - Math.min(queueDelay, latency));
  }

  /** Adds a downstream queueing delay to every successful sample. */
  void addDownstreamDelay(long nanos) {
    queueDelaySumNanos += nanos * succeeded;
    leastWaitedNanos += succeeded == 0 ? 0 : nanos;
  }

  /** Returns the number of completed requests, including dropped requests. */
  public int count() {
    return succeeded + dropped;
  }

  /** Returns the number of requests that were dropped downstream. */
  public int dropped() {
    return dropped;
  }

  /** Returns whether any request was dropped or missed its deadline. */
  boolean hasDropsOrTimeouts() {
    return dropped > 0 || late;
  }

  /** Returns the duration of the window. */
  public long lengthNanos() {
    return endNanos - startNanos;
  }

  /** Returns the number of successful requests per nanosecond. */
  public double throughput() {
    return lengthNanos() == 0 ? 0 : (double) succeeded / lengthNanos();
  }

  /** Returns the mean latency from admission to completion, or 0 if no request succeeded. */
  public double meanTookNanos() {
    return succeeded == 0 ? 0 : (double) latencySumNanos / succeeded;
  }

  /** Returns the minimum latency, or 0 if no request succeeded. */
  public long leastTookNanos() {
    return succeeded == 0 ? 0 : leastTookNanos;
  }

  /** Returns the mean queueing delay, or 0 if no request succeeded. */
  public double meanWaitedNanos() {
    return succeeded == 0 ? 0 : (double) queueDelaySumNanos / succeeded;
  }

  /** Returns the minimum queueing delay, or 0 if no request succeeded. */
  public long leastWaitedNanos() {
    return succeeded == 0 ? 0 : leastWaitedNanos;
  }

  /**
   * Returns the mean processing time, which excludes the queueing delay, or 0 if no request
   * succeeded.
   */
  double meanProcessingNanos() {
    return meanTookNanos() - meanWaitedNanos();
  }

  /**
   * Returns the minimum processing time, which excludes the queueing delay, or 0 if no request
   * succeeded.
   */
  long minProcessingNanos() {
    return succeeded == 0 ? 0 : minProcessingNanos;
  }

  /** Returns the mean number of requests in flight, sampled at each completion. */
  public double meanInFlight() {
    return count() == 0 ? 0 : (double) inFlightSum / count();
  }

  /** Returns whether any request was rejected for lack of capacity. */
  boolean wasSaturated() {
    return full;
  }

  /** Returns whether any request completed with more than half of its timeout remaining. */
  boolean hadEarlyCompletion() {
    return early;
  }

  /** Returns the maximum number of requests in flight. */
  public int mostInFlight() {
    return mostInFlight;
  }

  void recordTimeout(double nanos) {
    maxTimeoutNanos = Math.max(maxTimeoutNanos, nanos);
  }

  /** Returns the longest time from the admission of a request to its deadline. */
  double maxTimeoutNanos() {
    return maxTimeoutNanos;
  }
}
