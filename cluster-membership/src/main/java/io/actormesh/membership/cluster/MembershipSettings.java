package io.actormesh.membership.cluster;

import io.actormesh.membership.arbiter.ArbiterStore;
import io.actormesh.membership.database.DatabaseUse;
import io.actormesh.membership.formation.settings.FormationSettings;
import io.actormesh.membership.registry.RegistrySettings;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * The settings of a node's membership.
 *
 * @param formation the settings for joining or forming a cluster
 * @param registry the timeouts and limits of the registry
 * @param clock the clock for timestamps and log messages; never compared with another node's clock
 * @param callbacks the executor that completes all futures of {@link Membership} and its registry
 * @param directory the directory in which the node persists the member list across restarts, or
 *     empty to persist nothing. Nodes must not share a directory
 * @param arbiter the voter outside the mesh, which the membership closes. The node must then have
 *     the role {@link io.actormesh.membership.lease.Quorum#ARBITER_ROLE}
 * @param maxTimeWithoutArbiter the time after the last renewal at which the lease ends even if all
 *     members confirm it, or empty for no limit
 * @param database the database that the node shares with other processes
 * @param stateful whether the node hosts singleton or keyed services, which need its link port
 */
public record MembershipSettings(
    FormationSettings formation,
    RegistrySettings registry,
    InstantSource clock,
    Executor callbacks,
    Optional<Path> directory,
    Optional<ArbiterStore> arbiter,
    Optional<Duration> maxTimeWithoutArbiter,
    Optional<DatabaseUse> database,
    boolean stateful) {

  /** Creates settings that do not persist the member list, and have no database. */
  public MembershipSettings(
      FormationSettings formation,
      RegistrySettings registry,
      InstantSource clock,
      Executor callbacks) {
    this(
        formation,
        registry,
        clock,
        callbacks,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false);
  }
}
