package io.actormesh.membership.cluster;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.membership.MembershipView;
import io.actormesh.runtime.logging.NonBlockingLogger;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Warns when the cluster has grown too large for its {@code stable-after} setting. In a larger
 * cluster, a change takes longer to reach all members, so nodes with different views could resolve
 * a network partition differently. This concerns only {@code keep-oldest} and {@code down-all}:
 * with the other strategies, the resolver is a fallback that always waits long enough.
 */
final class ClusterSizeMonitor implements Consumer<MembershipView> {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(ClusterSizeMonitor.class);

  private final Duration stableAfter;
  private final Duration acceptablePause;

  @GuardedBy("this") private Duration highestRequired = Duration.ZERO;

  ClusterSizeMonitor(Duration stableAfter, Duration acceptablePause) {
    this.stableAfter = stableAfter;
    this.acceptablePause = acceptablePause;
  }

  /**
   * Logs a warning the first time that the cluster reaches a size that requires a longer {@code
   * stable-after}.
   */
  @Override
  public synchronized void accept(MembershipView view) {
    Duration required = requiredStableAfter(view.members().size());
    if (required.compareTo(highestRequired) > 0) {
      highestRequired = required;
      warning(view.members().size()).ifPresent(LOG::warn);
    }
  }

  /**
   * Returns a warning with a fix if {@code stable-after} is too short for the given number of
   * members.
   */
  Optional<String> warning(int members) {
    Duration required = requiredStableAfter(members);
    return required.compareTo(stableAfter) <= 0
        ? Optional.empty()
        : Optional.of(
            "actormesh.cluster.split-brain.stable-after is too short for a mesh of "
                + members
                + " nodes: "
                + stableAfter.toMillis() / 1000.0
                + " s (expected: at least "
                + required.toSeconds()
                + " s). A brief network delay may split the mesh. Increase the setting on all"
                + " nodes, or remove it if the mesh has fewer than 1000 nodes.");
  }

  private Duration requiredStableAfter(int members) {
    return SplitBrain.requiredStableAfter(members, acceptablePause);
  }
}
