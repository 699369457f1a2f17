package io.actormesh.membership.cluster;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Collections;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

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
  static final CpuContention PROCESS =
      new CpuContention(PauseAwareClock::monotonicMillis, CpuContention::measure);

  /** Several time slices, so that the thread has to compete for the CPU. */
  private static final long WORK_NANOS = 20_000_000;

  private static final long MAX_WORK_MILLIS = 1_500;
  private static final long VALID_MILLIS = 2_000;

  /** The time for which a high result counts. Results vary, and peers need time to catch up. */
  private static final long PEAK_MILLIS = 15_000;

  private final LongSupplier ticker;
  private final DoubleSupplier measurement;
  private final TreeMap<Long, Double> resultsByTime = new TreeMap<>();

  CpuContention(LongSupplier ticker, DoubleSupplier measurement) {
    this.ticker = ticker;
    this.measurement = measurement;
  }

  /** Returns the recent maximum of elapsed time per CPU time. This method blocks briefly. */
  synchronized double slowdown() {
    if (resultsByTime.isEmpty() || ticker.getAsLong() - resultsByTime.lastKey() >= VALID_MILLIS) {
      double latest = measurement.getAsDouble();
      long now = ticker.getAsLong();
      resultsByTime.headMap(now - PEAK_MILLIS, true).clear();
      resultsByTime.put(now, latest);
    }
    return Collections.max(resultsByTime.values());
  }

  private static double measure() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    if (!threads.isCurrentThreadCpuTimeSupported() || !threads.isThreadCpuTimeEnabled()) {
      return 1;
    }
    long startMillis = PauseAwareClock.monotonicMillis();
    long startNanos = threads.getCurrentThreadCpuTime();
    long elapsedMillis = 0;
    long longestGapMillis = 0;
    long cpuNanos;
    do {
      cpuNanos = threads.getCurrentThreadCpuTime() - startNanos;
      long before = elapsedMillis;
      elapsedMillis = PauseAwareClock.monotonicMillis() - startMillis;
      longestGapMillis = Math.max(longestGapMillis, elapsedMillis - before);
    } while (cpuNanos < WORK_NANOS && elapsedMillis - longestGapMillis < MAX_WORK_MILLIS);
    // One gap is not contention, because it can be a GC pause.
    return (elapsedMillis - longestGapMillis) * 1e6 / Math.max(1, cpuNanos);
  }
}
