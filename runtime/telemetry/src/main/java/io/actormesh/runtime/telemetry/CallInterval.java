package io.actormesh.runtime.telemetry;

import java.util.List;

/**
 * The calls that completed in one interval of a {@link CallHistory}. A failed attempt counts as a
 * call until its retry ends, and is then subtracted, so the counts of an interval can be negative.
 *
 * @param calls the number of calls. A retried call counts once.
 * @param failed the number of failed calls, excluding application errors
 * @param latency the latency histogram of all attempts, in the format of {@link
 *     LatencyDistribution#sparse}
 */
public record CallInterval(long calls, long failed, List<Long> latency) {

  /** An interval without calls. */
  public static final CallInterval EMPTY = new CallInterval(0, 0, List.of());

  public CallInterval {
    latency = List.copyOf(latency);
  }

  /** Returns the sum of this interval and {@code other}. */
  public CallInterval plus(CallInterval other) {
    LatencyDistribution merged =
        LatencyDistribution.ofSparse(latency).plus(LatencyDistribution.ofSparse(other.latency));
    return new CallInterval(calls + other.calls, failed + other.failed, merged.sparse());
  }
}
