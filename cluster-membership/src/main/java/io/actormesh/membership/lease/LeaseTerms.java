package io.actormesh.membership.lease;

import java.time.Duration;

/**
 * The timing of a lease. The other members remove a node, and restart its work elsewhere, only
 * after the node has been unresponsive for {@code acceptable-pause} and then unreachable for {@code
 * stable-after}. The three durations of the lease must add up to less than that. The members can
 * remove a node earlier only if its {@link Promise} has expired.
 *
 * @param term how long a confirmation by a majority is valid
 * @param gracePeriod how long connectivity may be lost before the lease is lost; a node that
 *     resumes from a pause briefly sees all other nodes as unreachable
 * @param stopTimeout how long running work may take to stop after the lease is lost
 */
public record LeaseTerms(Duration term, Duration gracePeriod, Duration stopTimeout) {

  /**
   * The limits that a node sets itself in case no other member confirms it again. Both count from
   * the time at which the node requests a confirmation.
   *
   * @param termMillis the time after which the node starts no more work
   * @param stopMillis the time after which the node stops its running work
   */
  record Promise(long termMillis, long stopMillis) {

    /** Returns the time that the other members wait, which includes the time for stopping. */
    long holdMillis() {
      return stopMillis + STOP_MARGIN_MILLIS;
    }
  }

  static final Duration MAX_GRACE_PERIOD = Duration.ofSeconds(1);

  private static final long MIN_PROMISE_MILLIS = 1_500;
  private static final long STOP_MARGIN_MILLIS = 500;

  /** The number of slow round trips by which a promise is extended. */
  private static final int ROUND_TRIPS_PER_PROMISE = 4;

  /** The time that an early removal must save to justify the shorter promise. */
  private static final Duration MIN_SAVING = Duration.ofSeconds(2);

  /**
   * Derives the lease timing from the cluster's failure detection settings.
   *
   * @param acceptablePause how long heartbeats may be missing before a node is suspected
   * @param stableAfter how long the other members wait before they remove an unreachable node
   */
  public static LeaseTerms of(Duration acceptablePause, Duration stableAfter) {
    Duration quarter = stableAfter.dividedBy(4);
    Duration gracePeriod = quarter.compareTo(MAX_GRACE_PERIOD) < 0 ? quarter : MAX_GRACE_PERIOD;
    // The remaining quarter of stable-after is a margin, because the two sides detect a failure at
    // different times.
    return new LeaseTerms(acceptablePause, gracePeriod, stableAfter.dividedBy(2));
  }

  /** Returns whether a promise expires well before the regular removal of its node. */
  public boolean benefitsFromEarlyRemoval() {
    Duration regularRemoval = term.plus(stopTimeout.multipliedBy(2));
    return promise(0, false).holdMillis() <= regularRemoval.minus(MIN_SAVING).toMillis();
  }

  /**
   * Returns the promise for a request. Slow responses lengthen it, so that an overloaded mesh fails
   * over later instead of stopping its work.
   *
   * @param roundTripMillis the longest recent time until a confirmation arrived
   * @param fenced whether a database rejects the writes of work that outlasts the promise.
   *     Otherwise, running work gets as much time as after the loss of a majority
   */
  Promise promise(long roundTripMillis, boolean fenced) {
    long base = Math.max(MIN_PROMISE_MILLIS, term.toMillis() * 3 / 10);
    long promised = Math.min(term.toMillis(), base + ROUND_TRIPS_PER_PROMISE * roundTripMillis);
    Duration toStop = fenced ? MAX_GRACE_PERIOD : MAX_GRACE_PERIOD.plus(stopTimeout);
    return new Promise(promised, promised + toStop.toMillis());
  }
}
