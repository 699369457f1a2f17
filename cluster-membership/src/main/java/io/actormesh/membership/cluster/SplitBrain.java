package io.actormesh.membership.cluster;

import io.actormesh.membership.quorum.Majority;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;

/**
 * The split brain settings, which decide which side of a network partition removes the other.
 *
 * @param strategy {@code keep-majority}, {@code static-quorum}, {@code keep-oldest} or {@code
 *     down-all}
 * @param stableAfter how long a member must be suspected before it is removed
 * @param quorumSize the number of members in a quorum, used only by {@code static-quorum}. The
 *     cluster must never have more than {@code 2 * quorumSize - 1} members
 * @param auto whether {@code stableAfter} is the profile's default, which must suit every mesh size
 * @param withoutMajority what this node does on the losing side
 */
public record SplitBrain(
    String strategy,
    Duration stableAfter,
    int quorumSize,
    boolean auto,
    WithoutMajority withoutMajority) {

  /** The strategy in which the larger side continues the mesh. */
  public static final String KEEP_MAJORITY = Majority.KEEP_MAJORITY;

  static final String STATIC_QUORUM = Majority.STATIC_QUORUM;

  /**
   * The number of successive crashes to tolerate, each within {@code stable-after} of the previous
   * crash. Four is the largest minority of nine nodes.
   */
  private static final int MAX_SUCCESSIVE_CRASHES = 4;

  /** The size up to which every node monitors all others. */
  private static final int SMALL_MESH = 9;

  private static final int LARGE_MESH = 999;

  /** The time for a node to start monitoring further members, or for ten rounds of gossip. */
  private static final Duration SPREAD_TIME = Duration.ofSeconds(5);

  /** The names of all strategies. */
  public static final Set<String> STRATEGIES =
      Set.of(KEEP_MAJORITY, STATIC_QUORUM, "keep-oldest", "down-all");

  public SplitBrain {
    String key = "actormesh.cluster.split-brain";
    Preconditions.check(
        STRATEGIES.contains(strategy),
        key + ".strategy: unknown strategy '" + strategy + "'.",
        "Set it to one of " + new TreeSet<>(STRATEGIES) + ".");
    Preconditions.checkPositive(key + ".stable-after", stableAfter);
    Preconditions.check(
        !strategy.equals(STATIC_QUORUM) || quorumSize > 0,
        key + ".quorum-size: " + quorumSize + " (expected: > 0).",
        "Set it to more than half the number of nodes.");
  }

  /**
   * Returns the shortest safe {@code stable-after} of Pekko's resolver. A node monitors at most
   * nine members, and others only when those are unreachable, so the resolver must wait for a
   * second round of failure detection. The default of 10 s is also the 20 rounds of gossip that
   * Pekko recommends from 100 nodes.
   */
  static Duration requiredStableAfter(int members, Duration acceptablePause) {
    return members <= SMALL_MESH
        ? Duration.ZERO
        : acceptablePause.plus(SPREAD_TIME.multipliedBy(members <= LARGE_MESH ? 1 : 2));
  }

  /**
   * Returns how long the losing side of a partition waits before it shuts down. It cannot change
   * while a node runs, so the default suits a large mesh.
   */
  Duration shutdownAfter(Duration acceptablePause) {
    Duration required = requiredStableAfter(LARGE_MESH, acceptablePause);
    return auto && required.compareTo(stableAfter) > 0 ? required : stableAfter;
  }

  /**
   * Returns {@code down-all-when-unstable} for {@code keep-oldest} and {@code down-all}: how long
   * the cluster may remain undecided after the first {@code stable-after} before all nodes are
   * downed, because the sides might otherwise decide differently. The value is four times {@code
   * stable-after}, so that four successive crashes do not shut down the cluster.
   */
  Duration unstableAfter(Duration acceptablePause) {
    return shutdownAfter(acceptablePause).multipliedBy(MAX_SUCCESSIVE_CRASHES);
  }

  boolean isCountBased() {
    return strategy.equals(KEEP_MAJORITY) || strategy.equals(STATIC_QUORUM);
  }

  /**
   * Returns settings in which the larger side continues the mesh, with the given {@code
   * stable-after}.
   */
  public static SplitBrain keepMajority(Duration stableAfter) {
    return new SplitBrain(KEEP_MAJORITY, stableAfter, 0, false, WithoutMajority.AUTO);
  }
}
