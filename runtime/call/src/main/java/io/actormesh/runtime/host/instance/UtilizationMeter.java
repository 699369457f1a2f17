package io.actormesh.runtime.host.instance;

/**
 * Measures the utilization of an instance. Only the instance's thread may update the meter; any
 * thread may read it.
 */
final class UtilizationMeter {

  private static final long WINDOW_NANOS = 100_000_000;

  private long windowStartNanos;
  private long busyNanos;
  private volatile int permille;

  UtilizationMeter(long nowNanos) {
    windowStartNanos = nowNanos;
  }

  /** Records an interval during which the instance was busy. */
  void recordBusyInterval(long startNanos, long endNanos) {
    busyNanos += Math.max(0, endNanos - startNanos);
    long window = endNanos - windowStartNanos;
    if (window >= WINDOW_NANOS) {
      permille = (int) Math.min(1000, 1000 * busyNanos / window);
      windowStartNanos = endNanos;
      busyNanos = 0;
    }
  }

  int permille() {
    return permille;
  }
}
