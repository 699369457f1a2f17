package io.actormesh.throttle.adaptive;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Raises a concurrency limit temporarily to test whether the limit restricts throughput. The test
 * never lowers the limit below its original value, so it does not reduce throughput.
 *
 * <ul>
 *   <li>Inputs: the {@link Window}s of completed requests while a limit is in effect.
 *   <li>Formula: the probe limit is {@code 1.5 * limit + 1}. It is kept if the throughput increases
 *       by more than 10% and by more than 4 standard deviations.
 *   <li>States: the probe first waits for 4 throughput measurements, each covering at least 1
 *       second and 50 requests. It then raises the limit, waits until the requests admitted under
 *       the previous limit have completed, and measures the throughput again.
 *   <li>Backoff: a probe that fails only adds latency, so the wait doubles after each failure, up
 *       to 32 measurements. It returns to 4 if the throughput falls by 20%, or if a probe's gain
 *       exceeds 10% but is not significant. After a success, the next probe follows after one
 *       measurement.
 * </ul>
 *
 * <p>The constants were tuned with {@code DownstreamQueueSimulationTest}.
 */
final class LimitProbe {

  private static final double PROBE_FACTOR = 1.5;
  private static final long MIN_MEASUREMENT_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The minimum number of completed requests in a measurement. */
  private static final int MIN_SAMPLES = 50;

  // The wait between two probes, in throughput measurements.
  private static final int INITIAL_WAIT = 4;
  private static final int MAX_WAIT = 32;

  /** The fraction of the throughput before the last probe below which the backoff is reset. */
  private static final double SLOWDOWN_FRACTION = 0.8;

  /** The factor by which the throughput must increase for the raised limit to be kept. */
  private static final double MIN_GAIN = 1.1;

  /**
   * The number of standard deviations by which the throughput must increase to be statistically
   * significant.
   */
  private static final double MIN_DEVIATIONS = 4;

  private final Consumer<Window> onSuccess;

  /** The limit before the current probe, or 0 if no probe is running. */
  private double originalLimit;

  private double settlingNanos;
  private int measurementsSinceProbe;
  private int wait = INITIAL_WAIT;

  // These fields hold the duration and request count of two throughput measurements: the current
  // measurement and the last one before the limit was raised.
  private double elapsedNanos;
  private double completions;
  private double baselineNanos;
  private double baselineCompletions;

  /**
   * Creates an idle probe.
   *
   * @param onSuccess receives the last window of each probe that increased the throughput
   */
  LimitProbe(Consumer<Window> onSuccess) {
    this.onSuccess = onSuccess;
  }

  /** Returns whether a probe is running. */
  boolean isRunning() {
    return originalLimit > 0;
  }

  /**
   * Returns the next limit if a probe is running or has just finished, and 0 otherwise. Must be
   * called for every window in which a limit is in effect.
   */
  double next(double limit, Window window) {
    if (settlingNanos > 0) {
      // The requests in this window started under the previous limit, so they are not measured.
      settlingNanos -= window.lengthNanos();
      return limit;
    }
    elapsedNanos += window.lengthNanos();
    completions += window.count();
    if (completions < MIN_SAMPLES || elapsedNanos < MIN_MEASUREMENT_NANOS) {
      return isRunning() ? limit : 0;
    }
    double next =
        isRunning() ? finishProbe(limit, window) : isProbeDue() ? startProbe(limit, window) : 0;
    elapsedNanos = 0;
    completions = 0;
    return next;
  }

  /** Discards the measurements, the backoff and any running probe. */
  void reset() {
    originalLimit = 0;
    settlingNanos = 0;
    measurementsSinceProbe = 0;
    wait = INITIAL_WAIT;
    elapsedNanos = 0;
    completions = 0;
  }

  private boolean isProbeDue() {
    if (wait > INITIAL_WAIT
        && completions / elapsedNanos < SLOWDOWN_FRACTION * baselineCompletions / baselineNanos) {
      wait = INITIAL_WAIT;
      // One more measurement is taken, because this one may include the time before the slowdown.
      measurementsSinceProbe = INITIAL_WAIT - 2;
    }
    return ++measurementsSinceProbe >= wait;
  }

  private double startProbe(double limit, Window window) {
    originalLimit = limit;
    baselineNanos = elapsedNanos;
    baselineCompletions = completions;
    settlingNanos = window.meanTookNanos() * PROBE_FACTOR;
    return limit * PROBE_FACTOR + 1;
  }

  private double finishProbe(double limit, Window window) {
    double original = originalLimit;
    originalLimit = 0;
    measurementsSinceProbe = 0;
    settlingNanos = window.meanTookNanos();
    if (!throughputIncreased()) {
      wait = hasGain() ? INITIAL_WAIT : Math.min(MAX_WAIT, Math.max(INITIAL_WAIT, 2 * wait));
      return original;
    }
    wait = 1;
    onSuccess.accept(window);
    return limit;
  }

  /**
   * Returns whether the throughput increased significantly. The completion counts are modeled as
   * Poisson variables, whose variance equals their mean.
   */
  private boolean throughputIncreased() {
    double baseline = baselineCompletions / baselineNanos;
    double current = completions / elapsedNanos;
    double deviation =
        Math.sqrt(
            baselineCompletions / (baselineNanos * baselineNanos)
                + completions / (elapsedNanos * elapsedNanos));
    return hasGain() && current - baseline > MIN_DEVIATIONS * deviation;
  }

  /** Returns whether the throughput increased by more than 10%, possibly by chance. */
  private boolean hasGain() {
    return completions / elapsedNanos > MIN_GAIN * baselineCompletions / baselineNanos;
  }
}
