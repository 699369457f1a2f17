package io.actormesh.runtime.state;

import java.time.Instant;

/**
 * The result of a count. A count of more than 10,000 rows is cached for 50 times its duration, so
 * that it can be polled. After its deadline, a count stops at the end of the current page of rows.
 *
 * @param time the time at which the count started
 * @param lowerBound whether the count stopped at its deadline
 */
public record Counted<T>(T value, Instant time, boolean lowerBound) {

  /** The deadline of a count that must be complete. */
  public static final Instant NO_DEADLINE = Instant.MAX;
}
