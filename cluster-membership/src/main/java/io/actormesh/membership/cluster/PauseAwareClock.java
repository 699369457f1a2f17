package io.actormesh.membership.cluster;

import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/**
 * A monotonic clock that excludes pauses of this process, such as GC pauses or a suspended machine.
 * A gap between two readings advances the clock by at most 500 ms, so the clock must be read
 * regularly. This class is thread-safe.
 */
public final class PauseAwareClock {

  /**
   * The maximum time by which one reading advances the clock. Callers read the clock every 250 ms,
   * and a small delay does not indicate a pause.
   */
  static final Duration MAX_STEP = Duration.ofMillis(500);

  /** A reading of the system's monotonic clock, with the total unpaused time up to that reading. */
  private record Reading(long millis, long unpausedMillis) {

    Reading next(long now) {
      long elapsed = now - millis;
      return elapsed <= 0
          ? this
          : new Reading(now, unpausedMillis + Math.min(elapsed, MAX_STEP.toMillis()));
    }
  }

  private final LongSupplier ticker;
  private final AtomicReference<Reading> last;

  /**
   * Creates a clock that starts at zero.
   *
   * @param ticker the system's monotonic clock, in milliseconds
   */
  PauseAwareClock(LongSupplier ticker) {
    this.ticker = ticker;
    this.last = new AtomicReference<>(new Reading(ticker.getAsLong(), 0));
  }

  /**
   * Returns the system's monotonic time in milliseconds, which keeps advancing while the process is
   * paused.
   */
  public static long monotonicMillis() {
    return Timers.system().nowMillis();
  }

  /** Returns the milliseconds elapsed since this clock was created, excluding pauses. */
  public long millis() {
    long now = ticker.getAsLong();
    return last.updateAndGet(before -> before.next(now)).unpausedMillis();
  }
}
