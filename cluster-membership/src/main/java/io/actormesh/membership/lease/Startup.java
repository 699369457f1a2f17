package io.actormesh.membership.lease;

import io.actormesh.membership.NodeId;

/**
 * The time in which a new member may be silent. The member and its peers apply the same rule, so
 * that an isolated member still downs itself at about the time at which they remove it. Waiting
 * costs little, because a starting member gets no calls and no partitions while others are ready.
 */
record Startup(Voters voters, LeaseTerms terms, LeaseEnvironment environment) {

  /** Returns whether the timeouts of a member, which may be this node, have yet to begin. */
  boolean isExcused(NodeId member, long knownSince, long now) {
    // An earlier release would remove the member after its fixed time.
    return now - knownSince < terms.startupTime()
        && !voters.hasEarlierRelease()
        && environment.isStarting(member);
  }
}
