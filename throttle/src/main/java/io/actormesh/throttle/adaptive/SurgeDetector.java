package io.actormesh.throttle.adaptive;

import io.actormesh.throttle.adaptive.BacklogTrend.Period;
import java.util.concurrent.TimeUnit;

/**
 * Detects that a rise in the arrival rate has overloaded a downstream resource. Requests that queue
 * downstream have already started and cannot be shed later, so this class evaluates each completion
 * instead of waiting for complete {@link Window}s.
 *
 * <p>A backlog begins after the last request that completed in the usual processing time. Any such
 * request ends the backlog, so a mix of fast and slow requests never counts as one. A backlog is an
 * overload in two cases:
 *
 * <ul>
 *   <li>Saturation: the backlog and the minimum latency have grown steadily for 300 ms, the arrival
 *       rate is above its baseline, and the throughput has stopped rising. A batch job or a pause
 *       raises the concurrency only once. A slower dependency does not raise the arrival rate, and
 *       its throughput rises with the concurrency.
 *   <li>Congestion collapse: the backlog is 100 ms old, the arrival rate has doubled, the
 *       throughput has halved, and the baseline throughput could not drain the backlog within the
 *       timeout.
 * </ul>
 *
 * <p>The constants were tuned with {@code LimitComparison} and {@code SurgeSimulationTest}.
 */
final class SurgeDetector {

  private static final long SATURATION_NANOS = TimeUnit.MILLISECONDS.toNanos(300);
  private static final long COLLAPSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final double BASELINE_WINDOW_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The time for which traffic is observed before the baseline is trusted. */
  private static final long WARM_UP_NANOS = TimeUnit.SECONDS.toNanos(2);

  /**
   * The number of standard deviations by which a count must differ from its expected value. Counts
   * are modeled as Poisson variables, whose variance equals their mean.
   */
  private static final double MIN_DEVIATIONS = 3.5;

  /** The factor by which a rate or a latency must increase to count as rising. */
  private static final double RISE_FACTOR = 1.2;

  /**
   * The minimum number of requests that the baseline traffic would have completed during a backlog.
   * With fewer, the absence of fast completions may only mean that a rarely used service has
   * received a batch of slow requests.
   */
  private static final int MIN_BASELINE_REQUESTS = 20;

  private final BacklogTrend trend = new BacklogTrend();

  /** The 10-second moving average of the completions per nanosecond. */
  private double baselineThroughput;

  /** The maximum processing time of a request that did not queue. */
  private long usualNanos;

  private long observedNanos;

  /** Updates the baseline. Must be called for every window in which no limit is in effect. */
  void updateBaseline(Window window, double usualProcessingNanos) {
    observedNanos += window.lengthNanos();
    double weight = window.lengthNanos() / Math.min((double) observedNanos, BASELINE_WINDOW_NANOS);
    baselineThroughput += (window.throughput() - baselineThroughput) * Math.min(1, weight);
    usualNanos = (long) usualProcessingNanos;
  }

  /**
   * Discards the current backlog. Must be called for every window in which a limit is in effect.
   */
  void reset(Window window) {
    trend.restart(window.lastInFlight(), window.endNanos());
  }

  /** Adds the most recent sample of the window and returns whether it confirms an overload. */
  boolean detectOverload(Window window) {
    long processingNanos = window.lastProcessingNanos();
    if (processingNanos <= usualNanos || observedNanos < WARM_UP_NANOS) {
      reset(window);
      return false;
    }
    boolean sliceEnded = trend.add(processingNanos, window.lastInFlight(), window.endNanos());
    long age = trend.ageNanos(window.endNanos());
    return (sliceEnded && age >= SATURATION_NANOS && isGrowingSteadily() && isSaturated())
        || (age >= COLLAPSE_NANOS && hasCollapsed(window, age));
  }

  /** Returns the estimated capacity, in requests per nanosecond, once an overload is detected. */
  double capacity() {
    return Math.max(baselineThroughput, trend.all().throughput());
  }

  private boolean isGrowingSteadily() {
    Period all = trend.all();
    if (trend.lastSlice().growthRate() < all.growthRate() / 2
        || !isSignificant(all.growth(), (double) all.arrivals())) {
      return false;
    }
    for (int i = 0; i < 3; i++) {
      if (trend.third(i).growthRate() < all.growthRate() / 3) {
        return false;
      }
    }
    return true;
  }

  private boolean isSaturated() {
    Period all = trend.all();
    double expected = baselineThroughput * all.nanos();
    Period first = trend.third(0);
    Period middle = trend.third(1);
    Period last = trend.third(2);
    return expected >= MIN_BASELINE_REQUESTS
        && hasMoreArrivals(last, RISE_FACTOR)
        && isSignificant(all.arrivals() - expected, expected)
        && last.throughput() < RISE_FACTOR * first.throughput()
        && isSlower(middle, first)
        && isSlower(last, middle);
  }

  private static boolean isSlower(Period later, Period earlier) {
    return later.minProcessingNanos() > RISE_FACTOR * earlier.minProcessingNanos();
  }

  private boolean hasCollapsed(Window window, long ageNanos) {
    if (trend.slices() < 2
        || baselineThroughput * ageNanos < MIN_BASELINE_REQUESTS
        || window.lastInFlight() <= baselineThroughput * window.lastTimeoutNanos()) {
      return false;
    }
    Period all = trend.all();
    Period last = trend.lastSlice();
    // A last slice that is long or grew more slowly may contain the end of a burst.
    return last.nanos() < COLLAPSE_NANOS / 2
        && last.growthRate() > 0.75 * all.growthRate()
        && hasMoreArrivals(all, 2)
        && hasMoreArrivals(last, 2)
        && all.throughput() < baselineThroughput / 2
        && last.minProcessingNanos() > ageNanos / 4.0;
  }

  /** Returns whether the arrival rate exceeded the given multiple of the baseline. */
  private boolean hasMoreArrivals(Period period, double factor) {
    return period.arrivals() > factor * baselineThroughput * period.nanos();
  }

  private static boolean isSignificant(double difference, double variance) {
    return difference > MIN_DEVIATIONS * Math.sqrt(variance);
  }
}
