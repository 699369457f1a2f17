package io.actormesh.membership.simulation;

import io.actormesh.membership.lease.Quorum;
import java.util.Set;
import java.util.TreeSet;

/** The production protocol with an arbiter. Each start of work takes a fencing token. */
final class ArbiterProtocol extends ProductionProtocol {

  private final boolean hasSeeds;

  private ArbiterProtocol(Host host, boolean hasSeeds) {
    super(host);
    this.hasSeeds = hasSeeds;
    protocol.startArbiter(host::exchange);
  }

  static Protocol withoutSeeds(Host host) {
    return new ArbiterProtocol(host, false);
  }

  /** Returns the protocol of a node that keeps its seeds, as it does while the mesh switches. */
  static Protocol withSeeds(Host host) {
    return new ArbiterProtocol(host, true);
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
