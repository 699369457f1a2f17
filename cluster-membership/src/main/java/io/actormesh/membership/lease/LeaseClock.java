package io.actormesh.membership.lease;

import io.actormesh.runtime.time.Timers;
import java.time.Instant;
import java.util.function.LongSupplier;

/**
 * The monotonic time of the lease protocol, in milliseconds. It stands still while a machine is
 * suspended, which only a comparison with the wall clock reveals. One thread calls {@link
 * #detectSuspension} and {@link #toWallTime}, and any thread may call the other methods.
 */
final class LeaseClock {

  static final long NEVER = Long.MIN_VALUE / 4;
  static final long FOREVER = Long.MAX_VALUE / 4;

  /** The smallest forward step of the wall clock that counts as a possible suspension. */
  private static final long MIN_STEP_MILLIS = 500;

  /** The longest time between the readings of the two clocks that allows a comparison. */
  private static final long MAX_READING_MILLIS = 50;

  private final Timers timers;
  private final LongSupplier wall;
  private final long origin;
  private volatile long wallOffset;

  /** The offset without the jitter of the readings, which would change the times in messages. */
  private long displayOffset;

  LeaseClock(Timers timers, LongSupplier wall) {
    this.timers = timers;
    this.wall = wall;
    this.origin = timers.nowMillis();
    this.wallOffset = wall.getAsLong();
    this.displayOffset = wallOffset;
  }

  long now() {
    return timers.nowMillis() - origin;
  }

  /** Returns a time of this clock as a time of the wall clock, rounded up to a second. */
  Instant toWallTime(long time) {
    return Instant.ofEpochSecond(Math.floorDiv(time + displayOffset + 999, 1_000));
  }

  /** Returns whether the deadline has certainly not passed, even if the machine was suspended. */
  boolean isBefore(long deadline) {
    // In this order, a pause between the readings cannot look like a step.
    long wallMillis = wall.getAsLong();
    long now = now();
    return now <= deadline
        && (deadline >= FOREVER || wallMillis - now - wallOffset < MIN_STEP_MILLIS);
  }

  /**
   * Runs the action, and returns true, if the wall clock has jumped ahead since the last call.
   * {@link #isBefore} remains false until the action has returned.
   */
  boolean detectSuspension(Runnable onSuspension) {
    long before = now();
    long offset = wall.getAsLong() - before;
    if (now() - before > MAX_READING_MILLIS) {
      return false;
    }
    boolean jumped = offset - wallOffset >= MIN_STEP_MILLIS;
    if (jumped) {
      onSuspension.run();
    }
    wallOffset = offset;
    displayOffset = Math.abs(offset - displayOffset) < MIN_STEP_MILLIS ? displayOffset : offset;
    return jumped;
  }
}
