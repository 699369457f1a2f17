package io.actormesh.router.simulation;

import io.actormesh.test.VirtualTime;
import java.util.SplittableRandom;

/**
 * The virtual time of a simulation and its only source of randomness, so runs with the same seed
 * are identical.
 */
public final class SeededTime {

  public static final long MICRO = 1_000;
  public static final long MILLI = 1_000_000;
  public static final long SECOND = 1_000_000_000;

  private final VirtualTime time = VirtualTime.startingAt(0);
  private final SplittableRandom random;

  public SeededTime(long seed) {
    this.random = new SplittableRandom(seed);
  }

  public long nowNanos() {
    return time.nowNanos();
  }

  public SplittableRandom random() {
    return random;
  }

  /** Schedules an action after the given delay, which is at least one nanosecond. */
  public void after(long delayNanos, Runnable action) {
    time.after(Math.max(1, delayNanos), action);
  }

  /** Runs all events up to the given time and advances the clock to that time. */
  public void runUntil(long atNanos) {
    time.advanceTo(atNanos);
  }

  /**
   * Returns an exponentially distributed duration, for use as a Poisson interarrival time or a
   * service time.
   */
  public long exponential(double meanNanos) {
    return (long) (-Math.log(1 - random.nextDouble()) * meanNanos);
  }
}
