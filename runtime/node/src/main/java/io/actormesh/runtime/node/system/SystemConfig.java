package io.actormesh.runtime.node.system;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.actormesh.membership.lease.Quorum;
import io.actormesh.membership.pekko.MeshReplicator;
import io.actormesh.runtime.config.PekkoOverrides;
import io.actormesh.runtime.durable.partition.KeyedServices;
import io.actormesh.runtime.durable.store.HistoryChanges;
import io.actormesh.runtime.durable.store.StoreVerifier;
import io.actormesh.runtime.memory.ResourceLimits;
import io.actormesh.runtime.node.plan.Hosting;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.node.plan.PlannedStorage;
import io.actormesh.runtime.node.process.RestartTurn;
import io.actormesh.runtime.node.process.ShutdownReasons;
import io.actormesh.runtime.tracing.TracingAgent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.CoordinatedShutdown;

/**
 * Collects all Pekko settings that a node needs. {@link PekkoOverrides} merges them with the
 * application's configuration, and needs a rule for each key.
 */
final class SystemConfig {

  static final String DAEMONIC = "pekko.daemonic";

  static final String DRAIN_ON_TERMINATE =
      "pekko.coordinated-shutdown.run-by-actor-system-terminate";

  private static final String DRAIN_ON_JVM_EXIT =
      "pekko.coordinated-shutdown.run-by-jvm-shutdown-hook";

  private static final String ROLES = "pekko.cluster.roles";

  private static final String DRAIN_TIMEOUT =
      "pekko.coordinated-shutdown.phases.before-service-unbind.timeout";

  private final NodePlan plan;
  private final Map<String, Object> values = new HashMap<>();

  private SystemConfig(NodePlan plan) {
    this.plan = plan;
  }

  /**
   * Returns the mesh's settings, without the application's configuration.
   *
   * @param cluster the settings that cluster membership and discovery need
   */
  static Config of(NodePlan plan, Config cluster, Duration drainTimeout) {
    SystemConfig config = new SystemConfig(plan);
    config.configureShutdown(drainTimeout.plus(RestartTurn.TIMEOUT));
    config.configureCluster();
    config.values.putAll(
        PoolSizes.limits(
            plan.application(),
            Runtime.getRuntime().availableProcessors(),
            ResourceLimits.usableCores()));
    if (TracingAgent.isActive()) {
      // The agent carries a trace only through Pekko's own scheduler, which it knows by name.
      config.values.put(
          "pekko.scheduler.implementation", "org.apache.pekko.actor.LightArrayRevolverScheduler");
      config.values.put("actormesh.dispatchers.admin.type", UntracedDispatcher.class.getName());
    }
    return ConfigFactory.parseMap(config.values, "actormesh node settings")
        .withFallback(plan.state().persistenceConfig(plan.settings()))
        .withFallback(SystemSerializers.overrides(plan))
        .withFallback(config.withReplicator(cluster));
  }

  private void configureShutdown(Duration drainTimeout) {
    // The entire drain runs as one task in the first shutdown phase, so that phase needs at least
    // the full drain timeout.
    Config application = plan.application();
    Duration phaseTimeout =
        application.hasPath(DRAIN_TIMEOUT)
            ? Collections.max(List.of(drainTimeout, application.getDuration(DRAIN_TIMEOUT)))
            : drainTimeout;
    values.put(DRAIN_TIMEOUT, phaseTimeout.toMillis() + "ms");
    // An application with a guardian expects system.terminate() to shut down gracefully, as in
    // Pekko. In other applications, it behaves like a crash.
    values.put(DRAIN_ON_TERMINATE, plan.system().guardian().isPresent());
    // A container such as Spring drains the node from its own shutdown hook. Artery's hook waits
    // only
    // for Pekko's, so it would close the transport before the node can leave the cluster.
    if (!application.getBoolean(DRAIN_ON_JVM_EXIT)) {
      values.put("pekko.jvm-shutdown-hooks", false);
    }
    override(ShutdownReasons.FailedStart.class, "exit-jvm", false);
    override(ShutdownReasons.Closed.class, "exit-jvm", false);
    override(ShutdownReasons.GuardianFailed.class, "exit-code", 1);
    override(ShutdownReasons.LateStartFailed.class, "exit-code", 1);
    override(ShutdownReasons.DatabaseRejected.class, "exit-code", 1);
    // Pekko uses daemon threads, so that a stuck actor system cannot prevent the JVM from exiting.
    // ProcessHold keeps the JVM alive while the node runs.
    values.put(DAEMONIC, true);
    // Registering Pekko's Flight Recorder events takes about 8% of the startup time.
    values.put("pekko.java-flight-recorder.enabled", false);
  }

  private void override(
      Class<? extends CoordinatedShutdown.Reason> reason, String key, Object value) {
    values.put(
        "pekko.coordinated-shutdown.reason-overrides.\"" + reason.getName() + "\"." + key, value);
  }

  private void configureCluster() {
    // The mesh's Joiner contacts the seed nodes. If Pekko had them too, it would also try to join.
    values.put("pekko.cluster.seed-nodes", List.of());
    // The node has a role for each singleton or keyed service that can run on it.
    List<String> roles = new ArrayList<>(plan.application().getStringList(ROLES));
    for (Hosting<?> hosting : plan.hostings()) {
      if (hosting.placement().isSingle()) {
        roles.add(Hosting.singletonRole(hosting.contract().name()));
      }
      if (hosting.keyed().isPresent()) {
        roles.add(KeyedServices.role(hosting.contract().name()));
        // Replicate shard locations to a simple majority of the nodes, even in a small cluster.
        values.put("pekko.cluster.sharding.distributed-data.majority-min-cap", 0);
      }
    }
    if (!PlannedStorage.verifiedServices(plan).isEmpty()) {
      roles.add(StoreVerifier.ROLE);
      roles.add(HistoryChanges.ROLE);
    }
    if (plan.settings().cluster().hasArbiter()) {
      roles.add(Quorum.ARBITER_ROLE);
    }
    values.put(ROLES, roles);
  }

  /**
   * Moves the mesh's Distributed Data settings to a separate replicator, unless the system has the
   * default name. The nodes of such a mesh find its data in Pekko's default replicator.
   */
  private Config withReplicator(Config cluster) {
    String shared = MeshReplicator.PEKKO_SECTION;
    if (plan.system().hasDefaultName()) {
      // Every node needs the registry and the policies.
      return cluster.withValue(shared + ".role", ConfigValueFactory.fromAnyRef(""));
    }
    return cluster.withoutPath(shared).withValue(MeshReplicator.SECTION, cluster.getValue(shared));
  }
}
