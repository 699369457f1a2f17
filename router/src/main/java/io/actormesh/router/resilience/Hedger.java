package io.actormesh.router.resilience;

import io.actormesh.router.Endpoint;
import org.jspecify.annotations.Nullable;

/**
 * The hedging decisions for one node's calls to one operation. A hedge is an additional attempt
 * that is sent to another endpoint while the first attempt is still in flight. Thread-safe and
 * lock-free.
 *
 * <ul>
 *   <li>Delay: a percentile of the recent latencies, and at least 1 ms.
 *   <li>Overload: no hedge is sent within 1 second of an overload signal, or while the candidate
 *       endpoint, or the average of about 16 recent candidates, has a utilization of 90% or more.
 *   <li>Budget: a hedge is charged to the {@link RetryBudget}.
 * </ul>
 *
 * <p>See Jeffrey Dean and Luiz Andr&eacute; Barroso, "The Tail at Scale", 2013.
 */
public final class Hedger {

  /** The hedge delay while too few latencies have been recorded. */
  public static final long NO_DELAY = LatencyPercentile.UNKNOWN;

  /** The minimum delay. Shorter latencies are dominated by thread scheduling. */
  private static final long MIN_DELAY_NANOS = 1_000_000;

  private static final long OVERLOAD_PAUSE_NANOS = 1_000_000_000;
  private static final double MAX_UTILIZATION = 0.9;
  private static final double UTILIZATION_WEIGHT = 1 / 16.0;

  private final LatencyPercentile latency = new LatencyPercentile();
  private final RetryBudget budget;
  private volatile long pausedUntilNanos;

  /** The moving average of the candidates' utilization. A concurrent update may be lost. */
  private volatile double averageUtilization;

  /** The decision for a call whose hedge delay has elapsed. */
  public enum Verdict {
    /** The hedge must be sent. It has been charged to the retry budget. */
    SEND,
    /** The time until the deadline is shorter than the hedge delay. */
    DEADLINE,
    /** The service or the candidate endpoint is overloaded. */
    OVERLOAD,
    /** No other endpoint accepts the call. */
    NO_ENDPOINT,
    /** The part of the retry budget that hedges may use is exhausted. */
    BUDGET
  }

  /** Creates a hedger that charges its hedges to the service's retry budget. */
  public Hedger(RetryBudget budget, long nowNanos) {
    this.budget = budget;
    this.pausedUntilNanos = nowNanos;
  }

  /** Returns the number of latencies that must be recorded before calls are hedged. */
  public static int minSamples(double percentile) {
    return LatencyPercentile.minSamples(percentile);
  }

  /**
   * Records the time from a call's first attempt to its first reply or its timeout. If a hedge won,
   * this time understates the first attempt's latency. It still exceeds the delay, so the share of
   * samples above the delay is correct, and hedging does not lower its own delay.
   *
   * @param percentile the configured percentile, above 0 and below 100
   */
  public void recordLatency(long latencyNanos, double percentile) {
    latency.record(latencyNanos, percentile);
  }

  /** Records that an endpoint rejected a call as overloaded or asked its callers to shed load. */
  public void recordOverload(long nowNanos) {
    pausedUntilNanos = nowNanos + OVERLOAD_PAUSE_NANOS;
  }

  /** Returns whether hedging is paused because of a recent overload signal. */
  public boolean isPaused(long nowNanos) {
    return nowNanos - pausedUntilNanos < 0;
  }

  /** Returns the time to wait for a reply before a hedge is sent, or {@link #NO_DELAY}. */
  public long delayNanos(double percentile) {
    return withMinimum(latency.nanos(percentile));
  }

  /** Returns the most recently computed delay, or {@link #NO_DELAY}. */
  public long latestDelayNanos() {
    return withMinimum(latency.latestNanos());
  }

  private static long withMinimum(long nanos) {
    return nanos == NO_DELAY ? NO_DELAY : Math.max(MIN_DELAY_NANOS, nanos);
  }

  /**
   * Returns the time until the next decision for a call that still has no reply. The time doubles
   * after each skipped hedge, so that slow calls cause little work while the service is overloaded.
   *
   * @param skips the number of hedges that were skipped for the call
   */
  public static long nextDelayNanos(long delayNanos, int skips) {
    return delayNanos << Math.min(skips, 16);
  }

  /**
   * Decides whether to send a hedge, and charges the retry budget if so.
   *
   * @param candidate the endpoint that would receive the hedge, or null if there is none
   * @param remainingNanos the time until the call's deadline
   */
  public Verdict decide(
      @Nullable Endpoint candidate, long remainingNanos, BudgetSettings settings, long nowNanos) {
    // A hedge with less time would often time out and count as a failure of a healthy endpoint.
    if (remainingNanos < latestDelayNanos()) {
      return Verdict.DEADLINE;
    }
    if (isPaused(nowNanos)) {
      return Verdict.OVERLOAD;
    }
    if (candidate == null) {
      return Verdict.NO_ENDPOINT;
    }
    if (isSaturated(candidate, nowNanos)) {
      return Verdict.OVERLOAD;
    }
    return budget.tryWithdrawHedge(settings, nowNanos) ? Verdict.SEND : Verdict.BUDGET;
  }

  private boolean isSaturated(Endpoint candidate, long nowNanos) {
    // Some endpoints of a saturated service are briefly idle, so the average is checked as well.
    double utilization = candidate.load().busy(nowNanos);
    double previous = averageUtilization;
    double average = previous + UTILIZATION_WEIGHT * (utilization - previous);
    averageUtilization = average;
    return Math.max(utilization, average) >= MAX_UTILIZATION;
  }
}
