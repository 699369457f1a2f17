package io.actormesh.membership.simulation;

import java.util.BitSet;

/** A node's version of the gossip, and its exchange with random members. */
final class Gossiper {

  /** A gossip message. The seen set is never modified. */
  record Envelope(Node to, GossipState state, BitSet seen) {}

  private static final double PREFER_UNSEEN_PROBABILITY = 0.8;

  /** The number of members from which the gossip exceeds an MTU of 1,400 bytes. */
  private static final int LARGE_GOSSIP_MEMBERS = 20;

  private final World world;
  private final Node node;
  private final Runnable onChange;
  private GossipState state = GossipState.EMPTY;
  private BitSet seen = new BitSet();

  Gossiper(World world, Node node, Runnable onChange) {
    this.world = world;
    this.node = node;
    this.onChange = onChange;
  }

  GossipState state() {
    return state;
  }

  BitSet seen() {
    return seen;
  }

  /** Replaces the state with a version that no other node has seen. */
  void update(GossipState next) {
    adopt(next, new BitSet());
  }

  void adopt(GossipState next, BitSet seenByOthers) {
    state = next;
    seen = Bits.copy(seenByOthers);
    seen.set(node.index);
    onChange.run();
  }

  /** Runs one round. An idle mesh sends nothing, because its gossip would have no effect. */
  void tick() {
    if (Bits.containsAll(seen, state.members)) {
      return;
    }
    gossip();
    if (!state.departing.isEmpty() || seen.cardinality() < state.members.cardinality() / 2) {
      node.scheduler.after(167, this::gossip);
      node.scheduler.after(333, this::gossip);
    }
  }

  /** Sends the state to one member, preferably to one that has not seen it. */
  void gossip() {
    BitSet targets = targets();
    if (world.random.nextDouble() < PREFER_UNSEEN_PROBABILITY && !Bits.containsAll(seen, targets)) {
      targets.andNot(seen);
    }
    sendToRandom(targets, 1);
  }

  /** Sends the state to five members, as a node does before it shuts down. */
  void spread() {
    sendToRandom(targets(), 5);
  }

  private BitSet targets() {
    BitSet targets = Bits.difference(state.members, state.entry(node.index).unreachable());
    targets.clear(node.index);
    return targets;
  }

  private void sendToRandom(BitSet targets, int count) {
    for (int sent = 0; sent < count && !targets.isEmpty(); sent++) {
      int target = targets.nextSetBit(0);
      for (int skip = world.random.nextInt(targets.cardinality()); skip > 0; skip--) {
        target = targets.nextSetBit(target + 1);
      }
      targets.clear(target);
      sendTo(world.node(target));
    }
  }

  void sendTo(Node peer) {
    if (isPeer(peer)) {
      boolean large = state.members.cardinality() >= LARGE_GOSSIP_MEMBERS && !seen.get(peer.index);
      world.network.send(node, peer, new Envelope(peer, state, seen), large);
    }
  }

  void receive(Node from, Envelope remote) {
    if (remote.to() != node || !isPeer(from) || !remote.state().members.get(node.index)) {
      return;
    }
    boolean hasLocalChanges = !remote.state().includes(state);
    if (!state.includes(remote.state())) {
      if (hasLocalChanges) {
        update(state.merge(remote.state()));
      } else {
        adopt(remote.state(), remote.seen());
      }
    } else if (!hasLocalChanges) {
      seen = Bits.union(seen, remote.seen());
    }
    if (hasLocalChanges || !seen.equals(remote.seen())) {
      sendTo(from);
    }
  }

  /**
   * Returns whether to exchange gossip with a node. Pekko ignores those that it suspects itself.
   */
  private boolean isPeer(Node other) {
    return other != node
        && node.cluster.isRunning()
        && state.members.get(other.index)
        && !state.entry(node.index).unreachable().get(other.index);
  }
}
