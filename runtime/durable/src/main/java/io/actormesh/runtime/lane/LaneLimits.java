package io.actormesh.runtime.lane;

import static java.util.Objects.requireNonNull;

import io.actormesh.throttle.Rate;
import java.util.Optional;

/**
 * The limits of a lane, which hold for the whole mesh. Work above them waits in the database.
 *
 * @param concurrency the maximum number of attempts in flight, from 1 to 1,024
 * @param rate the maximum rate at which attempts start, including retries
 */
public record LaneLimits(int concurrency, Optional<Rate> rate) {
  private static final int MAX_CONCURRENCY = 1024;

  public LaneLimits {
    requireNonNull(rate, "rate");
    if (concurrency < 1 || concurrency > MAX_CONCURRENCY) {
      throw new IllegalArgumentException(
          "concurrency: " + concurrency + " (expected: 1 to " + MAX_CONCURRENCY + ")");
    }
  }

  /** Returns limits with the given maximum number of attempts in flight, and without a rate. */
  public static LaneLimits concurrency(int attempts) {
    return new LaneLimits(attempts, Optional.empty());
  }

  /** Returns a copy with the given rate. */
  public LaneLimits withRate(Rate limit) {
    return new LaneLimits(concurrency, Optional.of(requireNonNull(limit, "rate")));
  }
}
