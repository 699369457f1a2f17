package io.actormesh.router.traffic;

import java.util.Optional;

/**
 * The names of the traffic rule targets that denote a cluster, such as {@code cluster/west}. A
 * group name cannot contain a slash, so these names never collide with a group or a label.
 */
public final class ClusterTarget {

  private static final String PREFIX = "cluster/";

  /** The target that consists of all endpoints in the caller's own cluster. */
  public static final String LOCAL = PREFIX + "local";

  private ClusterTarget() {}

  /** Returns the target name of a cluster. */
  public static String of(String cluster) {
    return PREFIX + cluster;
  }

  /** Returns whether the target denotes the local cluster or a remote cluster. */
  public static boolean isCluster(String target) {
    return target.startsWith(PREFIX) && target.indexOf(':') < 0;
  }

  /** Returns the name of the remote cluster that the target denotes, if any. */
  public static Optional<String> remoteCluster(String target) {
    return isCluster(target) && !target.equals(LOCAL)
        ? Optional.of(target.substring(PREFIX.length()))
        : Optional.empty();
  }
}
