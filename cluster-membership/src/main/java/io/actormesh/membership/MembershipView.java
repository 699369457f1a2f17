package io.actormesh.membership;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/**
 * An immutable snapshot of the cluster members, as seen by this node. Each change produces a new
 * view with the next version.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class MembershipView {

  /** The default number of members whose failure detectors monitor each node. */
  public static final int MAX_MONITORS = 5;

  private final long version;
  private final NodeId self;
  private final SortedMap<NodeId, Member> members;
  private final Map<NodeId, Set<NodeId>> unreachableFor;
  private final int maxMonitors;

  private MembershipView(
      long version,
      NodeId self,
      SortedMap<NodeId, Member> members,
      Map<NodeId, Set<NodeId>> unreachableFor,
      int maxMonitors) {
    this.maxMonitors = maxMonitors;
    this.version = version;
    this.self = self;
    this.members = Collections.unmodifiableSortedMap(members);
    this.unreachableFor = unreachableFor;
  }

  /** Returns the view of a node that has not joined yet. */
  public static MembershipView empty(NodeId self) {
    return empty(self, MAX_MONITORS);
  }

  /**
   * Returns the view of a node that has not joined yet.
   *
   * @param maxMonitors Pekko's {@code monitored-by-nr-of-members}
   */
  public static MembershipView empty(NodeId self, int maxMonitors) {
    return new MembershipView(0, self, new TreeMap<>(), Map.of(), maxMonitors);
  }

  /**
   * Returns a view of the given members.
   *
   * @param unreachableFor maps each unreachable node to the members that have marked it as
   *     unreachable
   */
  public static MembershipView of(
      long version,
      NodeId self,
      Collection<Member> members,
      Map<NodeId, Set<NodeId>> unreachableFor) {
    SortedMap<NodeId, Member> byId = new TreeMap<>();
    members.forEach(member -> byId.put(member.id(), member));
    return new MembershipView(version, self, byId, Map.copyOf(unreachableFor), MAX_MONITORS);
  }

  /** Returns the version of this view, which increases by one with each change. */
  public long version() {
    return version;
  }

  /** Returns the ID of the local node. */
  public NodeId self() {
    return self;
  }

  /** Returns the local member, or empty if this node has not joined yet or has been removed. */
  public Optional<Member> selfMember() {
    return member(self);
  }

  /** Returns all members, ordered by node ID. */
  public Collection<Member> members() {
    return members.values();
  }

  /** Returns the member with the given ID, or empty if that node is not a member. */
  public Optional<Member> member(NodeId id) {
    return Optional.ofNullable(members.get(id));
  }

  /** Returns the members that at least one other member has marked as unreachable. */
  public Set<NodeId> unreachable() {
    return members.values().stream()
        .filter(member -> !member.reachable())
        .map(Member::id)
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Returns the members that have marked the given node as unreachable. Each node is monitored by
   * only a few members.
   */
  public Set<NodeId> unreachableFor(NodeId id) {
    return unreachableFor.getOrDefault(id, Set.of());
  }

  /**
   * Returns whether this node should expect no response from a member, because this node itself or
   * a majority of the member's monitors has marked it as unreachable. Unlike {@link
   * Member#reachable}, this ignores a faulty node that suspects healthy ones.
   */
  public boolean isUnreachableFromSelf(Member member) {
    if (member.reachable()) {
      return false;
    }
    Set<NodeId> observers = unreachableFor(member.id());
    int monitors = Math.min(members.size() - 1, maxMonitors);
    return observers.contains(self) || observers.size() * 2 > monitors;
  }

  /**
   * Returns the members that prevent cluster convergence. While a member is unreachable and not yet
   * down, joining members cannot move to up and leaving members cannot be removed.
   */
  public Set<NodeId> blockingConvergence() {
    return members.values().stream()
        .filter(member -> !member.reachable() && member.status() != MemberStatus.DOWN)
        .map(Member::id)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns a new view that contains the given member, replacing any member with the same ID. */
  public MembershipView with(Member member) {
    SortedMap<NodeId, Member> changed = new TreeMap<>(members);
    changed.put(member.id(), member);
    return new MembershipView(version + 1, self, changed, unreachableFor, maxMonitors);
  }

  /** Returns this view with another version, for a sequence of views that is derived from it. */
  public MembershipView withVersion(long newVersion) {
    return new MembershipView(newVersion, self, members, unreachableFor, maxMonitors);
  }

  /** Returns a new view without the given member. */
  public MembershipView without(NodeId id) {
    SortedMap<NodeId, Member> changed = new TreeMap<>(members);
    changed.remove(id);
    return new MembershipView(version + 1, self, changed, unreachableFor, maxMonitors);
  }

  /**
   * Returns a new view with the given reachability observations.
   *
   * @param observers maps each unreachable node to the members that have marked it as unreachable
   */
  public MembershipView withUnreachable(Map<NodeId, Set<NodeId>> observers) {
    return new MembershipView(
        version + 1, self, new TreeMap<>(members), Map.copyOf(observers), maxMonitors);
  }

  @Override
  public String toString() {
    return "MembershipView[version=" + version + ", members=" + members.values() + "]";
  }
}
