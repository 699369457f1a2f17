package io.actormesh.membership.lease;

import io.actormesh.membership.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * The members that are in their startup grace period. A member and its peers apply the same rule,
 * so that an isolated member still downs itself at about the time at which they remove it. Waiting
 * costs little, because a starting member gets no calls and no partitions while others are ready.
 */
final class Startup {

  private final Voters voters;
  private final LeaseTerms terms;
  private final LeaseEnvironment environment;
  private volatile List<NodeId> excused = List.of();

  Startup(Voters voters, LeaseTerms terms, LeaseEnvironment environment) {
    this.voters = voters;
    this.terms = terms;
    this.environment = environment;
  }

  void update(long now) {
    List<NodeId> starting = new ArrayList<>();
    // The resolver of another strategy removes a member after a fixed time.
    if (voters.isCountBased()) {
      addIfStarting(voters.self(), now - voters.joinedAt(), starting);
      for (Peer peer : voters.peers()) {
        addIfStarting(peer.id, now - peer.link.createdAt(), starting);
      }
    }
    excused = starting;
  }

  private void addIfStarting(NodeId member, long knownFor, List<NodeId> starting) {
    if (knownFor < terms.startupTime() && environment.isStarting(member)) {
      starting.add(member);
    }
  }

  /** Returns whether a member, which may be this node, may be silent. */
  boolean excuses(NodeId member) {
    return excused.contains(member);
  }

  /** Returns whether either end of a link may be silent. Any thread may call this method. */
  boolean excusesLinkTo(String address) {
    for (NodeId member : excused) {
      if (member.address().equals(address) || member.equals(voters.self())) {
        return true;
      }
    }
    return false;
  }
}
