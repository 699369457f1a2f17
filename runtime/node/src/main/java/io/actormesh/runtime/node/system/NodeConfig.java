package io.actormesh.runtime.node.system;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.arbiter.ArbiterStore;
import io.actormesh.membership.cluster.ClusterConfig;
import io.actormesh.membership.cluster.ClusterTls;
import io.actormesh.membership.cluster.MembershipSettings;
import io.actormesh.membership.consul.ConsulSetup;
import io.actormesh.membership.database.DatabaseUse;
import io.actormesh.membership.formation.settings.DiscoveryConfig;
import io.actormesh.membership.formation.settings.FormationSettings;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.config.PekkoOverrides;
import io.actormesh.runtime.external.DnsNodeDiscovery;
import io.actormesh.runtime.link.LinkLimits;
import io.actormesh.runtime.link.LinkPeer;
import io.actormesh.runtime.link.LinkSettings;
import io.actormesh.runtime.link.LinkTimes;
import io.actormesh.runtime.link.LinkTls;
import io.actormesh.runtime.link.StreamLimits;
import io.actormesh.runtime.memory.DefaultLimits;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.node.process.RemovalExit;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.jspecify.annotations.Nullable;

/** Derives the configuration of the actor system, membership and links from the node settings. */
public final class NodeConfig {

  /**
   * Extra time added to the sum of the drain steps' timeouts, so that the shutdown phase does not
   * time out before the drain completes.
   */
  private static final Duration DRAIN_MARGIN = Duration.ofSeconds(5);

  private static final Config DNS_DISCOVERY =
      ConfigFactory.parseMap(
          Map.of(
              "pekko.discovery." + DnsNodeDiscovery.METHOD + ".class",
              DnsNodeDiscovery.class.getName()));

  private final NodePlan plan;
  private final NodeSettings settings;
  private final PekkoOverrides overrides;

  NodeConfig(NodePlan plan) {
    this.plan = plan;
    this.settings = plan.settings();
    this.overrides = PekkoOverrides.of(meshSettings(), plan.application());
  }

  /** Returns whether the node keeps the JVM alive after {@code main} has returned. */
  boolean keepsJvmAlive() {
    return !plan.application().getBoolean(SystemConfig.DAEMONIC);
  }

  /** Returns the configuration of the node's actor system. */
  Config system() {
    Config system = PartitionLogFilter.addTo(overrides.config());
    return RemovalExit.of(system).map(exit -> exit.disablePekkoExit(system)).orElse(system);
  }

  /**
   * Returns the handler that exits the JVM after the node is removed from the cluster, or empty if
   * the JVM should keep running.
   */
  public Optional<RemovalExit> removalExit() {
    return RemovalExit.of(overrides.config());
  }

  /** Returns the warnings about Pekko settings of the application that conflict with the mesh. */
  List<Finding> warnings() {
    return overrides.warnings();
  }

  /** Returns the Pekko settings that the mesh needs, without the application's configuration. */
  Config meshSettings() {
    Config cluster =
        DiscoveryConfig.of(formation().method(), settings.cluster().discovery())
            .withFallback(ClusterConfig.of(settings.clusterSettings()))
            .withFallback(DNS_DISCOVERY);
    return SystemConfig.of(plan, cluster, drainTimeout());
  }

  /** Returns the maximum total duration of a drain. */
  Duration drainTimeout() {
    NodeSettings.Drain drain = settings.drain();
    return settings
        .cluster()
        .registry()
        .confirmTimeout()
        .plus(drain.quietPeriod())
        .plus(drain.timeout())
        .plus(settings.tracing().exportTimeout())
        .plus(settings.consul().timeout().multipliedBy(2))
        .plus(DRAIN_MARGIN);
  }

  public MembershipSettings membership(
      InstantSource clock,
      Executor callbacks,
      Optional<ArbiterStore> arbiter,
      Optional<DatabaseUse> database,
      boolean stateful) {
    return new MembershipSettings(
        formation(),
        settings.cluster().registry(),
        clock,
        callbacks,
        settings.policies().directory(),
        arbiter,
        settings.cluster().maxTimeWithoutArbiter(),
        database,
        stateful);
  }

  public FormationSettings formation() {
    NodeSettings.Cluster cluster = settings.cluster();
    return cluster
        .discovery()
        .formation(
            cluster.name(), settings.admin().port(), DnsNodeDiscovery.METHOD, cluster.hasArbiter());
  }

  /** Adds the settings of the classes that Pekko instantiates. */
  ActorSystemSetup addSettingsTo(ActorSystemSetup setup) {
    ActorSystemSetup withConsul = setup.and(new ConsulSetup(settings.consul()));
    return settings.tls().setup().map(withConsul::and).orElse(withConsul);
  }

  public LinkSettings link(Supplier<LinkPeer> self, Optional<ClusterTls> tls) {
    NodeSettings.Link link = settings.link();
    LinkLimits limits = LinkLimits.DEFAULT;
    LinkTimes times = LinkTimes.DEFAULT.tolerating(settings.cluster().heartbeatPause());
    return LinkSettings.of(settings.cluster().name(), self, settings.node().bindHost())
        .withPort(link.bindPort())
        .withConnections(link.connections())
        .withTimes(
            link.deadAfter()
                .map(dead -> times.withSilence(link.silentAfter(), dead))
                .orElseGet(() -> times.withSilence(link.silentAfter()))
                .withConnectTimeout(link.connectTimeout()))
        .withLimits(
            new LinkLimits(
                Math.max(limits.maxPayloadBytes(), plan.maxPayloadBytes()),
                limits.chunkBytes(),
                link.maxReassembly(),
                link.creditCalls(),
                link.creditBytes(),
                Math.max(limits.waitingCalls(), DefaultLimits.JVM.calls()),
                link.writeBufferLow(),
                link.writeBufferHigh(),
                link.maxUnsentReplies()))
        .withStreams(streamLimits(link.stream()))
        .withTls(linkTls(tls));
  }

  public static @Nullable LinkTls linkTls(Optional<ClusterTls> tls) {
    return tls.map(each -> LinkTls.reloading(each.credentials(), each::trust, each::identify))
        .orElse(null);
  }

  private static StreamLimits streamLimits(NodeSettings.LinkStream stream) {
    boolean auto = stream.maxOpen() == DefaultLimits.AUTO;
    return new StreamLimits(
        stream.windowElements(),
        stream.windowBytes(),
        stream.subscribeTimeout(),
        auto ? DefaultLimits.JVM.calls() : stream.maxOpen(),
        auto);
  }

  /** Returns how long a stream waits for a subscriber. */
  public Duration subscribeTimeout() {
    return settings.link().stream().subscribeTimeout();
  }
}
