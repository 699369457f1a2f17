package io.actormesh.throttle.adaptive;

import java.util.concurrent.TimeUnit;

/**
 * Detects that a slower dependency has been mistaken for a downstream queue. If requests queue,
 * less concurrency lowers the latency. If they have only become slower, it lowers the throughput
 * instead, and the limit falls so far that a {@link LimitProbe} has too few samples to raise it.
 *
 * <ul>
 *   <li>Inputs: the {@link Window}s of completed requests while a downstream queue is detected. The
 *       window with the highest throughput is the reference.
 *   <li>A queue is confirmed when the processing time falls below half of the reference. Later
 *       windows are then ignored until {@link #reset}.
 *   <li>A slowdown is detected when both the throughput and the concurrency have been below half of
 *       the reference for 1 second. Windows with dropped requests do not count. If most requests so
 *       far were dropped, the backlog missed its deadlines, which confirms a queue.
 * </ul>
 *
 * <p>The constants were tuned with {@code SurgeSimulationTest}.
 */
final class SlowdownDetector {

  private static final long CONFIRMATION_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The fraction of its reference value below which a measurement counts as having fallen. */
  private static final double FALLEN_FRACTION = 0.5;

  /**
   * The factor by which the restored limit exceeds the concurrency that the reference throughput
   * needs. The throughput lags behind the arrival rate while the latency is rising.
   */
  private static final double HEADROOM_FACTOR = 2;

  private double referenceThroughput;
  private double referenceProcessingNanos;
  private long throttledNanos;
  private long dropped;
  private long completed;
  private boolean queueConfirmed;

  /** Returns the restored limit if the window confirms a slowdown, and 0 otherwise. */
  double next(Window window) {
    double throughput = window.throughput();
    double processingNanos = window.meanProcessingNanos();
    dropped += window.dropped();
    completed += window.count();
    if (queueConfirmed || throughput == 0) {
      return 0;
    }
    if (processingNanos < FALLEN_FRACTION * referenceProcessingNanos) {
      queueConfirmed = true;
      return 0;
    }
    if (throughput > referenceThroughput) {
      referenceThroughput = throughput;
      referenceProcessingNanos = processingNanos;
    }
    if (!isThrottled(throughput, processingNanos)) {
      throttledNanos = 0;
    } else if (window.dropped() == 0) {
      throttledNanos += window.lengthNanos();
    }
    if (throttledNanos < CONFIRMATION_NANOS) {
      return 0;
    }
    if (dropped * 2 > completed) {
      queueConfirmed = true;
      return 0;
    }
    double limit = HEADROOM_FACTOR * referenceThroughput * processingNanos;
    reset();
    return limit;
  }

  /** Discards the reference and the result of the previous evaluation. */
  void reset() {
    referenceThroughput = 0;
    referenceProcessingNanos = 0;
    throttledNanos = 0;
    dropped = 0;
    completed = 0;
    queueConfirmed = false;
  }

  private boolean isThrottled(double throughput, double processingNanos) {
    // By Little's law, the concurrency is the product of the throughput and the processing time.
    double referenceConcurrency = referenceThroughput * referenceProcessingNanos;
    return throughput < FALLEN_FRACTION * referenceThroughput
        && throughput * processingNanos < FALLEN_FRACTION * referenceConcurrency;
  }
}
