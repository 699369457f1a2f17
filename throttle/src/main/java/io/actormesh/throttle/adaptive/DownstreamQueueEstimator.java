package io.actormesh.throttle.adaptive;

import java.util.concurrent.TimeUnit;

/**
 * Estimates the time that requests spend in queues that the server cannot measure, such as the wait
 * for a database connection.
 *
 * <ul>
 *   <li>Inputs: the processing times in {@link Window}s of completed requests.
 *   <li>Formula: {@code queueTime = meanProcessingTime - 1.25 * baseline}. The baseline is a
 *       10-second moving average. It is frozen during overload so that it does not drift upward.
 *   <li>States: a queue is suspected while the mean exceeds twice the baseline, the minimum exceeds
 *       1.5 times its own baseline, and the extra time implies more than 5 queued requests. It is
 *       confirmed when this has lasted 500 ms and the concurrency has grown by 50%. The delay
 *       prevents a brief shift from fast to slow operations from being mistaken for a queue. A
 *       {@link SurgeDetector} confirms a long queue earlier.
 * </ul>
 *
 * <p>The constants were tuned with {@code DownstreamQueueSimulationTest}. {@link SlowdownDetector}
 * and {@link LimitProbe} detect the case in which the server itself has become slower.
 */
final class DownstreamQueueEstimator {

  private static final double BASELINE_WINDOW_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long CONFIRMATION_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /**
   * The multiple of the baseline above which the mean processing time indicates a queue rather than
   * normal variation.
   */
  private static final double MEAN_SLOWDOWN_FACTOR = 2;

  private static final double MIN_SLOWDOWN_FACTOR = 1.5;

  /** The factor by which the concurrency must have grown since the queue was first suspected. */
  private static final double GROWTH_FACTOR = 1.5;

  /**
   * The estimated number of queued requests up to which an increase in processing time is treated
   * as noise.
   */
  private static final int MIN_QUEUE_LENGTH = 5;

  /**
   * Processing time up to this multiple of the baseline is not counted as queue time. The margin
   * prevents the concurrency limit from falling so low that the server becomes idle.
   */
  private static final double TOLERANCE = 1.25;

  private final SurgeDetector surge = new SurgeDetector();
  private double baselineMeanNanos;
  private double baselineMinNanos;

  // These fields are valid only while a queue is suspected.
  private long suspectedNanos;
  private int initialInFlight;

  private boolean detected;

  /**
   * Updates the estimate and returns whether a downstream queue has been detected. Must be called
   * for every window.
   *
   * @param limited whether a concurrency limit is in effect, in which case the concurrency cannot
   *     grow and the baseline is not updated
   */
  boolean detectQueue(Window window, boolean limited) {
    if (!detected && window.count() > 0) {
      boolean surging = surge.next(window);
      detected = (confirmQueue(window, limited) && !window.hadEarlyCompletion()) || surging;
      if (detected) {
        surge.reset();
      }
      if (!detected && !limited) {
        updateBaseline(window);
      }
    }
    return detected;
  }

  private boolean confirmQueue(Window window, boolean limited) {
    if (!exceedsBaseline(window)) {
      suspectedNanos = 0;
      return false;
    }
    if (suspectedNanos == 0) {
      initialInFlight = window.mostInFlight();
    }
    suspectedNanos += window.lengthNanos();
    return suspectedNanos > CONFIRMATION_NANOS
        && (limited
            || window.wasSaturated()
            || window.mostInFlight() > initialInFlight * GROWTH_FACTOR);
  }

  /** Clears the detected queue after the overload has ended. */
  void reset() {
    detected = false;
  }

  private boolean exceedsBaseline(Window window) {
    return baselineMeanNanos > 0
        && window.meanProcessingNanos() > MEAN_SLOWDOWN_FACTOR * baselineMeanNanos
        && window.minProcessingNanos() > MIN_SLOWDOWN_FACTOR * baselineMinNanos
        && window.throughput() * (window.meanProcessingNanos() - baselineMeanNanos)
            > MIN_QUEUE_LENGTH;
  }

  private void updateBaseline(Window window) {
    double weight = Math.min(1, window.lengthNanos() / BASELINE_WINDOW_NANOS);
    baselineMeanNanos = geometricAverage(baselineMeanNanos, window.meanProcessingNanos(), weight);
    baselineMinNanos =
        geometricAverage(baselineMinNanos, (double) window.minProcessingNanos(), weight);
  }

  /**
   * Moves a geometric moving average toward a sample, so that a few very slow requests do not
   * dominate the average.
   */
  private static double geometricAverage(double from, double to, double weight) {
    double sample = Math.max(to, 1);
    return from == 0 ? sample : from * Math.pow(sample / from, weight);
  }

  /** Returns the estimated downstream queue time per request in the window. */
  long queueTimeNanos(Window window) {
    double extraNanos = window.meanProcessingNanos() - TOLERANCE * baselineMeanNanos;
    return baselineMeanNanos == 0 ? 0 : (long) Math.max(0, extraNanos);
  }

  /** Resets the baseline to the processing times of the given window. */
  void resetBaseline(Window window) {
    baselineMeanNanos = window.meanProcessingNanos();
    baselineMinNanos = (double) window.minProcessingNanos();
  }
}
