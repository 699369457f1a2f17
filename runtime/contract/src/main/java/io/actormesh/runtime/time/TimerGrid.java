package io.actormesh.runtime.time;

import java.util.concurrent.TimeUnit;

/**
 * Aligns the repeating timers of the control plane, so that they share eight wake-ups per second. A
 * timer moves once, by at most half of its period and at most 250 ms, and then keeps its period.
 */
final class TimerGrid {

  private static final long[] STEPS_MILLIS = {200, 500, 250};

  private TimerGrid() {}

  /** Returns the grid point nearest to the due time, or the due time if no grid fits the period. */
  static long dueNanos(long nowNanos, long periodNanos) {
    long due = nowNanos + periodNanos;
    for (long millis : STEPS_MILLIS) {
      long step = TimeUnit.MILLISECONDS.toNanos(millis);
      if (periodNanos % step == 0) {
        return (due + step / 2) / step * step;
      }
    }
    return due;
  }
}
