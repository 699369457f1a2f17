package io.actormesh.membership.simulation;

import io.actormesh.membership.lease.Quorum;
import java.util.Set;
import java.util.TreeSet;

/** The production protocol with an arbiter. Each start of work takes a fencing token. */
final class ArbiterProtocol extends ProductionProtocol {

  private final boolean hasSeeds;
  private final boolean replacesSilentNodes;

  private ArbiterProtocol(Host host, boolean hasSeeds, boolean replacesSilentNodes) {
    super(host);
    this.hasSeeds = hasSeeds;
    this.replacesSilentNodes = replacesSilentNodes;
    protocol.startArbiter(host::exchange);
  }

  static Protocol withoutSeeds(Host host) {
    return new ArbiterProtocol(host, false, true);
  }

  /** Returns the protocol of a node that keeps its seeds, as it does while the mesh switches. */
  static Protocol withSeeds(Host host) {
    return new ArbiterProtocol(host, true, true);
  }

  /** Returns the protocol of a node with {@code replace-silent-nodes = off}. */
  static Protocol sparingSilentNodes(Host host) {
    return new ArbiterProtocol(host, false, false);
  }

  boolean replacesSilentNodes() {
    return replacesSilentNodes;
  }

  boolean hasSeeds() {
    return hasSeeds;
  }

  @Override
  public Set<String> roles() {
    Set<String> roles = new TreeSet<>(super.roles());
    roles.add(Quorum.ARBITER_ROLE);
    return roles;
  }

  @Override
  public void beforeStart(Runnable start) {
    protocol.nextFencingToken(token -> start.run());
  }
}
