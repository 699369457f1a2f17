package io.actormesh.runtime.link;

import java.util.random.RandomGenerator;

/**
 * Exponential backoff with full jitter for failed connection attempts.
 *
 * <p>See Marc Brooker, "Exponential Backoff and Jitter", 2015.
 */
final class Backoff {

  private final long initialNanos;
  private final long maxNanos;
  private final RandomGenerator random;
  private int failures;

  Backoff(LinkTimes times, RandomGenerator random) {
    this.initialNanos = times.backoff().toNanos();
    this.maxNanos = times.maxBackoff().toNanos();
    this.random = random;
  }

  void reset() {
    failures = 0;
  }

  long nextNanos() {
    long bound = Math.min(maxNanos, initialNanos << Math.min(failures, 30));
    failures++;
    synchronized (random) {
      return random.nextLong(Math.max(1, bound < 0 ? maxNanos : bound));
    }
  }
}
