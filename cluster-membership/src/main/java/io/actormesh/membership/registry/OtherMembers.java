package io.actormesh.membership.registry;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Selects members other than this node from a view. */
final class OtherMembers {

  private OtherMembers() {}

  /** Returns the other members that are not down. */
  static Set<NodeId> current(MembershipView view) {
    return others(view, SnapshotBuilder::isCurrent);
  }

  /** Returns the other members that can currently reply. */
  static Set<NodeId> responsive(MembershipView view) {
    return others(view, member -> canReply(member, view));
  }

  /** Returns the other members that are in {@code before} but not in {@code after}. */
  static Set<NodeId> removed(MembershipView before, MembershipView after) {
    return others(before, member -> after.member(member.id()).isEmpty());
  }

  /**
   * Returns whether a reply can be expected from the member. An exiting member is already shutting
   * down, so waiting for it would only cause a delay.
   */
  private static boolean canReply(Member member, MembershipView view) {
    return !view.isUnreachableFromSelf(member)
        && (member.status().isActive() || member.status() == MemberStatus.LEAVING);
  }

  private static Set<NodeId> others(MembershipView view, Predicate<Member> filter) {
    return view.members().stream()
        .filter(filter)
        .map(Member::id)
        .filter(id -> !id.equals(view.self()))
        .collect(Collectors.toSet());
  }
}
