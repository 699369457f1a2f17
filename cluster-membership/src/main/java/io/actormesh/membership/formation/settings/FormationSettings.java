package io.actormesh.membership.formation.settings;

import io.actormesh.membership.MembershipException;
import java.time.Duration;
import java.util.Set;

/**
 * The settings for joining or forming a cluster.
 *
 * @param method the method for finding other nodes
 * @param joinTimeout the maximum time until the node is up; 60 s by default
 * @param lookupInterval the interval between contact point lookups while joining; 5 s by default
 * @param formsNew whether this node may form a new mesh; if not, it only joins an existing mesh
 * @param lostNodes the names or addresses of permanently lost nodes, which are not waited for when
 *     a new mesh is formed
 */
public record FormationSettings(
    FormationMethod method,
    Duration joinTimeout,
    Duration lookupInterval,
    boolean formsNew,
    Set<String> lostNodes,
    OutsiderMode outsider) {

  private static final String KEY = "actormesh.discovery";

  public FormationSettings {
    requirePositive("join-timeout", joinTimeout);
    requirePositive("lookup-interval", lookupInterval);
    lostNodes = Set.copyOf(lostNodes);
  }

  /**
   * Creates settings without lost nodes. The node may form a new mesh unless the formation method
   * forbids it.
   */
  public FormationSettings(FormationMethod method, Duration joinTimeout, Duration lookupInterval) {
    this(
        method,
        joinTimeout,
        lookupInterval,
        !(method instanceof DiscoveredNodes nodes) || nodes.formsNew(),
        Set.of(),
        OutsiderMode.WAIT);
  }

  private static void requirePositive(String key, Duration value) {
    if (value.isNegative() || value.isZero()) {
      throw new MembershipException(
          KEY + "." + key + ": " + value + " (expected: > 0).", "Set it to a positive duration.");
    }
  }
}
