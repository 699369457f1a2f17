package io.actormesh.runtime.config;

import static io.actormesh.runtime.config.PekkoAlias.Scope.ADDRESS;
import static io.actormesh.runtime.config.PekkoAlias.Scope.CLUSTER_WIDE;
import static io.actormesh.runtime.config.PekkoAlias.Scope.LOCAL;

import java.util.List;

/** A Pekko setting that has the same meaning as an Actormesh setting. */
record PekkoAlias(String pekkoKey, String meshKey, Scope scope) {

  /**
   * The effect of a setting on other nodes. The scope determines whether using the Pekko key could
   * separate this node from a running mesh.
   */
  enum Scope {
    /** Nodes with different values can share a cluster. */
    LOCAL,
    /** Other nodes may have this node's address in their seed lists. */
    ADDRESS,
    /** A node with a different value cannot join the cluster. */
    CLUSTER_WIDE
  }

  static final String HOSTNAME = "pekko.remote.artery.canonical.hostname";
  static final String BIND_HOSTNAME = "pekko.remote.artery.bind.hostname";
  static final String FRAME_SIZE = "pekko.remote.artery.advanced.maximum-frame-size";
  static final String SEED_NODES = "pekko.cluster.seed-nodes";

  private static final String RESOLVER = "pekko.cluster.split-brain-resolver.";
  private static final String DETECTOR = "pekko.cluster.failure-detector.";

  /**
   * All aliases. Each value is validated together with the preceding ones, so a setting follows the
   * settings that constrain it.
   */
  static final List<PekkoAlias> ALL =
      List.of(
          of(BIND_HOSTNAME, "cluster.bind-host", ADDRESS),
          of(HOSTNAME, "cluster.host", ADDRESS),
          of("pekko.remote.artery.bind.port", "cluster.bind-port", ADDRESS),
          of("pekko.remote.artery.canonical.port", "cluster.port", ADDRESS),
          of(SEED_NODES, "discovery.seeds", ADDRESS),
          of("pekko.cluster.seed-node-timeout", "discovery.seed-timeout", LOCAL),
          of(
              "pekko.cluster.shutdown-after-unsuccessful-join-seed-nodes",
              "discovery.join-timeout",
              LOCAL),
          of(FRAME_SIZE, "cluster.max-frame-size", LOCAL),
          of("pekko.cluster.app-version", "node.version", LOCAL),
          of(
              DETECTOR + "acceptable-heartbeat-pause",
              "cluster.failure-detector.acceptable-pause",
              LOCAL),
          of(DETECTOR + "heartbeat-interval", "cluster.failure-detector.heartbeat-interval", LOCAL),
          of(RESOLVER + "stable-after", "cluster.split-brain.stable-after", LOCAL),
          of(
              RESOLVER + "static-quorum.quorum-size",
              "cluster.split-brain.quorum-size",
              CLUSTER_WIDE),
          of(RESOLVER + "active-strategy", "cluster.split-brain.strategy", CLUSTER_WIDE));

  private static PekkoAlias of(String pekkoKey, String meshKey, Scope scope) {
    return new PekkoAlias(pekkoKey, "actormesh." + meshKey, scope);
  }
}
