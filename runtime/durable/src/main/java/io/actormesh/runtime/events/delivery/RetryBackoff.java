package io.actormesh.runtime.events.delivery;

import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.time.ExponentialBackoff;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.random.RandomGenerator;

/**
 * The backoff of a failed event, which doubles from 100 ms to 1 minute and is shortened by up to
 * 20% at random. It uses the application clock instead of a monotonic one, because other nodes read
 * the time from the database.
 */
record RetryBackoff(InstantSource clock, RandomGenerator random) {
  private static final ExponentialBackoff DELAYS =
      new ExponentialBackoff(Duration.ofMillis(100), Duration.ofMinutes(1));
  private static final double JITTER = 0.2;

  DeliveryFailure after(long sequenceNumber, int attempts, AttemptFailure failure) {
    long millis = DELAYS.after(attempts - 1).toMillis();
    long jittered = (long) (millis * (1 - JITTER * random.nextDouble()));
    // A step that must wait longer than the maximum refuses its calls until then.
    long delay =
        Math.max(jittered, Math.min(failure.delay().toMillis() + 1, DELAYS.max().toMillis()));
    return new DeliveryFailure(
        sequenceNumber,
        attempts,
        failure.error(),
        clock.instant().plusMillis(delay),
        failure.retry());
  }

  /** Returns the time of the next attempt. */
  Instant dueTime(DeliveryFailure failure) {
    Instant now = clock.instant();
    // A time far beyond the maximum backoff was written by a node with a wrong clock.
    Instant latest = now.plus(DELAYS.max().multipliedBy(2));
    return failure.nextAttempt().isAfter(latest) ? now : failure.nextAttempt();
  }

  /** Returns the time until an instant in milliseconds, or 0 if it has passed. */
  long millisUntil(Instant time) {
    Instant now = clock.instant();
    return time.isAfter(now) ? Duration.between(now, time).toMillis() : 0;
  }
}
