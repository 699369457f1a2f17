package io.actormesh.router.resilience;

import io.actormesh.runtime.time.ExponentialBackoff;
import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * The retry settings of an operation.
 *
 * @param backoff the maximum delay before the first retry, which doubles with each further retry
 * @param maxBackoff the maximum delay before any retry
 * @param failures whether an idempotent operation is also retried when the service itself fails,
 *     that is, throws an exception or stops without replying
 */
public record RetrySettings(Duration backoff, Duration maxBackoff, boolean failures) {

  /** The default settings. */
  public static final RetrySettings DEFAULTS =
      new RetrySettings(Duration.ofMillis(25), Duration.ofMillis(250), false);

  /**
   * Returns the delay before a retry, chosen uniformly between 0 and {@code min(maxBackoff, backoff
   * * 2^(retry - 1))}. The jitter prevents callers that failed simultaneously from retrying
   * simultaneously.
   *
   * <p>This is the "full jitter" strategy in Marc Brooker, "Exponential Backoff And Jitter", 2015.
   *
   * @param retry the number of the retry, starting at 1
   */
  public long backoffNanos(int retry, RandomGenerator random) {
    long boundNanos = new ExponentialBackoff(backoff, maxBackoff).after(retry - 1).toNanos();
    return boundNanos <= 0 ? 0 : random.nextLong(boundNanos + 1);
  }
}
