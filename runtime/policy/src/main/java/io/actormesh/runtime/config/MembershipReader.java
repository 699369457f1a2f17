package io.actormesh.runtime.config;

import io.actormesh.membership.cluster.ClusterProfile;
import io.actormesh.membership.cluster.SplitBrain;
import io.actormesh.membership.cluster.WithoutMajority;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.membership.registry.RegistrySettings;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads {@code actormesh.cluster}, except for the node's host and its TLS settings. */
final class MembershipReader {

  private static final long KIB = 1024;
  private static final long MIB = 1024 * KIB;
  private static final Duration MIN_DURATION = Duration.ofMillis(10);
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final String FRAME = "max-frame-size";
  private static final String PAUSE = "failure-detector.acceptable-pause";

  private MembershipReader() {}

  /**
   * Reads the section.
   *
   * @param host the host at which other nodes reach this node
   */
  static NodeSettings.Cluster read(StrictConfig cluster, StrictConfig discovery, String host) {
    cluster.delegate("dispatcher"); // Pekko reads this section.
    cluster.declareReadOnly("protocol-version", "its value is determined by the Actormesh release");
    int port = cluster.port("port");
    long frameBytes = cluster.bytes(FRAME, 32 * KIB, 64 * MIB);
    Duration pause = cluster.duration(PAUSE, SECOND, MINUTE.multipliedBy(5));
    return new NodeSettings.Cluster(
        cluster.string("name", TextRule.CLUSTER),
        port,
        cluster.portOr("bind-port", port),
        cluster.choice("profile", ClusterProfile.class),
        splitBrain(cluster),
        heartbeatInterval(cluster, pause),
        pause,
        frameBytes,
        registry(cluster, frameBytes),
        DiscoveryReader.read(discovery, new HostPort(host, port)),
        cluster.choice("arbiter", Map.of("none", false, "postgresql", true)),
        maxTimeWithoutArbiter(cluster));
  }

  private static Optional<Duration> maxTimeWithoutArbiter(StrictConfig cluster) {
    Duration time =
        cluster.durationOr(
            "max-time-without-arbiter",
            Duration.ofSeconds(30),
            Duration.ofDays(1),
            "unlimited",
            Duration.ZERO);
    return time.isZero() ? Optional.empty() : Optional.of(time);
  }

  private static SplitBrain splitBrain(StrictConfig cluster) {
    String strategyKey = "split-brain.strategy";
    String quorumKey = "split-brain.quorum-size";
    String stableKey = "split-brain.stable-after";
    Map<String, String> strategies = new TreeMap<>();
    SplitBrain.STRATEGIES.forEach(name -> strategies.put(name, name));
    String strategy = cluster.choice(strategyKey, strategies);
    int quorum = cluster.integer(quorumKey, 0, 10_000);
    boolean lacksQuorum = strategy.equals("static-quorum") && quorum == 0;
    if (lacksQuorum && cluster.isValid(quorumKey)) {
      cluster.rejectEither(
          quorumKey,
          strategyKey,
          "the static-quorum strategy requires a quorum-size greater than 0",
          "Set " + quorumKey + " to the number of members that form a quorum");
    }
    return new SplitBrain(
        lacksQuorum ? SplitBrain.KEEP_MAJORITY : strategy,
        cluster.duration(stableKey, SECOND, MINUTE.multipliedBy(10)),
        quorum,
        ClusterProfile.provided(cluster.origin(stableKey)),
        withoutMajority(cluster, strategyKey, strategy));
  }

  private static WithoutMajority withoutMajority(
      StrictConfig cluster, String strategyKey, String strategy) {
    String key = "without-majority";
    WithoutMajority choice = cluster.choice(key, WithoutMajority.class);
    if (choice == WithoutMajority.SERVE
        && !strategy.equals(SplitBrain.KEEP_MAJORITY)
        && !strategy.equals("static-quorum")
        && cluster.isValid(key, strategyKey)) {
      cluster.rejectEither(
          key,
          strategyKey,
          "serve requires the strategy keep-majority or static-quorum, but it is " + strategy,
          "Remove one of the two settings");
    }
    return choice == WithoutMajority.AUTO && cluster.isSet(strategyKey)
        ? WithoutMajority.EXIT
        : choice;
  }

  private static Duration heartbeatInterval(StrictConfig cluster, Duration pause) {
    String key = "failure-detector.heartbeat-interval";
    Duration interval = cluster.duration(key, Duration.ofMillis(100), MINUTE);
    if (cluster.isValid(key, PAUSE) && interval.compareTo(pause) >= 0) {
      cluster.rejectEither(
          key,
          PAUSE,
          "heartbeat-interval must be shorter than acceptable-pause",
          "Set " + key + " to less than " + UnitFormat.format(pause));
    }
    return interval;
  }

  private static RegistrySettings registry(StrictConfig cluster, long frameBytes) {
    String entry = "registry.max-entry-size";
    long entryBytes = cluster.bytes(entry, 4 * KIB, 64 * MIB);
    long maxEntryBytes = frameBytes - RegistrySettings.ENVELOPE_BYTES;
    if (cluster.isValid(FRAME, entry) && entryBytes > maxEntryBytes) {
      cluster.rejectEither(
          entry,
          FRAME,
          "registry.max-entry-size ("
              + UnitFormat.formatBytes(entryBytes)
              + ") must be at least "
              + UnitFormat.formatBytes(RegistrySettings.ENVELOPE_BYTES)
              + " smaller than max-frame-size",
          "Set max-entry-size to at most " + UnitFormat.formatBytes(maxEntryBytes));
    }
    return new RegistrySettings(
        cluster.duration("registry.confirm-timeout", Duration.ofMillis(100), MINUTE),
        cluster.duration("registry.resend-interval", MIN_DURATION, MINUTE),
        cluster.duration("registry.stranger-patience", MIN_DURATION, Duration.ofHours(1)),
        entryBytes);
  }
}
