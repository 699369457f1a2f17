package io.actormesh.membership.simulation;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.simulation.GossipState.Status;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The conversion of a node's gossip to the {@link MembershipView} that its protocol sees. */
final class Views {

  private final World world;
  private final Node node;
  private Member[] members = new Member[0];
  private Map<NodeId, Set<NodeId>> unreachableFor = Map.of();
  private MembershipView view;

  Views(World world, Node node) {
    this.world = world;
    this.node = node;
    this.view = MembershipView.empty(node.self());
  }

  MembershipView current() {
    return view;
  }

  /** Updates the view, and returns whether it has changed. */
  boolean update(GossipState state) {
    members = Arrays.copyOf(members, Math.max(members.length, state.size()));
    List<Member> all = new ArrayList<>(members.length);
    boolean changed = false;
    for (int i = state.members.nextSetBit(0); i >= 0; i = state.members.nextSetBit(i + 1)) {
      MemberStatus status = convert(state.status(i));
      // Pekko never reports the local member as unreachable.
      boolean reachable = i == node.index || !state.unreachable.get(i);
      Member member = members[i];
      if (member == null || member.status() != status || member.reachable() != reachable) {
        Node peer = world.node(i);
        Instant since = Instant.ofEpochMilli(node.wallMillis());
        member = new Member(peer.self(), status, reachable, since, "1", peer.protocol().roles());
        members[i] = member;
        changed = true;
      }
      all.add(member);
    }
    Map<NodeId, Set<NodeId>> observers = observers(state);
    if (!changed && all.size() == view.members().size() && observers.equals(unreachableFor)) {
      return false;
    }
    unreachableFor = observers;
    view = MembershipView.of(view.version() + 1, node.self(), all, observers);
    return true;
  }

  /** Returns the observers of each subject. As in Pekko, terminations are not included. */
  private Map<NodeId, Set<NodeId>> observers(GossipState state) {
    if (state.unreachable.isEmpty()) {
      return Map.of();
    }
    Map<NodeId, Set<NodeId>> observers = new HashMap<>();
    for (int i = state.members.nextSetBit(0); i >= 0; i = state.members.nextSetBit(i + 1)) {
      GossipState.Entry entry = state.entry(i);
      BitSet subjects = entry.unreachable();
      for (int j = subjects.nextSetBit(0); j >= 0; j = subjects.nextSetBit(j + 1)) {
        if (state.members.get(j) && !entry.terminated().get(j)) {
          observers
              .computeIfAbsent(world.node(j).self(), id -> new LinkedHashSet<>())
              .add(world.node(i).self());
        }
      }
    }
    return observers;
  }

  private static MemberStatus convert(Status status) {
    return switch (status) {
      case JOINING -> MemberStatus.JOINING;
      case WEAKLY_UP -> MemberStatus.WEAKLY_UP;
      case UP -> MemberStatus.UP;
      case LEAVING -> MemberStatus.LEAVING;
      case EXITING -> MemberStatus.EXITING;
      case DOWN, REMOVED, UNKNOWN -> MemberStatus.DOWN;
    };
  }
}
