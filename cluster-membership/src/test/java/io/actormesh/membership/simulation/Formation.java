package io.actormesh.membership.simulation;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.formation.rule.SimulatedFormation;
import io.actormesh.membership.formation.rule.SimulatedFormation.Contact;
import io.actormesh.membership.lease.LeaseProtocol;
import io.actormesh.membership.simulation.GossipState.Status;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Connects the production rules for formation and recovery to a simulated process. */
final class Formation implements SimulatedFormation.Environment {

  private static final long ROUND_MILLIS = 1_000;

  /** The maximum time from a round to its action, in which the network can change. */
  private static final long MAX_DELAY_MILLIS = 3_000;

  final SimulatedFormation rules;
  private final World world;
  private final Node node;

  Formation(World world, Node node) {
    this.world = world;
    this.node = node;
    this.rules =
        new SimulatedFormation(
            node.self(),
            node.machine.disk,
            ProductionProtocol.KEEP_MAJORITY,
            ProductionProtocol.TERMS,
            this);
    LeaseProtocol lease = lease();
    if (node.protocol() instanceof ArbiterProtocol protocol) {
      ArbiterProtocol.Settings settings = protocol.settings();
      rules.useArbiter(settings.withoutSeeds(), settings.outsider(), lease);
      lease.onPredecessors(world.endedHoldersOf(node.machine.disk));
    }
    if (rules.wasVoter()) {
      lease.onReady(() -> {});
    }
    node.scheduler.after(ROUND_MILLIS, () -> round(lease));
  }

  private void round(LeaseProtocol lease) {
    node.scheduler.after(ROUND_MILLIS, () -> round(lease));
    if (node.cluster.status() == Status.UNKNOWN) {
      if (lease.hasEnded()) {
        node.exit("exits, because it was revoked before its join");
      } else {
        rules.formIfAllowed();
      }
      return;
    }
    List<NodeId> missing = rules.recover(lease);
    if (!missing.isEmpty()) {
      node.scheduler.after(
          world.random.nextLong(MAX_DELAY_MILLIS), () -> lease.removeMissing(missing));
    }
  }

  @Override
  public LeaseProtocol lease() {
    return node.protocol().lease();
  }

  @Override
  public Map<String, Contact> connectToAll() {
    Map<String, Contact> contacts = new TreeMap<>();
    for (Machine machine : world.machines) {
      Node other = machine.process;
      if (machine != node.machine) {
        contacts.put(
            machine.address,
            other != null && world.network.reaches(node, other) && !other.machine.isStarved()
                ? new Contact(other.formation.rules, false)
                : new Contact(null, isRefused(machine)));
      }
    }
    return contacts;
  }

  @Override
  public SimulatedFormation process(NodeId id) {
    return world.node(id).formation.rules;
  }

  @Override
  public long nowMillis() {
    return world.nowMillis();
  }

  @Override
  public void form() {
    if (!node.isDisplaced()) {
      world.trace(node, "forms a new mesh");
      GossipState state = GossipState.EMPTY.withStatus(node.index, node.index, Status.UP);
      node.cluster.start(state, state.members);
    }
  }

  @Override
  public void exit(String reason) {
    world.trace(node, "downs itself, because " + reason);
    LeaseProtocol lease = lease();
    if (!(lease.isEstablished(node.self()) && node.cluster.status() == Status.UP)) {
      world.invariants.tolerateEndOf(node);
    }
    node.down(node.self());
  }

  /** Hides firewalls from a formation, which by design takes a refusal for a stopped node. */
  private boolean isRefused(Machine machine) {
    return world.network.isRefused(node, machine)
        && (machine.process == null || node.cluster.status() != Status.UNKNOWN);
  }
}
