package io.actormesh.membership.formation.rule;

import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The share of the seed nodes that a new mesh needs. A firewall can refuse a connection on behalf
 * of a running node, so a refusal counts only if it comes from this node's own host. The first seed
 * decides a tie, so at most one side of a partition qualifies.
 *
 * @param self this node's cluster address
 * @param nodes the probe results by address
 */
record SeedMajority(String self, Map<String, ProbeResult> nodes) {

  /** Returns the reason to wait if too few seeds are known to be outside any mesh. */
  Optional<String> shortfall(List<String> listed, Set<String> lost) {
    List<String> seeds =
        listed.stream()
            .distinct()
            .filter(seed -> isUnjoined(seed) || !lost.contains(seed))
            .toList();
    List<String> missing =
        seeds.stream().filter(seed -> !isUnjoined(seed) && !isAbsentOnThisHost(seed)).toList();
    int twice = 2 * missing.size();
    if (missing.isEmpty()
        || twice < seeds.size()
        || (twice == seeds.size() && !missing.contains(seeds.get(0)))) {
      return Optional.empty();
    }
    return Optional.of(
        ("a new mesh needs a majority of its " + seeds.size() + " seed nodes, or half of them")
            + (" including the first, but " + missing + " refuse connections or do not exist.")
            + " Start them, open their cluster ports, or remove them from MESH_SEEDS on every node");
  }

  private boolean isUnjoined(String seed) {
    return hasStatus(seed, NodeStatus.UNJOINED);
  }

  private boolean isAbsentOnThisHost(String seed) {
    return hasStatus(seed, NodeStatus.ABSENT) && host(seed).equals(host(self));
  }

  private boolean hasStatus(String seed, NodeStatus status) {
    ProbeResult result = nodes.get(seed);
    return result != null && result.status() == status;
  }

  private static String host(String address) {
    return address.substring(0, address.lastIndexOf(':') + 1);
  }
}
