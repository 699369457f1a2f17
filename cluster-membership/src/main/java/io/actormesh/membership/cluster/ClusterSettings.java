package io.actormesh.membership.cluster;

import io.actormesh.membership.MembershipException;
import java.time.Duration;
import org.apache.pekko.util.Version;

/**
 * The settings of a node's cluster layer.
 *
 * @param address the address for cluster traffic
 * @param version the application version, which is compared when work is placed during an upgrade
 * @param splitBrain the strategy that decides which side survives a network partition
 * @param heartbeatInterval the interval between failure detector heartbeats
 * @param acceptablePause how long heartbeats may be missing, for example during a GC pause, before
 *     a node is suspected
 * @param seedTimeout how long a seed node waits for other seed nodes before it forms a new cluster;
 *     5 s by default
 * @param drainTimeout the maximum duration of this node's drain; the shutdown phases that run the
 *     drain get a slightly longer timeout
 * @param maxFrameBytes the maximum size of a control plane message; 256 KiB by default
 * @param tls whether the nodes use mutual TLS, which needs a {@link TlsSetup}
 * @param exitJvm whether the JVM exits when the actor system terminates, so that an orchestrator
 *     notices
 * @param profile the timing profile, which sets the gossip intervals
 */
public record ClusterSettings(
    ClusterAddress address,
    String version,
    SplitBrain splitBrain,
    Duration heartbeatInterval,
    Duration acceptablePause,
    Duration seedTimeout,
    Duration drainTimeout,
    long maxFrameBytes,
    boolean tls,
    boolean exitJvm,
    ClusterProfile profile) {

  private static final long MIN_FRAME_BYTES = 32 * 1024;

  public ClusterSettings {
    requireVersion(version);
    Preconditions.checkPositive(
        "actormesh.cluster.failure-detector.heartbeat-interval", heartbeatInterval);
    Preconditions.checkPositive(
        "actormesh.cluster.failure-detector.acceptable-pause", acceptablePause);
    Preconditions.checkPositive("actormesh.discovery.seed-timeout", seedTimeout);
    Preconditions.checkPositive("drainTimeout", drainTimeout);
    Preconditions.check(
        maxFrameBytes >= MIN_FRAME_BYTES,
        "actormesh.cluster.max-frame-size: " + maxFrameBytes + " bytes is below the minimum.",
        "Set it to at least 32 KiB.");
  }

  /**
   * Returns settings for tests: the loopback address, a free port, the fast profile, and no JVM
   * exit on termination.
   */
  public static ClusterSettings forTests() {
    return new ClusterSettings(
        ClusterAddress.at("127.0.0.1", 0),
        "0.0.0",
        SplitBrain.keepMajority(Duration.ofSeconds(2)),
        Duration.ofSeconds(1),
        Duration.ofSeconds(3),
        Duration.ofSeconds(2),
        Duration.ofSeconds(5),
        256 * 1024,
        false,
        false,
        ClusterProfile.FAST);
  }

  private static void requireVersion(String version) {
    try {
      Version.apply(version);
    } catch (RuntimeException e) {
      throw new MembershipException(
          "Invalid application version '" + version + "': " + e.getMessage() + ".",
          "Use a format such as 1.4.2 or 1.4.2-RC1 in MESH_VERSION or the configuration.");
    }
  }
}
