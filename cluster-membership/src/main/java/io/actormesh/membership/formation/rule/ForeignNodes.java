package io.actormesh.membership.formation.rule;

import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Recognizes nodes of another cluster that have taken over the address of a former member.
 *
 * <p>A seed node or a discovered node is trusted, because the operator has declared it part of the
 * cluster. A node whose address is known only from a saved member list must have the same cluster
 * ID. If either side has no ID, the member names are compared instead.
 */
public final class ForeignNodes {

  private ForeignNodes() {}

  /**
   * Returns the probe results with the result of each node of another cluster replaced by {@link
   * NodeStatus#ABSENT}.
   *
   * @param trusted the addresses of this node and of the seed nodes or discovered nodes
   */
  public static Map<String, ProbeResult> hide(
      Map<String, ProbeResult> results, Set<String> trusted) {
    List<ProbeResult> references =
        trusted.stream().map(results::get).filter(Objects::nonNull).toList();
    Map<String, ProbeResult> visible = new HashMap<>(results);
    visible.replaceAll(
        (address, result) ->
            trusted.contains(address)
                    || !result.hasResponded()
                    || belongs(address, result, references)
                ? result
                : ProbeResult.of(NodeStatus.ABSENT));
    return visible;
  }

  private static boolean belongs(String address, ProbeResult result, List<ProbeResult> references) {
    Set<String> ids = new HashSet<>();
    Set<String> names = new HashSet<>();
    for (ProbeResult reference : references) {
      if (reference.members().contains(address)) {
        return true;
      }
      ids.add(reference.clusterId());
      names.addAll(reference.known().members().values());
    }
    ids.remove("");
    if (!ids.isEmpty() && !result.clusterId().isEmpty()) {
      return ids.contains(result.clusterId());
    }
    return result.name().isEmpty()
        || names.contains(result.name())
        || !Collections.disjoint(names, result.known().members().values());
  }
}
