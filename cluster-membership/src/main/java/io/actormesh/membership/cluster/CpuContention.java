package io.actormesh.membership.cluster;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;

/**
 * A measurement of how much slower this process runs than it would on an idle machine.
 *
 * <p>A late timer is no such measure, because operating systems favor threads that have slept. The
 * measurement therefore uses some CPU time and compares it with the elapsed time. That covers
 * competing processes and container limits alike. It runs only when a member is about to be
 * suspected. This class is thread-safe.
 */
final class CpuContention {

  /** The instance that all actor systems of this process share. */
  static final CpuContention PROCESS = new CpuContention();

  /** Several time slices, so that the thread has to compete for the CPU. */
  private static final long WORK_NANOS = 15_000_000;

  private static final long MAX_WORK_MILLIS = 1_000;
  private static final long VALID_MILLIS = 2_000;

  /** The time for which the preceding measurement also counts, so that peers can catch up. */
  private static final long RECOVERY_MILLIS = 2 * VALID_MILLIS + MAX_WORK_MILLIS;

  private long measuredAt = Long.MIN_VALUE / 2;
  private double latest = 1;
  private double result = 1;

  private CpuContention() {}

  /** Returns the elapsed time per unit of CPU time. This method blocks for up to one second. */
  synchronized double slowdown() {
    long age = PauseAwareClock.monotonicMillis() - measuredAt;
    if (age >= VALID_MILLIS) {
      double previous = age < RECOVERY_MILLIS ? latest : 1;
      latest = measure();
      result = Math.max(previous, latest);
      measuredAt = PauseAwareClock.monotonicMillis();
    }
    return result;
  }

  private static double measure() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    if (!threads.isCurrentThreadCpuTimeSupported() || !threads.isThreadCpuTimeEnabled()) {
      return 1;
    }
    long startMillis = PauseAwareClock.monotonicMillis();
    long startNanos = threads.getCurrentThreadCpuTime();
    long elapsedMillis;
    long cpuNanos;
    do {
      cpuNanos = threads.getCurrentThreadCpuTime() - startNanos;
      elapsedMillis = PauseAwareClock.monotonicMillis() - startMillis;
    } while (cpuNanos < WORK_NANOS && elapsedMillis < MAX_WORK_MILLIS);
    return elapsedMillis * 1e6 / Math.max(1, cpuNanos);
  }
}
