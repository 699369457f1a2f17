package io.actormesh.membership.simulation;

import static io.actormesh.membership.arbiter.ArbiterRow.UNLIMITED;

import io.actormesh.membership.formation.settings.OutsiderMode;
import io.actormesh.membership.lease.Quorum;
import java.util.Set;
import java.util.TreeSet;

/** The production protocol with an arbiter. Each start of work takes a fencing token. */
final class ArbiterProtocol extends ProductionProtocol {

  /** The settings that concern the arbiter. */
  record Settings(boolean withoutSeeds, long bound, OutsiderMode outsider) {}

  static final long BOUND_MILLIS = 120_000;

  private final Settings settings;

  private ArbiterProtocol(Host host, Settings settings) {
    super(host);
    this.settings = settings;
    protocol.startArbiter(host::exchange, settings.bound());
  }

  /** Returns the protocol of a node that keeps its seeds, as it does while the mesh switches. */
  static Protocol boundedWithSeeds(Host host) {
    return new ArbiterProtocol(host, new Settings(false, BOUND_MILLIS, OutsiderMode.WAIT));
  }

  /** Returns the protocol with {@code max-time-without-arbiter = unlimited}. */
  static Protocol unbounded(Host host) {
    return new ArbiterProtocol(host, new Settings(true, UNLIMITED, OutsiderMode.WAIT));
  }

  /** Returns the protocol with the default settings. */
  static Protocol bounded(Host host) {
    return new ArbiterProtocol(host, new Settings(true, BOUND_MILLIS, OutsiderMode.WAIT));
  }

  /** Returns the protocol of a successor. */
  static Protocol successor(Host host) {
    return new ArbiterProtocol(host, new Settings(true, BOUND_MILLIS, OutsiderMode.SUCCESSOR));
  }

  Settings settings() {
    return settings;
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
