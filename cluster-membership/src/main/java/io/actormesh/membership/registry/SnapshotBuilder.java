package io.actormesh.membership.registry;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.RegistrySnapshot;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Builds registry snapshots from the member view and the entries. */
final class SnapshotBuilder {

  private SnapshotBuilder() {}

  /**
   * Returns a snapshot with the entries of the current members. This node's entry is always
   * included, even if the node is not a member.
   */
  static RegistrySnapshot of(long version, NodeEntry own, EntryTable table, MembershipView view) {
    List<Member> members = view.members().stream().filter(SnapshotBuilder::isCurrent).toList();
    Map<NodeId, NodeEntry> entries = new HashMap<>();
    for (Member member : members) {
      table.get(member.id()).ifPresent(entry -> entries.put(entry.id(), entry));
    }
    entries.put(own.id(), own);
    Set<NodeId> unreachable = ids(members, view::isUnreachableFromSelf);
    Set<NodeId> leaving = ids(view.members(), member -> !member.status().isActive());
    return RegistrySnapshot.of(version, own.id(), entries, unreachable, leaving);
  }

  /** Returns whether two snapshots are equal, ignoring their versions. */
  static boolean sameContent(RegistrySnapshot first, RegistrySnapshot second) {
    return first.entries().equals(second.entries())
        && first.unreachable().equals(second.unreachable())
        && first.leaving().equals(second.leaving());
  }

  /**
   * Returns whether the member is not down. Entries of downed members are excluded from snapshots.
   */
  static boolean isCurrent(Member member) {
    return member.status() != MemberStatus.DOWN;
  }

  private static Set<NodeId> ids(Collection<Member> members, Predicate<Member> filter) {
    return members.stream().filter(filter).map(Member::id).collect(Collectors.toSet());
  }
}
