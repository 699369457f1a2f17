package io.actormesh.runtime.host.dispatch;

import org.jspecify.annotations.Nullable;

/**
 * Detects tasks that block an event loop by waiting or by computing. Elapsed time alone is
 * unreliable: on a busy machine the thread may not have been scheduled, and no thread runs during a
 * stop-the-world GC pause. The detector therefore measures the time for which the thread was
 * observed waiting, and the CPU time that it used.
 *
 * <p>Each detector monitors one event loop. This class is not thread-safe.
 */
final class BlockedLoopDetector {

  /** The result of one sample of the event loop. */
  enum Verdict {
    FINE,
    /**
     * The task has occupied the loop for longer than the threshold. Reported at most once per task.
     */
    SLOW,
    /**
     * The task has occupied the loop for so long that it may never finish. Reported at most once
     * per task.
     */
    STUCK
  }

  private static final int STUCK_FACTOR = 10;

  /**
   * A task is reported as stuck once its elapsed time reaches this multiple of the threshold,
   * regardless of its waiting and CPU time. This detects a thread in a blocking system call, which
   * appears runnable but uses no CPU time.
   */
  private static final int ELAPSED_TIME_FACTOR = 20;

  private final long thresholdNanos;
  private @Nullable Object currentRun;
  private long observedNanos;
  private long waitedNanos;
  private long initialCpuNanos;
  private Verdict lastReported = Verdict.FINE;

  BlockedLoopDetector(long thresholdNanos) {
    this.thresholdNanos = thresholdNanos;
  }

  /**
   * Records one sample of the event loop and returns the verdict.
   *
   * @param run the task that is currently running, compared by identity, or null if there is none
   * @param waiting whether the loop's thread is blocked or waiting
   * @param cpuNanos the total CPU time that the thread has used, or a negative value if it is
   *     unknown
   * @param intervalNanos the time since the previous sample that counts toward the threshold
   */
  @SuppressWarnings("ReferenceEquality") // Tasks are compared by identity.
  Verdict sample(@Nullable Object run, boolean waiting, long cpuNanos, long intervalNanos) {
    if (run == null || run != currentRun) {
      reset(run, cpuNanos);
      return Verdict.FINE;
    }
    observedNanos += intervalNanos;
    waitedNanos += waiting ? intervalNanos : 0;
    Verdict verdict = evaluate(Math.max(waitedNanos, cpuNanos - initialCpuNanos));
    if (verdict.compareTo(lastReported) <= 0) {
      return Verdict.FINE;
    }
    lastReported = verdict;
    return verdict;
  }

  private void reset(@Nullable Object run, long cpuNanos) {
    currentRun = run;
    observedNanos = 0;
    waitedNanos = 0;
    initialCpuNanos = cpuNanos;
    lastReported = Verdict.FINE;
  }

  private Verdict evaluate(long blockedNanos) {
    if (blockedNanos >= STUCK_FACTOR * thresholdNanos
        || observedNanos >= ELAPSED_TIME_FACTOR * thresholdNanos) {
      return Verdict.STUCK;
    }
    return blockedNanos >= thresholdNanos ? Verdict.SLOW : Verdict.FINE;
  }

  /** Returns how long the current task has been observed running. */
  long observedNanos() {
    return observedNanos;
  }
}
