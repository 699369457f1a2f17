package io.actormesh.runtime.host.dispatch;

import java.util.concurrent.TimeUnit;

/** Sums the time for which a handler has made no progress. Not thread-safe. */
final class StallTime {

  /** The most that one sample adds. A longer interval may be a GC pause. */
  private static final long MAX_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** The discount on a runnable thread, which may be loading classes or waiting for a core. */
  private static final int COMPUTING_DIVISOR = 8;

  /** A thread in native code is computing if it has used more than this fraction of a core. */
  private static final double COMPUTING_SHARE = 0.25;

  private long nanos;
  private long lastCpuNanos = -1;

  /**
   * Adds a sample, and returns the sum. A thread that reads from a socket and one that compresses
   * data are both runnable and in native code, so only their CPU time distinguishes them.
   *
   * @param blocked whether the thread is waiting or in native code
   * @param cpuNanos the total CPU time of the thread, or -1 if it is unknown
   */
  long add(long intervalNanos, Thread.State state, boolean blocked, long cpuNanos) {
    boolean usesCpu =
        lastCpuNanos >= 0 && cpuNanos - lastCpuNanos > COMPUTING_SHARE * intervalNanos;
    lastCpuNanos = cpuNanos;
    boolean computing = !blocked || (state == Thread.State.RUNNABLE && usesCpu);
    long step = Math.min(intervalNanos, MAX_STEP_NANOS);
    nanos += computing ? step / COMPUTING_DIVISOR : step;
    return nanos;
  }
}
