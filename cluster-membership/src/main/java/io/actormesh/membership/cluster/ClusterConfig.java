package io.actormesh.membership.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.lease.LeaseTerms;
import io.actormesh.runtime.time.ControlExecutor;
import io.actormesh.runtime.time.TicklessScheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Builds the actor system's configuration from {@link ClusterSettings}. The result must take
 * precedence over all other configuration: {@code
 * ClusterConfig.of(settings).withFallback(ConfigFactory.load())}.
 */
public final class ClusterConfig {

  private static final Duration PHASE_MARGIN = Duration.ofSeconds(5);

  /**
   * The timeout for starting the logger and for binding the cluster port. Pekko's defaults of 3 and
   * 5 seconds can be exceeded when several JVMs start on one machine.
   */
  private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration HANDOFF_TIMEOUT = Duration.ofSeconds(3);

  private static final Duration NEVER = Duration.ofDays(3_650);

  private static final int STARTUP_FAILURE_EXIT_CODE = 1;

  private static final String DISPATCHER = "actormesh.cluster.dispatcher";

  private final Map<String, Object> values = new HashMap<>();

  private ClusterConfig() {}

  /**
   * Returns the Pekko configuration derived from the settings, plus the fixed values that every
   * node needs.
   */
  public static Config of(ClusterSettings settings) {
    ClusterConfig config = new ClusterConfig();
    config.configureActors();
    config.configureRemoting(settings);
    config.configureCluster(settings);
    config.configureDistributedData();
    config.configureFailureHandling(settings);
    config.configureShutdown(settings);
    config.configureIntervals(settings.profile());
    return ConfigFactory.parseMap(config.values, "actormesh cluster settings");
  }

  private void configureActors() {
    put("pekko.actor.provider", "cluster");
    put("pekko.actor.allow-java-serialization", "off");
    put("pekko.scheduler.implementation", TicklessScheduler.class.getName());
    put("pekko.actor.internal-dispatcher.executor", ControlExecutor.ForkJoin.class.getName());
    put("pekko.fail-mixed-versions", "on");
    put("pekko.log-dead-letters-during-shutdown", "off");
    // A longer timeout prevents startup failures on a heavily loaded machine.
    put("pekko.logger-startup-timeout", STARTUP_TIMEOUT);
  }

  private void configureRemoting(ClusterSettings settings) {
    String artery = "pekko.remote.artery.";
    put(
        "pekko.remote.default-remote-dispatcher.executor",
        ControlExecutor.ForkJoin.class.getName());
    ClusterAddress address = settings.address();
    put(artery + "canonical.hostname", address.host());
    put(artery + "canonical.port", address.port());
    put(artery + "bind.hostname", address.bindHost());
    put(artery + "bind.port", address.bindPort());
    put(artery + "bind.bind-timeout", STARTUP_TIMEOUT);
    put(artery + "advanced.maximum-frame-size", settings.maxFrameBytes());
    put(artery + "log-frame-size-exceeding", "32KiB");
    // Propagating harmless quarantine events is known to have shut down entire clusters.
    put(artery + "propagate-harmless-quarantine-events", "off");
    // A handshake that times out can quarantine its peer, which then leaves the cluster. A starved
    // node needs more than Pekko's default of 20 s.
    put(artery + "advanced.handshake-timeout", "5m");
    // Pekko's default of 6 h would quarantine the members on both sides of a long partition, so all
    // of them would exit after its repair. The removal of a member still ends the redelivery.
    put(artery + "advanced.give-up-system-message-after", "365d");
    // A starved node would otherwise close new connections before it gets to read them.
    put("pekko.io.tcp.register-timeout", "5m");
    // Artery repeats the handshake before a message, in case the peer has restarted. At Pekko's
    // default of 1 s, that triples the messages of an idle mesh. A restarted node begins its own.
    put(artery + "advanced.inject-handshake-interval", "30s");
    put(artery + "transport", settings.tls() ? "tls-tcp" : "tcp");
    if (settings.tls()) {
      put(artery + "ssl.ssl-engine-provider", ClusterTlsEngines.class.getName());
    }
  }

  private void configureCluster(ClusterSettings settings) {
    String cluster = "pekko.cluster.";
    put(cluster + "app-version", settings.version());
    put(cluster + "seed-node-timeout", settings.seedTimeout());
    // Joiner enforces the join timeout instead, and reports which contact points it tried.
    put(cluster + "shutdown-after-unsuccessful-join-seed-nodes", "off");
    // A node that restarts right after a crash is rejected until its previous incarnation is
    // removed. The first join attempt triggers that removal, so retry sooner than Pekko's default
    // of 10 s.
    put(cluster + "retry-unsuccessful-join-after", "2s");
    put(cluster + "jmx.multi-mbeans-in-same-jvm", "on");
    // A dedicated dispatcher keeps heartbeats flowing when the application's threads are starved.
    put(cluster + "use-dispatcher", DISPATCHER);
    // The split brain resolver ignores use-dispatcher, and would tick on the application's threads.
    put("pekko.actor.deployment.\"/cluster/core/daemon/downingProvider\".dispatcher", DISPATCHER);
    // MemberLog already logs one line for each membership event.
    put(cluster + "log-info", "off");
  }

  /** Configures Distributed Data, which delivers registry entries when direct delivery fails. */
  private void configureDistributedData() {
    String data = "pekko.cluster.distributed-data.";
    put(data + "gossip-interval", "2s");
    put(data + "notify-subscribers-interval", "500ms");
    put(data + "use-dispatcher", DISPATCHER);
    // Entries of tens of kilobytes are normal, because they contain the service schemas.
    put(data + "log-data-size-exceeding", "64KiB");
  }

  private void configureFailureHandling(ClusterSettings settings) {
    String detector = "pekko.cluster.failure-detector.";
    put(detector + "implementation-class", PauseAwareFailureDetector.class.getName());
    put(detector + "heartbeat-interval", settings.heartbeatInterval());
    put(detector + "acceptable-heartbeat-pause", settings.acceptablePause());
    // The deviation is small, because the acceptable pause already allows for late heartbeats.
    put(detector + "min-std-deviation", "50ms");
    String resolver = "pekko.cluster.split-brain-resolver.";
    SplitBrain splitBrain = settings.splitBrain();
    put(
        "pekko.cluster.downing-provider-class",
        "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider");
    put(resolver + "active-strategy", splitBrain.strategy());
    Duration pause = settings.acceptablePause();
    Duration shutdownAfter = splitBrain.shutdownAfter(pause);
    put(LeaseActor.DISPATCHER + ".type", "Dispatcher");
    put(LeaseActor.DISPATCHER + ".fork-join-executor.parallelism-min", 1);
    put(LeaseActor.DISPATCHER + ".fork-join-executor.parallelism-max", 1);
    put(LeaseTerms.STABLE_AFTER, splitBrain.stableAfter());
    put(LeaseTerms.SHUTDOWN_AFTER, shutdownAfter);
    put(WithoutMajority.KEY, splitBrain.withoutMajority().name());
    if (splitBrain.isCountBased()) {
      // The lease protocol removes nodes. The resolver, which would down both ends of a broken
      // link, remains the downing provider because a node with another provider cannot join.
      LeaseTerms terms =
          new LeaseTerms(
              pause.toMillis(),
              splitBrain.stableAfter().toMillis(),
              shutdownAfter.toMillis(),
              true);
      // The resolver would down its whole side, which can include nodes that are to keep serving.
      put(
          resolver + "stable-after",
          splitBrain.withoutMajority() == WithoutMajority.EXIT
              ? Duration.ofMillis(terms.backstopAfter())
              : NEVER);
      put(resolver + "down-all-when-unstable", "off");
      // The protocol tests every link, so Pekko's default of 9 would only add messages.
      put(detector + "monitored-by-nr-of-members", MembershipView.MAX_MONITORS);
      // A node whose port refuses connections may be only isolated, and needs this long to down
      // itself.
      put("pekko.cluster.down-removal-margin", pause.plus(shutdownAfter));
    } else {
      put(resolver + "stable-after", shutdownAfter);
      put(resolver + "down-all-when-unstable", splitBrain.unstableAfter(pause));
    }
    if (splitBrain.strategy().equals(SplitBrain.STATIC_QUORUM)) {
      put(resolver + "static-quorum.quorum-size", splitBrain.quorumSize());
    }
  }

  private void configureShutdown(ClusterSettings settings) {
    String coordinated = "pekko.coordinated-shutdown.";
    put(coordinated + "exit-jvm", settings.exitJvm() ? "on" : "off");
    // Exit with the same code as the JVM does when the main method throws an exception during
    // startup.
    setExitCode("ClusterJoinUnsuccessfulReason", STARTUP_FAILURE_EXIT_CODE);
    setExitCode("IncompatibleConfigurationDetectedReason", STARTUP_FAILURE_EXIT_CODE);
    // The node drains in the first of these phases and completes its in-flight requests in the
    // second.
    Duration phaseTimeout = settings.drainTimeout().plus(PHASE_MARGIN);
    put(coordinated + "phases.before-service-unbind.timeout", phaseTimeout);
    put(coordinated + "phases.service-requests-done.timeout", phaseTimeout);
    // A short timeout is enough: singleton services have already moved in an earlier phase, and
    // when all nodes leave together, the last node has no peer to hand off to.
    put(coordinated + "phases.cluster-exiting.timeout", HANDOFF_TIMEOUT);
  }

  private void setExitCode(String reason, int code) {
    String type = "org.apache.pekko.actor.CoordinatedShutdown$" + reason + "$";
    put(
        "pekko.coordinated-shutdown.reason-overrides.\"" + type + "\".exit-code",
        Integer.valueOf(code));
  }

  /**
   * Sets the intervals of gossip and of the periodic cluster tasks. Handling a crash takes several
   * of these steps in sequence, so short intervals speed up recovery. They cost little, because the
   * checks are cheap and gossip about an unchanged state is small.
   */
  private void configureIntervals(ClusterProfile profile) {
    boolean fast = profile == ClusterProfile.FAST;
    put("pekko.cluster.gossip-interval", fast ? "200ms" : "500ms");
    put("pekko.cluster.leader-actions-interval", fast ? "200ms" : "250ms");
    put("pekko.cluster.unreachable-nodes-reaper-interval", fast ? "200ms" : "250ms");
    if (fast) {
      put("pekko.cluster.periodic-tasks-initial-delay", "200ms");
      put("pekko.cluster.distributed-data.gossip-interval", "200ms");
      put("pekko.cluster.distributed-data.notify-subscribers-interval", "100ms");
    }
  }

  private void put(String path, Object value) {
    values.put(path, value);
  }

  private void put(String path, Duration value) {
    values.put(path, value.toMillis() + "ms");
  }
}
