package io.actormesh.router.traffic;

import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Partitions a service's endpoints by the groups to which traffic rules send calls. Outlier
 * detection compares an endpoint only with endpoints that belong to the same groups, because other
 * groups may receive more calls or more expensive calls.
 */
public final class EndpointPartition {

  private EndpointPartition() {}

  /**
   * Returns one set of endpoints for each combination of groups that the rules route to. Returns a
   * single set if the rules refer to no group.
   *
   * @param mirrorRules the rules for mirrored calls
   * @param rules the rules for all other calls
   */
  public static Collection<EndpointSet> of(
      EndpointSet endpoints,
      List<TrafficRule> mirrorRules,
      List<TrafficRule> rules,
      Groups groups) {
    Set<String> groupNames = new LinkedHashSet<>();
    mirrorRules.forEach(rule -> groupNames.addAll(rule.split().keySet()));
    rules.forEach(rule -> groupNames.addAll(rule.split().keySet()));
    List<Selector> selectors =
        groupNames.stream().map(groups::find).flatMap(Optional::stream).distinct().toList();
    if (selectors.isEmpty()) {
      return List.of(endpoints);
    }
    Map<Set<Selector>, List<Endpoint>> partitions = new LinkedHashMap<>();
    for (Endpoint endpoint : endpoints.endpoints()) {
      Set<Selector> matching = new HashSet<>(selectors);
      matching.removeIf(selector -> !selector.matches(endpoint.info()));
      partitions.computeIfAbsent(matching, key -> new ArrayList<>()).add(endpoint);
    }
    return partitions.values().stream()
        .map(members -> new EndpointSet(endpoints.version(), members, endpoints.callerLocality()))
        .toList();
  }
}
