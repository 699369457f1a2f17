package io.actormesh.state.consumer;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.actormesh.runtime.state.LaneStore;
import io.actormesh.throttle.Gcra;
import io.actormesh.throttle.Rate;
import java.util.Optional;

/** The permits of a lane's rate during one request for claims. This class is not thread-safe. */
final class LanePermits {

  private static final long MILLI = MILLISECONDS.toNanos(1);
  private static final long RESERVATION = LaneStore.RESERVATION.toNanos();

  private final long nowMillis;
  private final long interval;
  private final long burst;
  private long debt;

  /**
   * Creates the permits, which are unlimited without a rate.
   *
   * @param tat the stored theoretical arrival time of {@link Gcra}, in nanoseconds since the epoch
   */
  LanePermits(Optional<Rate> rate, long tat, long nowMillis) {
    this.nowMillis = nowMillis;
    this.interval = rate.map(it -> (it.period().toNanos() - 1) / it.permits() + 1).orElse(0L);
    this.burst = interval * rate.map(Rate::burst).orElse(0L);
    // Only a lower rate or a wrong clock can have left a larger debt.
    this.debt =
        rate.isEmpty() ? 0 : Math.min(Gcra.debt(tat, nowMillis * MILLI), burst + RESERVATION);
  }

  /** Returns the number of permits that can be reserved, up to a maximum. */
  int available(int max) {
    long slack = RESERVATION - Gcra.waitNanos(debt, interval, burst);
    return slack < 0 ? 0 : interval == 0 ? max : (int) Math.min(max, slack / interval + 1);
  }

  /** Returns the time of the next permit, in milliseconds since the epoch. */
  long next() {
    return nowMillis + (Math.max(0, Gcra.waitNanos(debt, interval, burst)) + MILLI - 1) / MILLI;
  }

  /** Reserves the next permit, and returns its time. */
  long take() {
    long time = next();
    debt += interval;
    return time;
  }

  /** Returns the theoretical arrival time to store, or 0 if there is no debt. */
  long tat() {
    return debt == 0 ? 0 : nowMillis * MILLI + debt;
  }
}
