package io.actormesh.throttle.queue;

import java.util.concurrent.TimeUnit;

/**
 * Measures the throughput of workers that have a backlog. It restarts if they have lacked one for a
 * fifth of the time, because it would then measure the demand. Not thread-safe.
 */
final class BacklogWindow {
  private static final long MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** The duration after which one completion for each worker is enough. */
  private static final long LONG_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private static final int MIN_COMPLETIONS = 16;

  private int ignored;
  private long completions;
  private long nanos;
  private long idleNanos;
  private int firstQueued;
  private int lastQueued;

  /**
   * Creates a window.
   *
   * @param ignored the number of requests that have started under earlier conditions
   */
  BacklogWindow(int ignored) {
    this.ignored = ignored;
  }

  void onCompleted() {
    if (ignored == 0) {
      completions++;
    } else {
      ignored--;
      restart();
    }
  }

  void onSample(boolean backlog, int queued, long intervalNanos) {
    firstQueued = nanos == 0 ? queued : firstQueued;
    lastQueued = queued;
    nanos += intervalNanos;
    idleNanos += backlog ? 0 : intervalNanos;
    if (5 * idleNanos > nanos) {
      restart();
    }
  }

  private void restart() {
    completions = 0;
    nanos = 0;
    idleNanos = 0;
  }

  /** Returns whether the queue will be empty within 4 s at its present rate. */
  boolean isDraining() {
    return (firstQueued - lastQueued) * TimeUnit.SECONDS.toNanos(4) > lastQueued * nanos;
  }

  long nanos() {
    return nanos;
  }

  double throughput() {
    return (double) completions / Math.max(1, nanos);
  }

  /** Returns whether the window has the given multiple of the evidence that a measurement needs. */
  boolean isComplete(int workers, int multiple) {
    int needed = nanos >= multiple * LONG_NANOS ? workers : Math.max(MIN_COMPLETIONS, 2 * workers);
    return nanos >= multiple * MIN_NANOS && completions >= (long) multiple * needed;
  }
}
