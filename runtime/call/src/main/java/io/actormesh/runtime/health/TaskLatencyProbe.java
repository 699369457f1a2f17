package io.actormesh.runtime.health;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** Measures how long a task waits for a thread. */
final class TaskLatencyProbe {

  private final Executor executor;
  private volatile boolean executed = true;
  private long waitedNanos;

  TaskLatencyProbe(Executor executor) {
    this.executor = executor;
  }

  /**
   * Returns how long the pending probe task has been waiting. If the previous task has run, submits
   * a new one and returns 0.
   *
   * @param elapsedNanos the time since the previous poll, capped to exclude JVM pauses
   */
  long poll(long elapsedNanos) {
    if (!executed) {
      waitedNanos += elapsedNanos;
      return waitedNanos;
    }
    waitedNanos = 0;
    executed = false;
    try {
      executor.execute(() -> executed = true);
    } catch (RejectedExecutionException e) {
      executed = true;
    }
    return 0;
  }
}
