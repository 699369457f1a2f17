package io.actormesh.runtime.lane;

import static java.util.Objects.requireNonNull;

import io.actormesh.throttle.Rate;
import java.util.Optional;

/**
 * The limits of a lane, which hold for the whole mesh. Work above them waits in the database.
 *
 * <p>The node that holds a lane stores a claim before each attempt. The claims of a crashed node
 * count against the limit, and delay their keys, until 5 seconds after their timeout. After its
 * timeout, a blocked thread keeps its slot until it returns, and an incomplete stage for up to 1
 * minute, unless the lane moves.
 *
 * <p>The lanes of a workflow, consumer or subscription also share the slots of each node:
 *
 * <ul>
 *   <li>Further lanes wait for their turn while 64 attempts have started within 100 ms and are
 *       still running, or while 1,024 are in flight.
 *   <li>Slow or untried lanes wait while they have 784 attempts in flight. The remaining slots
 *       serve the lanes whose last attempt took less than 2 seconds.
 *   <li>An idle lane that receives work while no slot is free uses a reserve, which lasts for a
 *       whole timeout even if thousands of lanes hang.
 *   <li>After eight failures without a successful retry, a lane's later retries share the outage
 *       backoff of such lanes. Its new events and first retries do not wait for them.
 * </ul>
 *
 * <p>The method {@code withConcurrency} of a consumer or subscription replaces these slots with an
 * exact limit per node, without a reserve.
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
