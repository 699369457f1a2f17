package io.actormesh.membership.simulation;

import io.actormesh.membership.simulation.GossipState.Status;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * A model of Pekko's heartbeats with a detector that ignores pauses of its own process. Heartbeats
 * are sent as messages only if a fault could delay them.
 */
final class FailureDetector {

  private enum Heartbeat {
    REQUEST,
    RESPONSE
  }

  private static final int MONITORED_MEMBERS = 5;
  private static final long INTERVAL_MILLIS = 1_000;
  private static final long MAX_CLOCK_STEP_MILLIS = 500;

  private final World world;
  private final Node node;
  private GossipState ringState = GossipState.EMPTY;
  private BitSet monitored = new BitSet();
  private long[] heardAt = new long[0];
  private long unpausedMillis;
  private long lastTickAt;

  FailureDetector(World world, Node node) {
    this.world = world;
    this.node = node;
    this.lastTickAt = node.scheduler.nowMillis();
  }

  void tick(boolean sendHeartbeats) {
    long now = node.scheduler.nowMillis();
    unpausedMillis += Math.min(MAX_CLOCK_STEP_MILLIS, now - lastTickAt);
    lastTickAt = now;
    GossipState state = node.cluster.state();
    if (state != ringState) {
      selectMonitored(state);
    }
    GossipState.Entry own = state.entry(node.index);
    long limit = INTERVAL_MILLIS + ProductionProtocol.TERMS.acceptablePause();
    BitSet suspects = null;
    for (int i = monitored.nextSetBit(0); i >= 0; i = monitored.nextSetBit(i + 1)) {
      Node peer = world.node(i);
      if (sendHeartbeats) {
        sendHeartbeat(peer);
      }
      long overdueMillis = unpausedMillis - heardAt[i] - limit;
      boolean wasSuspect = own.unreachable().get(i);
      boolean suspect = overdueMillis > 0 && (wasSuspect || exceedsExtension(peer, overdueMillis));
      if (suspect != wasSuspect && !own.terminated().get(i)) {
        suspects = suspects == null ? Bits.copy(own.unreachable()) : suspects;
        suspects.set(i, suspect);
        world.trace(node, "marks " + peer + (suspect ? " unreachable" : " reachable"));
      }
    }
    if (suspects != null) {
      node.cluster.gossiper.update(state.withObservations(node.index, suspects, own.terminated()));
    }
  }

  private boolean exceedsExtension(Node peer, long overdueMillis) {
    return overdueMillis >= node.protocol().failureDetectorExtensionMillis(peer.machine.address)
        || world.network.isRefused(node, peer);
  }

  private void sendHeartbeat(Node peer) {
    if (world.network.isPrompt(node, peer)
        && peer.cluster.isRunning()
        && !peer.cluster.hasRemoved(node)) {
      heardAt[peer.index] = unpausedMillis;
    } else {
      world.network.sendControl(node, peer, Heartbeat.REQUEST);
    }
  }

  /** Handles a heartbeat, and returns false for any other message. */
  boolean receive(Node from, Object message) {
    if (message == Heartbeat.REQUEST) {
      if (node.cluster.isRunning() || node.cluster.status() == Status.UNKNOWN) {
        world.network.sendControl(node, from, Heartbeat.RESPONSE);
      }
    } else if (message == Heartbeat.RESPONSE && monitored.get(from.index)) {
      heardAt[from.index] = unpausedMillis;
    }
    return message instanceof Heartbeat;
  }

  /** Selects the next nine reachable members on the ring, and some unreachable ones in between. */
  private void selectMonitored(GossipState state) {
    ringState = state;
    BitSet next = new BitSet();
    List<Node> ring = world.ring();
    int position = ring.indexOf(node);
    int reachable = 0;
    for (int step = 1; step < ring.size() && reachable < MONITORED_MEMBERS; step++) {
      int index = ring.get((position + step) % ring.size()).index;
      if (state.members.get(index) && !state.unreachable.get(index)) {
        reachable++;
        next.set(index);
      } else if (state.members.get(index) && next.cardinality() < MONITORED_MEMBERS) {
        next.set(index);
      }
    }
    next.or(Bits.intersection(state.entry(node.index).unreachable(), state.members));
    heardAt = Arrays.copyOf(heardAt, state.size());
    Bits.forEach(Bits.difference(next, monitored), i -> heardAt[i] = unpausedMillis);
    monitored = next;
  }
}
