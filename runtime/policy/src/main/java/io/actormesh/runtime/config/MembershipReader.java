package io.actormesh.runtime.config;

import io.actormesh.membership.cluster.ClusterProfile;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * Validates the keys that the cluster-membership module reads. That module stops at the first
 * invalid value, so the keys are also validated here in order to report all configuration errors
 * together.
 */
final class MembershipReader {

  private static final long KIB = 1024;
  private static final long MIB = 1024 * KIB;
  private static final Duration MIN_DURATION = Duration.ofMillis(10);
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final String STRATEGY = "split-brain.strategy";
  private static final String QUORUM = "split-brain.quorum-size";

  private MembershipReader() {}

  static void check(StrictConfig cluster, StrictConfig discovery) {
    cluster.delegate("dispatcher"); // Pekko reads this section.
    cluster.declareReadOnly("protocol-version", "its value is determined by the Actormesh release");
    cluster.choice("profile", ClusterProfile.class);
    checkSplitBrain(cluster);
    checkSizes(cluster);
    checkRegistry(cluster);
    checkDiscovery(discovery);
  }

  private static void checkSplitBrain(StrictConfig cluster) {
    String strategy =
        oneOf(cluster, STRATEGY, "keep-majority", "static-quorum", "keep-oldest", "down-all");
    int quorum = cluster.integer(QUORUM, 0, 10_000);
    if (strategy.equals("static-quorum") && quorum == 0 && cluster.isValid(QUORUM)) {
      cluster.rejectEither(
          QUORUM,
          STRATEGY,
          "the static-quorum strategy requires a quorum-size greater than 0",
          "Set " + QUORUM + " to the number of members that form a quorum");
    }
    String interval = "failure-detector.heartbeat-interval";
    String pause = "failure-detector.acceptable-pause";
    Duration heartbeatInterval = cluster.duration(interval, Duration.ofMillis(100), MINUTE);
    Duration acceptablePause =
        cluster.duration(pause, Duration.ofSeconds(1), MINUTE.multipliedBy(5));
    if (cluster.isValid(interval, pause) && heartbeatInterval.compareTo(acceptablePause) >= 0) {
      cluster.rejectEither(
          interval,
          pause,
          "heartbeat-interval must be shorter than acceptable-pause",
          "Set " + interval + " to less than " + UnitFormat.format(acceptablePause));
    }
  }

  private static void checkSizes(StrictConfig cluster) {
    String frame = "max-frame-size";
    String entry = "registry.max-entry-size";
    long frameBytes = cluster.bytes(frame, 32 * KIB, 64 * MIB);
    long entryBytes = cluster.bytes(entry, 4 * KIB, 64 * MIB);
    if (cluster.isValid(frame, entry) && entryBytes >= frameBytes) {
      cluster.rejectEither(
          entry,
          frame,
          "registry.max-entry-size ("
              + UnitFormat.formatBytes(entryBytes)
              + ") must be smaller than max-frame-size",
          "Set max-entry-size to less than " + UnitFormat.formatBytes(frameBytes));
    }
  }

  private static void checkRegistry(StrictConfig cluster) {
    checkDuration(cluster, "registry.resend-interval", MINUTE);
    checkDuration(cluster, "registry.stranger-patience", Duration.ofHours(1));
  }

  private static void checkDiscovery(StrictConfig discovery) {
    checkDuration(discovery, "seed-timeout", Duration.ofMinutes(5));
    checkDuration(discovery, "lookup-interval", Duration.ofMinutes(5));
    String method = discovery.string("method", TextRule.NAME);
    boolean noSeeds = discovery.stringList("seeds", TextRule.SEED).isEmpty();
    if (method.equals("seeds") && noSeeds && discovery.isValid("method", "seeds")) {
      discovery.rejectEither(
          "seeds",
          "method",
          "the discovery method is seeds, but no seed nodes are configured",
          "Set discovery.seeds or MESH_SEEDS");
    }
    boolean isStatic = method.equals("self") || method.equals("seeds");
    if (!isStatic && !noSeeds && discovery.isValid("method", "seeds")) {
      discovery.rejectEither(
          "seeds",
          "method",
          "seed nodes cannot be combined with the discovery method "
              + method
              + ", because the nodes could form two separate clusters",
          "Remove discovery.seeds and MESH_SEEDS, or set discovery.method = seeds");
    }
    discovery.flag("forms-new");
    discovery.stringList("lost-nodes", TextRule.LINE);
    checkLookup(discovery);
  }

  private static void checkLookup(StrictConfig discovery) {
    discovery.optionalString("name", TextRule.LINE);
    discovery.optionalString("port-name", TextRule.NAME);
    discovery.optionalString("protocol", TextRule.NAME);
    discovery.integer("required-nodes", 1, 1000);
    checkDuration(discovery, "stable-margin", Duration.ofMinutes(5));
    discovery.section("dns").stringList("nameservers", TextRule.LINE);
    StrictConfig kubernetes = discovery.section("kubernetes");
    kubernetes.optionalString("namespace", TextRule.NAME);
    kubernetes.string("pod-label-selector", TextRule.LINE);
  }

  private static void checkDuration(StrictConfig section, String key, Duration max) {
    var unused = section.duration(key, MIN_DURATION, max);
  }

  private static String oneOf(StrictConfig section, String key, String... options) {
    Map<String, String> choices = new TreeMap<>();
    for (String option : options) {
      choices.put(option, option);
    }
    return section.choice(key, choices);
  }
}
