package io.actormesh.membership.simulation;

import io.actormesh.membership.simulation.GossipState.Status;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** A model of Pekko's split brain resolver with the strategy {@code keep-majority}. */
final class Resolver {

  private record Observation(int observer, int subject) {}

  private final World world;
  private final Node node;
  private GossipState state = GossipState.EMPTY;

  /** The other members that are unreachable or down. */
  private BitSet unreachable = new BitSet();

  private long stableSince;

  Resolver(World world, Node node) {
    this.world = world;
    this.node = node;
  }

  void onChange(GossipState next) {
    BitSet nowUnreachable = Bits.copy(next.unreachable);
    boolean membersChanged = false;
    for (int i = next.members.nextSetBit(0); i >= 0; i = next.members.nextSetBit(i + 1)) {
      Status status = next.status(i);
      if (status == Status.DOWN) {
        nowUnreachable.set(i);
      }
      membersChanged |= status != state.status(i) && (status == Status.UP || next.departing.get(i));
    }
    nowUnreachable.clear(node.index);
    boolean reachabilityChanged =
        !nowUnreachable.equals(Bits.intersection(unreachable, next.members));
    long now = node.scheduler.nowMillis();
    stableSince = membersChanged || reachabilityChanged ? now : stableSince;
    unreachable = nowUnreachable;
    state = next;
  }

  void tick() {
    if (unreachable.isEmpty()) {
      return;
    }
    long now = node.scheduler.nowMillis();
    long stableAfter = node.protocol().resolverStableAfterMillis();
    if (node.cluster.isLeader()
        && node.cluster.status() != Status.JOINING
        && now - stableSince > stableAfter) {
      decide();
    }
  }

  private void decide() {
    List<Observation> all = observations();
    BitSet inCycle = inCycle(all);
    BitSet gossiping = gossiping(all);
    BitSet indirect = Bits.union(inCycle, gossiping);
    if (indirect.isEmpty()) {
      down(losingSide(unreachable), "keep-majority");
      return;
    }
    if (!Bits.containsAll(indirect, unreachable)) {
      // The strategy decides again, without the observations among the indirectly connected nodes.
      List<Observation> rest = new ArrayList<>(all);
      rest.removeIf(o -> state.departing.get(o.observer()) || state.departing.get(o.subject()));
      rest.removeIf(o -> inCycle.get(o.observer()) && inCycle.get(o.subject()));
      rest.removeIf(o -> gossiping.get(o.observer()) && gossiping.get(o.subject()));
      boolean resolved = inCycle(rest).isEmpty() && gossiping(rest).isEmpty();
      indirect.or(resolved ? losingSide(subjects(rest)) : state.members);
    }
    down(indirect, "indirectly connected");
  }

  private List<Observation> observations() {
    List<Observation> all = new ArrayList<>();
    Bits.forEach(
        state.members,
        observer ->
            Bits.forEach(
                Bits.intersection(state.entry(observer).unreachable(), state.members),
                subject -> all.add(new Observation(observer, subject))));
    return all;
  }

  private static BitSet subjects(List<Observation> observations) {
    BitSet subjects = new BitSet();
    observations.forEach(o -> subjects.set(o.subject()));
    return subjects;
  }

  /** Returns the members that are both observers and subjects. */
  private static BitSet inCycle(List<Observation> observations) {
    BitSet observers = new BitSet();
    observations.forEach(o -> observers.set(o.observer()));
    return Bits.intersection(observers, subjects(observations));
  }

  /** Returns both ends of each observation whose subject has seen the current gossip. */
  private BitSet gossiping(List<Observation> observations) {
    BitSet result = new BitSet();
    for (Observation observation : observations) {
      if (node.cluster.gossiper.seen().get(observation.subject())) {
        result.set(observation.observer());
        result.set(observation.subject());
      }
    }
    return result;
  }

  private BitSet losingSide(BitSet otherSide) {
    if (state.voters.isEmpty()) {
      return state.members;
    }
    if (!wins(state.voters, state.voters, otherSide)) {
      return Bits.difference(state.members, otherSide);
    }
    // The other side may have moved joining members to up, and leaving members to exiting.
    BitSet up = new BitSet();
    Bits.forEach(state.voters, i -> up.set(i, state.status(i) == Status.UP));
    boolean certain =
        !up.isEmpty() && wins(up, Bits.difference(state.members, state.departing), otherSide);
    return certain ? otherSide : state.members;
  }

  private boolean wins(BitSet countedHere, BitSet countedThere, BitSet otherSide) {
    int here = Bits.difference(countedHere, otherSide).cardinality();
    int there = Bits.intersection(countedThere, otherSide).cardinality();
    return here == there ? !otherSide.get(world.lowestAddress(countedHere).index) : here > there;
  }

  private void down(BitSet members, String reason) {
    BitSet victims = Bits.difference(members, state.departing);
    if (victims.isEmpty()) {
      return;
    }
    world.trace(node, "resolver decides: " + reason);
    boolean includesSelf = victims.get(node.index);
    victims.clear(node.index);
    Bits.forEach(victims, i -> node.cluster.down(world.node(i)));
    if (includesSelf) {
      node.cluster.down(node);
    }
    stableSince = node.scheduler.nowMillis();
  }
}
