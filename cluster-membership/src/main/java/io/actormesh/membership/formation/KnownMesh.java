package io.actormesh.membership.formation;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The members of the mesh as a node last saw them.
 *
 * @param changedAt the wall-clock time of the last membership change, in milliseconds. All members
 *     record a change at about the same time, so the most recent record is authoritative
 * @param members the names of the members that could keep the mesh running, by cluster address
 * @param outdated whether the node may have failed to save a later change. Older releases ignore
 *     this field
 * @param pending the addresses of the nodes that were joining, leaving or being removed. The mesh
 *     may have continued with or without each of them. Older releases ignore this field
 */
public record KnownMesh(
    long changedAt, Map<String, String> members, boolean outdated, Set<String> pending) {

  /** The value for a node that has no known mesh. */
  static final KnownMesh NONE = new KnownMesh(0, Map.of());

  public KnownMesh {
    members = Map.copyOf(members);
    // The list of an older release has no such field.
    pending = Set.copyOf(Objects.requireNonNullElse(pending, Set.of()));
  }

  /** Creates a list that is up to date. */
  public KnownMesh(long changedAt, Map<String, String> members) {
    this(changedAt, members, false, Set.of());
  }

  boolean isEmpty() {
    return members.isEmpty();
  }

  /** Returns a copy that is marked as possibly outdated. */
  KnownMesh asOutdated() {
    return new KnownMesh(changedAt, members, true, pending);
  }

  /** Returns a copy that marks each member of the view as pending if it is new or not up. */
  KnownMesh withChangesOf(MembershipView view) {
    Set<String> changing = new HashSet<>(pending);
    for (Member member : view.members()) {
      String address = member.id().address();
      if (member.status() != MemberStatus.UP || !members.containsKey(address)) {
        changing.add(address);
      }
    }
    return new KnownMesh(changedAt, members, outdated, changing);
  }

  /** Returns the addresses of the members and of the pending nodes. */
  Stream<String> addresses() {
    return Stream.concat(members.keySet().stream(), pending.stream()).distinct();
  }

  /** Returns the name of the member at an address, or an empty string. */
  String name(String address) {
    return members.getOrDefault(address, "");
  }

  /** Returns a copy without the permanently lost nodes, which are given by name or address. */
  KnownMesh without(Set<String> lost) {
    Predicate<String> remains = address -> !lost.contains(address) && !lost.contains(name(address));
    return new KnownMesh(
        changedAt,
        members.keySet().stream()
            .filter(remains)
            .collect(Collectors.toMap(Function.identity(), this::name)),
        outdated,
        pending.stream().filter(remains).collect(Collectors.toSet()));
  }
}
