package io.actormesh.throttle.queue;

import org.jetbrains.annotations.ApiStatus;

/**
 * Computes the number of workers for a queue whose requests block their worker. The number grows
 * while requests queue behind blocked workers, for as long as that raises the throughput.
 *
 * <ul>
 *   <li>The second worker needs a backlog that would be shed, or a request that may time out.
 *   <li>Each step doubles the workers, or quadruples them if requests are slow to measure. Growth
 *       ends when a step has gained less than 30% of the proportional throughput. A smaller step is
 *       then tried after 1 to 16 s.
 *   <li>If no request completes, there is no throughput to compare, so workers are added one at a
 *       time. That ends after 32 additions without a completion.
 *   <li>Every 15 s, the number falls to the peak of busy workers in samples with a blocked worker.
 * </ul>
 *
 * <p>The second worker starts when more than five requests have queued for 250 ms, or when one has
 * waited for a third of its timeout.
 *
 * <p>Functions need none of this caution; see {@link #onSampleOfFunctions}.
 *
 * <p>The constants were tuned with {@code WorkerCountTest}. Not thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class WorkerCount {
  /** The longest standing queue that the adaptive limit always tolerates. */
  private static final int TOLERATED_QUEUE = 5;

  private static final int MAX_UNMEASURED_WORKERS = 32;
  private static final double MIN_EFFICIENCY = 0.3;
  private static final long MILLIS = 1_000_000;
  private static final long FIRST_STEP_NANOS = 250 * MILLIS;
  private static final long MIN_PARALLEL_RUN_NANOS = 100_000;
  private static final long SLOW_NANOS = 100 * MILLIS;
  private static final long MIN_STALL_NANOS = 20 * MILLIS;
  private static final long MIN_HOLD_NANOS = 1_000 * MILLIS;
  private static final long MAX_HOLD_NANOS = 16_000 * MILLIS;
  private static final long SHRINK_PERIOD_NANOS = 15_000 * MILLIS;

  /**
   * One observation of the workers and their queue.
   *
   * @param workers the number of workers that have started
   * @param busy the number of workers that are serving a request
   * @param blocked whether a worker that was selected in turn is blocked
   * @param urgent whether a queued request is at risk of timing out
   * @param max the number of workers that can run now
   * @hidden
   */
  public record Sample(
      int workers, int busy, boolean blocked, int queued, boolean urgent, int max) {}

  private int value = 1;
  private boolean growing;
  private double blockedShare;
  private BacklogWindow window = new BacklogWindow(0);

  /**
   * The workers and the throughput before the step that is being measured, or 0 if there is none.
   */
  private int previous;

  private double previousThroughput;

  /** The time before the next step after one has failed, or 0 while steps succeed. */
  private long holdNanos;

  private long shortestRunNanos;
  private long meanGapNanos;
  private long stalledNanos;
  private int unmeasured;
  private long periodNanos;
  private int peakBusy;
  private int leastBusy = Integer.MAX_VALUE;

  public int value() {
    return value;
  }

  /**
   * Returns whether further workers are expected to serve the backlog, so that it must not be shed.
   */
  public boolean isGrowing() {
    return growing;
  }

  /** Returns whether workers have been added up to the limit without any request completing. */
  public boolean isExhausted() {
    return unmeasured >= MAX_UNMEASURED_WORKERS;
  }

  /** Records that a worker has finished a request. */
  public void onCompleted(long runNanos) {
    shortestRunNanos =
        shortestRunNanos == 0 ? runNanos : Math.min(runNanos, 2 * shortestRunNanos + MILLIS);
    meanGapNanos += (Math.min(stalledNanos, SLOW_NANOS) - meanGapNanos) / 8;
    stalledNanos = 0;
    unmeasured = 0;
    window.onCompleted();
  }

  /** Updates the number. Samples are about 5 ms apart, and a much longer interval is a pause. */
  public void onSample(Sample sample, long intervalNanos) {
    long nanos = Math.min(intervalNanos, 2 * MIN_STALL_NANOS);
    blockedShare += ((sample.blocked() ? 1 : 0) - blockedShare) / 4;
    shrink(sample, intervalNanos);
    boolean waiting = sample.queued() > 0 && blockedShare >= 0.5;
    boolean mayGrow = sample.workers() < sample.max() && !isExhausted();
    boolean measuring =
        isExhausted() ? !sample.urgent() : previous > 0 && stalledNanos < 2 * shortestRunNanos;
    growing = waiting && (mayGrow || measuring) && holdNanos == 0;
    boolean backlog =
        waiting
            && sample.workers() >= value
            && (value > 1 || holdNanos > 0 || sample.queued() > TOLERATED_QUEUE || sample.urgent());
    stalledNanos = backlog ? stalledNanos + nanos : 0;
    window.onSample(backlog, sample.queued(), nanos);
    if (!backlog || (value == 1 && !sample.urgent() && window.nanos() < FIRST_STEP_NANOS)) {
      return;
    }
    if (mayGrow && isStalled(sample.urgent())) {
      value++;
      unmeasured++;
      stalledNanos = 0;
    } else if (window.isComplete(value, 1)) {
      step(sample.max());
    }
  }

  /**
   * Updates the number of workers that run functions, which cost nothing to add. Each queued
   * request gets a worker while they are blocked. While they compute, the number rises to that of
   * the cores.
   *
   * @param queueAgeNanos the time for which the oldest request has queued
   */
  public void onSampleOfFunctions(
      Sample sample, long queueAgeNanos, int cores, long intervalNanos) {
    blockedShare += ((sample.blocked() ? 1 : 0) - blockedShare) / 4;
    shrink(sample, intervalNanos);
    boolean waiting = sample.queued() > 0 && blockedShare >= 0.5;
    // A queue of very short requests is served faster by one worker, which handles them in batches.
    boolean computing =
        sample.busy() == sample.workers()
            && queueAgeNanos >= MILLIS
            && (shortestRunNanos >= MIN_PARALLEL_RUN_NANOS || queueAgeNanos >= MIN_STALL_NANOS);
    int max = Math.min(sample.max(), waiting ? Integer.MAX_VALUE : computing ? cores : 1);
    value = Math.max(value, Math.min(max, sample.workers() + sample.queued()));
    growing = waiting && sample.workers() < sample.max();
  }

  private boolean isStalled(boolean urgent) {
    boolean cannotWait =
        holdNanos == 0 && (value == 1 || (urgent && value < MAX_UNMEASURED_WORKERS));
    return stalledNanos >= MIN_STALL_NANOS
        && ((cannotWait && window.throughput() == 0)
            || stalledNanos >= Math.max(2 * shortestRunNanos, 4 * meanGapNanos));
  }

  private void step(int max) {
    if (previous > 0) {
      double gain = window.throughput() / previousThroughput;
      boolean helped = gain - 1 >= MIN_EFFICIENCY * (value - previous) / previous;
      // A result that contradicts the previous step needs more evidence.
      if (helped == (holdNanos > 0) && !window.isComplete(value, 3)) {
        return;
      }
      if (!helped) {
        hold(gain);
        return;
      }
      holdNanos = 0;
      previous = 0;
    }
    if (holdNanos == 0 && window.isDraining()) {
      window = new BacklogWindow(0);
    } else if (window.nanos() >= holdNanos && value < max) {
      previous = value;
      previousThroughput = window.throughput();
      int factor = shortestRunNanos >= SLOW_NANOS ? 4 : 2;
      value = Math.min(max, holdNanos > 0 ? value + (value + 1) / 2 : factor * value);
      window = new BacklogWindow(previous);
    }
  }

  /** Returns to the number of workers that explains the throughput, with a margin of a quarter. */
  private void hold(double gain) {
    window = new BacklogWindow(value);
    value = holdNanos > 0 ? previous : Math.min(value, (int) (1.25 * previous * Math.max(1, gain)));
    holdNanos = Math.min(MAX_HOLD_NANOS, Math.max(MIN_HOLD_NANOS, 2 * holdNanos));
    previous = 0;
  }

  private void shrink(Sample sample, long intervalNanos) {
    peakBusy = Math.max(peakBusy, sample.blocked() ? sample.busy() : 0);
    leastBusy = Math.min(leastBusy, sample.busy());
    periodNanos += intervalNanos;
    if (periodNanos < SHRINK_PERIOD_NANOS) {
      return;
    }
    // Workers that were always busy may be stuck, and samples miss the short requests of another.
    int needed = Math.max(peakBusy, peakBusy == 0 ? 1 : leastBusy + 1);
    if (peakBusy == 0 || (needed < value && sample.queued() == 0)) {
      value = needed;
      previous = 0;
      holdNanos = 0;
    }
    periodNanos = 0;
    peakBusy = 0;
    leastBusy = Integer.MAX_VALUE;
  }
}
