package io.actormesh.membership.simulation;

import io.actormesh.membership.lease.LeaseProtocol;
import io.actormesh.membership.simulation.GossipState.Status;
import java.util.BitSet;
import java.util.List;

/**
 * The join handshake. Discovery and the checks before a join are derived from the state of the
 * network, so a link can still break between a check and the join.
 */
final class Joiner {

  private enum Join {
    REQUEST
  }

  private record Welcome(GossipState state, BitSet seen) {}

  private static final long RETRY_MILLIS = 2_000;
  private static final long TIMEOUT_MILLIS = 60_000;

  private final World world;
  private final Node node;
  private boolean requested;

  Joiner(World world, Node node) {
    this.world = world;
    this.node = node;
  }

  /** Tries to join through a random member, and retries until this node has been welcomed. */
  void join() {
    if (node.cluster.status() != Status.UNKNOWN) {
      return;
    }
    node.scheduler.after(RETRY_MILLIS, this::join);
    List<Node> contacts = world.processes();
    contacts.removeIf(
        other ->
            other.cluster.status() != Status.UP
                || !world.network.reaches(node, other)
                || !other.formation.lease().admitsJoins());
    if (contacts.isEmpty()) {
      return;
    }
    Node contact = contacts.get(world.random.nextInt(contacts.size()));
    if (awaitsRemovalOfFormerProcess(contact, contacts)) {
      return;
    }
    LeaseProtocol lease = node.formation.lease();
    if (!lease.mayJoin()) {
      lease.onMeshFound();
      return;
    }
    if (reachesAll(contact.cluster.state())) {
      world.network.send(node, contact, Join.REQUEST, false);
      if (!requested) {
        requested = true;
        node.scheduler.after(TIMEOUT_MILLIS, this::exitUnlessJoined);
      }
    }
  }

  private boolean awaitsRemovalOfFormerProcess(Node contact, List<Node> probed) {
    probed.forEach(other -> other.formation.lease().onProcessSeen(node.self()));
    GossipState state = contact.cluster.state();
    return Bits.difference(state.members, state.departing).stream()
        .anyMatch(i -> i != node.index && world.node(i).machine == node.machine);
  }

  private boolean reachesAll(GossipState state) {
    BitSet required =
        Bits.difference(state.members, Bits.union(state.unreachable, state.departing));
    return required.stream()
        .mapToObj(world::node)
        .allMatch(other -> other.machine == node.machine || world.network.reaches(node, other));
  }

  private void exitUnlessJoined() {
    if (node.cluster.status().compareTo(Status.JOINING) <= 0) {
      node.exit("exits after the join timeout");
    }
  }

  /** Handles a message of the handshake, and returns false for any other message. */
  boolean receive(Node from, Object message) {
    if (message instanceof Welcome welcome) {
      if (node.cluster.status() == Status.UNKNOWN && welcome.state().members.get(node.index)) {
        node.cluster.start(welcome.state(), welcome.seen());
        node.cluster.gossiper.sendTo(from);
      }
      return true;
    }
    if (message == Join.REQUEST && node.cluster.isRunning()) {
      admit(from);
    }
    return message == Join.REQUEST;
  }

  private void admit(Node joiner) {
    ClusterDaemon cluster = node.cluster;
    GossipState state = cluster.state();
    if (state.departing.get(node.index)) {
      return;
    }
    for (int i = state.members.nextSetBit(0); i >= 0; i = state.members.nextSetBit(i + 1)) {
      if (i != joiner.index && world.node(i).machine == joiner.machine) {
        // Pekko concludes that the earlier process at this address has ended.
        if (state.status(i) != Status.DOWN) {
          cluster.terminate(world.node(i));
          cluster.down(world.node(i));
        }
        return;
      }
    }
    if (!state.members.get(joiner.index)) {
      cluster.gossiper.update(cluster.move(state, joiner.index, Status.JOINING));
    }
    world.network.send(node, joiner, new Welcome(cluster.state(), cluster.gossiper.seen()), false);
  }
}
