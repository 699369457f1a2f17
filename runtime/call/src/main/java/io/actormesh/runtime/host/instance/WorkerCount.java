package io.actormesh.runtime.host.instance;

/**
 * Computes the number of workers that run the functions of a queue. Each queued request gets a
 * worker while the workers are blocked. While they compute, the number rises to that of the cores.
 * Every 15 s, it falls to the peak of busy workers in samples with a blocked worker. Not
 * thread-safe.
 */
final class WorkerCount {

  private static final long MILLIS = 1_000_000;
  private static final long MIN_PARALLEL_RUN_NANOS = 100_000;
  private static final long MIN_STALL_NANOS = 20 * MILLIS;
  private static final long SHRINK_PERIOD_NANOS = 15_000 * MILLIS;

  /**
   * One observation of the workers and their queue.
   *
   * @param workers the number of workers that have started
   * @param busy the number of workers that are serving a request
   * @param blocked whether a worker that was selected in turn is blocked
   * @param max the number of workers that can run now
   * @hidden
   */
  public record Sample(int workers, int busy, boolean blocked, int queued, int max) {}

  private int value = 1;
  private boolean growing;
  private double blockedShare;

  private long shortestRunNanos;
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

  /** Records that a worker has finished a request. */
  public void onCompleted(long runNanos) {
    shortestRunNanos =
        shortestRunNanos == 0 ? runNanos : Math.min(runNanos, 2 * shortestRunNanos + MILLIS);
  }

  /**
   * Updates the number. Samples are about 5 ms apart.
   *
   * @param queueAgeNanos the time for which the oldest request has queued
   */
  public void onSample(Sample sample, long queueAgeNanos, int cores, long intervalNanos) {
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
    }
    periodNanos = 0;
    peakBusy = 0;
    leastBusy = Integer.MAX_VALUE;
  }
}
