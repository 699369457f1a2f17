package io.actormesh.runtime.link;

import java.util.concurrent.TimeUnit;

/**
 * Decides whether the tasks of one source are short enough for the thread of an event loop. A
 * source starts as ineligible, and qualifies by its run times on other threads. This class is
 * thread-safe, although concurrent run times may overwrite each other.
 */
final class InlineEligibility {

  /** The mean run time above which a task gains little by saving a handoff. */
  static final long MAX_TASK_NANOS = 400_000;

  /** The expected run time of a loop's queue. Further tasks can run in parallel instead. */
  static final long MAX_QUEUE_NANOS = 1_000_000;

  /** The time after a stall for which a source is ineligible. Stalls so take under 1% of a loop. */
  static final long PENALTY_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The most that one task counts, because its thread may have been preempted. */
  private static final long MAX_SAMPLE_NANOS = 2_000_000;

  private static final int MEAN_WINDOW_SIZE = 32;

  /** Smaller changes of the mean are not written, which keeps its cache line shared. */
  private static final long MIN_CHANGE_NANOS = 64;

  private volatile long meanNanos = MAX_SAMPLE_NANOS;
  private volatile boolean penalized;

  // This object's lock guards these two fields.
  private int stalledTasks;
  private long penaltyEndNanos;

  /** Returns whether a task may run inline after others that are expected to take some time. */
  boolean permits(long earlierNanos) {
    long mean = meanNanos;
    return !penalized && mean <= MAX_TASK_NANOS && earlierNanos + mean <= MAX_QUEUE_NANOS;
  }

  long meanNanos() {
    return meanNanos;
  }

  /** Records the run time of a task on any thread. */
  void recordRun(long startNanos, long endNanos) {
    long mean = meanNanos;
    long change = (Math.min(endNanos - startNanos, MAX_SAMPLE_NANOS) - mean) / MEAN_WINDOW_SIZE;
    if (Math.abs(change) >= MIN_CHANGE_NANOS) {
      meanNanos = mean + change;
    }
    if (penalized) {
      endPenaltyIfDue(endNanos);
    }
  }

  /** Records that a task holds up a loop. The penalty lasts at least until that task has ended. */
  synchronized void onStallStarted() {
    stalledTasks++;
    penalized = true;
  }

  synchronized void onStallEnded(long nowNanos) {
    stalledTasks--;
    penaltyEndNanos = nowNanos + PENALTY_NANOS;
  }

  private synchronized void endPenaltyIfDue(long nowNanos) {
    penalized = stalledTasks > 0 || nowNanos - penaltyEndNanos < 0;
  }
}
