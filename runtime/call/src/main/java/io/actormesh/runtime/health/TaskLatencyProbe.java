package io.actormesh.runtime.health;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** Measures how long a task waits for a thread. */
final class TaskLatencyProbe {

  /** The time between probes of a pool that responds. Each probe wakes one of its threads. */
  private static final long INTERVAL_NANOS = 1_000_000_000;

  private final Executor executor;
  private volatile boolean executed = true;
  private long waitedNanos;
  private long idleNanos = INTERVAL_NANOS;

  TaskLatencyProbe(Executor executor) {
    this.executor = executor;
  }

  /**
   * Returns how long the pending probe task has been waiting. If the previous task has run, returns
   * 0 and submits a new task when one is due.
   *
   * @param elapsedNanos the time since the previous poll, capped to exclude JVM pauses
   */
  long poll(long elapsedNanos) {
    if (!executed) {
      waitedNanos += elapsedNanos;
      return waitedNanos;
    }
    waitedNanos = 0;
    idleNanos += elapsedNanos;
    if (idleNanos < INTERVAL_NANOS) {
      return 0;
    }
    idleNanos = 0;
    executed = false;
    try {
      executor.execute(() -> executed = true);
    } catch (RejectedExecutionException e) {
      executed = true;
    }
    return 0;
  }
}
