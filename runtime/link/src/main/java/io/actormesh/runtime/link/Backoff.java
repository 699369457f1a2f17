package io.actormesh.runtime.link;

import io.actormesh.runtime.time.ExponentialBackoff;
import java.util.random.RandomGenerator;

/**
 * Exponential backoff with full jitter for failed connection attempts.
 *
 * <p>See Marc Brooker, "Exponential Backoff and Jitter", 2015.
 */
final class Backoff {

  private final ExponentialBackoff bounds;
  private final RandomGenerator random;
  private int failures;

  Backoff(LinkTimes times, RandomGenerator random) {
    this.bounds = new ExponentialBackoff(times.backoff(), times.maxBackoff());
    this.random = random;
  }

  void reset() {
    failures = 0;
  }

  long nextNanos() {
    long bound = bounds.after(failures++).toNanos();
    synchronized (random) {
      return random.nextLong(Math.max(1, bound));
    }
  }
}
