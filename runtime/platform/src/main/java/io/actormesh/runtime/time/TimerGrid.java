package io.actormesh.runtime.time;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Aligns the repeating timers of the control plane, so that they share four wake-ups per second,
 * the <em>beats</em>. Only multiples of 200 ms, as in the {@code fast} profile, add further ones. A
 * timer moves once, by at most half of its period and at most 250 ms, and then keeps its period.
 */
final class TimerGrid {

  static final Duration BEAT = Duration.ofMillis(250);

  private static final long[] STEPS_MILLIS = {500, 250, 200};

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

  /**
   * Returns the beat that is at most {@link Timers#MAX_BEAT_LEAD} before the due time, or else the
   * due time. A timer that repeats is rounded up to a tick on each run, until it reaches a beat.
   */
  static long precedingBeatNanos(long nowNanos, long delayNanos) {
    long due = nowNanos + delayNanos;
    long beat = due - due % BEAT.toNanos();
    return beat > nowNanos && due - beat <= Timers.MAX_BEAT_LEAD.toNanos() ? beat : due;
  }
}
