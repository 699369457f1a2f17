package io.actormesh.membership.lease;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import java.util.List;

/**
 * The voters whose consent a lease or a removal needs in one view.
 *
 * <p>A member without the arbiter joins and leaves through a status that selects {@link #BOTH}.
 * Pekko ends such a status only after all members have seen it, so two members never use {@link
 * #MAJORITY} and {@link #ARBITER} at the same time.
 */
public enum Quorum {
  /** A majority of the members. */
  MAJORITY,
  /** Both of the other quorums. */
  BOTH,
  /**
   * For a lease, the arbiter, or all other members within a {@link LeaseBound}. For a removal, the
   * arbiter and one member.
   */
  ARBITER;

  /** The cluster role of the nodes that use the arbiter. */
  public static final String ARBITER_ROLE = "actormesh-arbiter-1";

  /** Returns the quorum of the node that has the view. */
  public static Quorum of(MembershipView view) {
    if (view.selfMember().filter(Quorum::usesArbiter).isEmpty()) {
      return MAJORITY;
    }
    List<Member> others = view.members().stream().filter(member -> !usesArbiter(member)).toList();
    if (others.isEmpty()) {
      return ARBITER;
    }
    return others.stream().anyMatch(member -> member.status() == MemberStatus.UP) ? MAJORITY : BOTH;
  }

  /** Returns whether a member is configured to use the arbiter. */
  public static boolean usesArbiter(Member member) {
    return member.roles().contains(ARBITER_ROLE);
  }

  public boolean needsMajority() {
    return this != ARBITER;
  }

  public boolean needsArbiter() {
    return this != MAJORITY;
  }
}
