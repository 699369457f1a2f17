package io.actormesh.membership.formation.known;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.lease.Quorum;
import java.util.HashMap;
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
 * @param outdated whether the node may have failed to save a later change
 * @param pending the addresses of the nodes that were joining, starting, leaving or being removed.
 *     The mesh may have continued with or without each of them
 * @param pledges the names of the nodes, by address, that this node has since allowed to continue
 *     the mesh with its vote
 */
public record KnownMesh(
    long changedAt,
    Map<String, String> members,
    boolean outdated,
    Set<String> pending,
    Map<String, String> pledges) {

  /** The value for a node that has no known mesh. */
  public static final KnownMesh NONE = new KnownMesh(0, Map.of());

  public KnownMesh {
    members = Map.copyOf(members);
    // These fields are optional in a saved list.
    pending = Set.copyOf(Objects.requireNonNullElse(pending, Set.of()));
    pledges = Map.copyOf(Objects.requireNonNullElse(pledges, Map.of()));
  }

  /** Creates a list that is up to date. */
  public KnownMesh(long changedAt, Map<String, String> members) {
    this(changedAt, members, false, Set.of(), Map.of());
  }

  public boolean isEmpty() {
    return members.isEmpty();
  }

  /** Returns a copy that is marked as possibly outdated. */
  public KnownMesh asOutdated() {
    return new KnownMesh(changedAt, members, true, pending, pledges);
  }

  /**
   * Returns a copy that marks each member of the view as pending if it is new, not up or not
   * established.
   */
  public KnownMesh withChangesOf(MembershipView view, Predicate<NodeId> established) {
    Set<String> changing = new HashSet<>(pending);
    for (Member member : view.members()) {
      String address = member.id().address();
      if (member.status() != MemberStatus.UP
          || !members.containsKey(address)
          || !established.test(member.id())) {
        changing.add(address);
      }
    }
    return new KnownMesh(changedAt, members, outdated, changing, pledges);
  }

  /**
   * Returns the list to save for a view. With an arbiter, any member can continue the mesh alone,
   * so the list omits its owner, as after a graceful leave. Nodes that restart without the arbiter
   * then do not mistake a majority of this list for a quorum.
   */
  public KnownMesh toSave(MembershipView view) {
    return Quorum.of(view).needsArbiter() ? without(Set.of(view.self().address())) : this;
  }

  public KnownMesh withPledge(String address, String name) {
    Map<String, String> all = new HashMap<>(pledges);
    all.put(address, name);
    return withPledges(all);
  }

  public KnownMesh withPledges(Map<String, String> all) {
    return new KnownMesh(changedAt, members, outdated, pending, all);
  }

  /** Returns whether the list names the address as that of an established member. */
  public boolean hasVoter(String address) {
    return members.containsKey(address) && !pending.contains(address);
  }

  /** Returns the addresses of the members and of the pending nodes. */
  public Stream<String> addresses() {
    return Stream.concat(members.keySet().stream(), pending.stream()).distinct();
  }

  /** Returns the name of the member at an address, or an empty string. */
  public String name(String address) {
    return members.getOrDefault(address, "");
  }

  /** Returns a copy without the permanently lost nodes, which are given by name or address. */
  public KnownMesh without(Set<String> lost) {
    Predicate<String> remains = address -> !lost.contains(address) && !lost.contains(name(address));
    return new KnownMesh(
        changedAt,
        members.keySet().stream()
            .filter(remains)
            .collect(Collectors.toMap(Function.identity(), this::name)),
        outdated,
        pending.stream().filter(remains).collect(Collectors.toSet()),
        pledges.entrySet().stream()
            .filter(pledge -> !lost.contains(pledge.getKey()) && !lost.contains(pledge.getValue()))
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
  }
}
