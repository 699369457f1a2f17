package io.actormesh.throttle.quota;

import java.util.List;
import java.util.Set;

/**
 * The nodes that share quotas.
 *
 * @param self the name of this node
 * @param reachable the reachable nodes, including this node
 * @param unreachable the unreachable nodes, which may still be serving calls
 * @param minSize the minimum number of equal shares, which accounts for nodes that are not listed
 */
public record QuotaMembers(
    String self, List<String> reachable, Set<String> unreachable, int minSize) {

  public QuotaMembers {
    reachable = List.copyOf(reachable);
    unreachable = Set.copyOf(unreachable);
    if (!reachable.contains(self)) {
      throw new IllegalArgumentException(
          "reachable: " + reachable + " (expected: a list that contains " + self + ")");
    }
  }

  /** Creates a membership in which all nodes are listed. */
  public QuotaMembers(String self, List<String> reachable, Set<String> unreachable) {
    this(self, reachable, unreachable, 1);
  }

  /**
   * Returns a copy for a node without a majority. The reachable nodes share at most half of each
   * quota, because a majority that they know nothing about may be using it too.
   *
   * @param knownSize the last known number of members, or 0 if it is unknown
   */
  public QuotaMembers withoutMajority(int knownSize) {
    return new QuotaMembers(
        self, reachable, unreachable, Math.max(knownSize, 2 * reachable.size()));
  }

  /** Returns the membership of a single-node cluster. */
  public static QuotaMembers singleNode(String self) {
    return new QuotaMembers(self, List.of(self), Set.of());
  }

  /** Returns the number of equal shares. */
  int size() {
    return Math.max(minSize, reachable.size() + unreachable.size());
  }

  /**
   * Returns the node that coordinates the given key. Rendezvous hashing spreads the keys over the
   * reachable nodes and moves few keys when a node joins or leaves.
   */
  String coordinator(String quota, long key) {
    long id = key ^ (long) quota.hashCode() << 32;
    String coordinator = self;
    long highest = Long.MIN_VALUE;
    for (String node : reachable) {
      long weight = mix(id + mix(node.hashCode()));
      if (weight > highest) {
        highest = weight;
        coordinator = node;
      }
    }
    return coordinator;
  }

  /** Applies the SplitMix64 finalizer. */
  private static long mix(long bits) {
    long mixed = bits * 0x9E3779B97F4A7C15L;
    mixed = (mixed ^ mixed >>> 30) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
    return mixed ^ mixed >>> 31;
  }
}
