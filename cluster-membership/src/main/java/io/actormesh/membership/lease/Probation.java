package io.actormesh.membership.lease;

import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Advances this node's {@link Standing}, so that nodes that never become ready can neither outvote
 * the others nor cost them their majority. A node is established only once no member can still
 * ignore it, so a group that ignores starting members shares a member with every other majority.
 */
final class Probation {

  private final Voters voters;
  private final LeaseEnvironment environment;
  private final List<Runnable> waiting = new ArrayList<>();
  private boolean wasReady;
  private boolean seenAsUp;
  private long readyAt;
  private volatile Set<NodeId> established = Set.of();

  Probation(Voters voters, LeaseEnvironment environment) {
    this.voters = voters;
    this.environment = environment;
    if (voters.hasProbation()) {
      voters.setStanding(Standing.STARTING);
    }
  }

  /** Records that this node is ready, or was an established member before its restart. */
  void onReady(Runnable onEstablished) {
    waiting.add(onEstablished);
    wasReady = true;
  }

  /**
   * Returns whether the standing has changed.
   *
   * @param formerMembersStopped whether no removed member can still hold a lease
   */
  boolean update(boolean formerMembersStopped, long now) {
    Standing before = voters.standing();
    boolean isUp = voters.electorate().selfStatus() == MemberStatus.UP;
    // A leader that still sees this node as joining could change the mesh without its knowledge.
    seenAsUp = seenAsUp || (isUp && environment.isSeenAsUp());
    if (before == Standing.STARTING
        && (wasReady || !environment.isStarting(voters.self()) || (isUp && isNeeded()))) {
      voters.setStanding(Standing.READY);
      readyAt = now;
    } else if (before == Standing.READY
        && isUp
        && seenAsUp
        && formerMembersStopped
        && isKnownAsReady()) {
      voters.setStanding(Standing.ESTABLISHED);
    }
    if (before == Standing.ESTABLISHED) {
      // The round that announces the standing has been sent by now.
      waiting.forEach(Runnable::run);
      waiting.clear();
    }
    return voters.standing() != before;
  }

  /** Returns whether the mesh has only starting members, as it does when it has just formed. */
  private boolean isNeeded() {
    return voters.peers().stream()
        .noneMatch(peer -> peer.status() == MemberStatus.UP && peer.standing != Standing.STARTING);
  }

  private boolean isKnownAsReady() {
    return voters.peers().stream()
        .allMatch(peer -> peer.status() == MemberStatus.EXITING || peer.link.echoedAt() > readyAt);
  }

  /** Makes the current standings visible to {@link #isEstablished}. */
  void publish() {
    Set<NodeId> next = new HashSet<>();
    if (voters.standing() == Standing.ESTABLISHED) {
      next.add(voters.self());
    }
    voters.peers().stream()
        .filter(peer -> peer.standing == Standing.ESTABLISHED)
        .forEach(peer -> next.add(peer.id));
    established = next;
  }

  /** Returns whether a member is known to be established. Any thread may call this method. */
  boolean isEstablished(NodeId member) {
    return established.contains(member);
  }
}
