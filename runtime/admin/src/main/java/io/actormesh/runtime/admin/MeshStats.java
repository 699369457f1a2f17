package io.actormesh.runtime.admin;

import io.actormesh.runtime.check.ConfiguredValue;
import io.actormesh.runtime.check.SettingDifference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The statistics collected from all nodes.
 *
 * @param nodes the statistics of each node that responded, including this node
 * @param missing the names of the nodes that are unreachable or did not respond in time
 */
public record MeshStats(List<NodeStats> nodes, List<String> missing) {

  public MeshStats {
    nodes = List.copyOf(nodes);
    missing = List.copyOf(missing);
  }

  /** Creates an instance that contains only the statistics of the local node. */
  static MeshStats of(NodeStats local) {
    return new MeshStats(List.of(local), List.of());
  }

  /** Returns the configured settings of a service that differ between its hosts. */
  List<SettingDifference> differences(String service) {
    Map<String, Map<String, ConfiguredValue>> byNode = new HashMap<>();
    for (NodeStats node : nodes) {
      Map<String, ConfiguredValue> settings =
          node.condition().diagnostics().settings().get(service);
      if (settings != null) {
        byNode.put(node.node(), settings);
      }
    }
    return SettingDifference.of(byNode);
  }

  /** Returns the statistics that relate to the given service. */
  MeshStats forService(String service) {
    return new MeshStats(nodes.stream().map(node -> node.forService(service)).toList(), missing);
  }
}
