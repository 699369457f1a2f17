package io.actormesh.throttle.adaptive;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Detects a downstream queue from its growth, before its requests approach their deadlines. In a
 * queue, more concurrency raises the processing time of every request but not the throughput. If
 * requests merely wait for long, the throughput rises or the processing time stays the same.
 *
 * <ul>
 *   <li>Inputs: the {@link Window}s of completed requests, merged into stages. A stage ends when
 *       the concurrency has grown by 20%.
 *   <li>Formula: a queue is growing if, while the concurrency grew by 70%, the minimum processing
 *       time rose in every stage, the minimum and the mean rose by 40%, and the throughput rose by
 *       less than 20%.
 *   <li>A growing queue is a surge rather than a burst if it has more than 1,024 requests. After
 *       500 ms, it is one if it has more than 512, or if a new request would miss its deadline.
 * </ul>
 *
 * <p>The constants were tuned with {@code SurgeSimulationTest}.
 */
final class SurgeDetector {
  private static final double GROWTH_FACTOR = 1.2;
  private static final double REFERENCE_RATIO = 1.7;
  private static final double MIN_SLOWDOWN = 1.4;
  private static final int MIN_IN_FLIGHT = 32;
  private static final int LONG_QUEUE = 512;
  private static final long BURST_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final class Stage {
    int inFlight;
    double completions;
    double nanos;
    double processingSumNanos;
    double minProcessingNanos = Double.MAX_VALUE;

    void add(Window window) {
      double succeeded = window.count() - window.dropped();
      inFlight = window.mostInFlight();
      completions += succeeded;
      nanos += window.lengthNanos();
      processingSumNanos += succeeded * window.meanProcessingNanos();
      minProcessingNanos = Math.min(minProcessingNanos, (double) window.minProcessingNanos());
    }

    double throughput() {
      return completions / nanos;
    }

    boolean queuesMoreThan(Stage earlier) {
      return minProcessingNanos > MIN_SLOWDOWN * earlier.minProcessingNanos
          && processingSumNanos / completions
              > MIN_SLOWDOWN * earlier.processingSumNanos / earlier.completions
          && throughput() < GROWTH_FACTOR * earlier.throughput();
    }
  }

  /** The completed stages, newest first. */
  private final Deque<Stage> stages = new ArrayDeque<>();

  private @Nullable Stage current;
  private long growingNanos;

  /** Returns whether the window confirms a surge. */
  boolean next(Window window) {
    int inFlight = window.mostInFlight();
    Stage previous = stages.peekFirst();
    int previousInFlight = previous == null ? 0 : previous.inFlight;
    if (inFlight < MIN_IN_FLIGHT || inFlight * GROWTH_FACTOR < previousInFlight) {
      reset();
      return false;
    }
    if (window.throughput() == 0) {
      return false;
    }
    Stage stage = current == null ? new Stage() : current;
    stage.add(window);
    current = stage;
    growingNanos += window.lengthNanos();
    if (inFlight < previousInFlight * GROWTH_FACTOR) {
      return false;
    }
    boolean queueing = isQueueing(stage);
    stages.addFirst(stage);
    current = null;
    boolean missesDeadline = inFlight > stage.throughput() * window.maxTimeoutNanos();
    return queueing
        && (inFlight > 2 * LONG_QUEUE
            || (growingNanos > BURST_NANOS && (inFlight > LONG_QUEUE || missesDeadline)));
  }

  private boolean isQueueing(Stage stage) {
    Stage later = stage;
    for (Stage earlier : stages) {
      if (later.minProcessingNanos <= earlier.minProcessingNanos) {
        return false;
      }
      // The first stage may include requests from before a slowdown, so it cannot be the reference.
      if (earlier.equals(stages.peekLast())) {
        return false;
      }
      if (stage.inFlight >= REFERENCE_RATIO * earlier.inFlight) {
        return stage.queuesMoreThan(earlier);
      }
      later = earlier;
    }
    return false;
  }

  void reset() {
    stages.clear();
    current = null;
    growingNanos = 0;
  }
}
