package io.actormesh.runtime.client.limit;

import io.actormesh.throttle.PerCallerRateLimiter;
import io.actormesh.throttle.Rate;
import io.actormesh.throttle.Work;

/**
 * The remaining quota of a caller for a service, as reported in the RateLimit headers.
 *
 * @param quota the number of permits per window
 * @param windowSeconds the length of the window, which is the time needed to replenish a full
 *     burst; at least 1
 * @param remaining the number of permits that the caller can use immediately
 * @param resetSeconds the time until more permits become available, rounded up; at least 1
 */
public record RemainingQuota(long quota, long windowSeconds, long remaining, long resetSeconds) {

  public static RemainingQuota of(PerCallerRateLimiter rates, int flow, long nowNanos) {
    Rate rate = rates.rate();
    long remaining = rates.remaining(new Caller(flow), nowNanos);
    long window = secondsToReplenish(rate, rate.burst());
    return new RemainingQuota(
        rate.permits() * window,
        window,
        Math.max(0, remaining),
        secondsToReplenish(rate, Math.max(1, 1 - remaining)));
  }

  /**
   * Returns the number of seconds needed to replenish {@code amount} permits, rounded up and at
   * least 1.
   */
  private static long secondsToReplenish(Rate rate, long amount) {
    return Math.max(1, (amount + rate.permits() - 1) / rate.permits());
  }

  private record Caller(@Override int flow) implements Work {}
}
