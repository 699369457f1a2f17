package io.actormesh.membership.lease;

import static io.actormesh.membership.lease.LeaseClock.NEVER;

/** The arbiter's support of this node, which is the counterpart of a {@link Peer}. */
final class ArbiterVote {

  final Confirmation confirmation = new Confirmation();

  /** The limit of a lease without the arbiter, which {@link LeaseBound} maintains. */
  final Confirmation bound = new Confirmation();

  /** Whether this node's row is that of a voter. */
  boolean admitted;

  /** The time at which this node sent the latest request that was confirmed. */
  long confirmedAt = NEVER;

  /** The highest fencing token that a confirmed request has stored. */
  long token = NEVER;
}
