package io.actormesh.runtime.admin;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.actormesh.runtime.check.SlowNodes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The response body of {@code /mesh/v1/nodes}. */
record NodesPage(StatsScope scope, List<Node> nodes, List<String> missing) {

  /**
   * A node with its links and warnings.
   *
   * @param links the links as reported by the node, or null if the node did not respond
   * @param warnings the node's warnings, plus a warning for each service that is much slower on
   *     this node than on the others; null if the node did not respond
   */
  record Node(
      @JsonUnwrapped NodeView view,
      @Nullable List<LinkReport> links,
      @Nullable List<HealthWarning> warnings) {}

  static NodesPage of(List<NodeView> nodes, StatsScope scope, MeshStats stats) {
    Map<String, List<HealthWarning>> slowWarnings = slowNodeWarnings(stats);
    List<Node> listed =
        nodes.stream()
            .map(
                view ->
                    isReplaced(view, nodes)
                        ? new Node(view, null, null)
                        : node(view, stats, slowWarnings))
            .toList();
    return new NodesPage(scope, listed, stats.missing());
  }

  /** Returns whether the statistics under a node's name come from its restarted process. */
  private static boolean isReplaced(NodeView view, List<NodeView> nodes) {
    return !view.reachable()
        && nodes.stream().anyMatch(other -> other.reachable() && other.name().equals(view.name()));
  }

  private static Map<String, List<HealthWarning>> slowNodeWarnings(MeshStats stats) {
    Map<String, List<HealthWarning>> warnings = new HashMap<>();
    stats.nodes().stream()
        .flatMap(node -> node.instances().stream())
        .map(InstanceReport::service)
        .distinct()
        .sorted()
        .forEach(
            service ->
                SlowNodes.find(service, MeshSnapshots.medians(service, stats))
                    .forEach(
                        (node, reason) ->
                            warnings
                                .computeIfAbsent(node, unused -> new ArrayList<>())
                                .add(new HealthWarning("slow", reason))));
    return warnings;
  }

  private static Node node(
      NodeView view, MeshStats stats, Map<String, List<HealthWarning>> slowWarnings) {
    return stats.nodes().stream()
        .filter(node -> node.node().equals(view.name()))
        .findFirst()
        .map(
            node -> {
              List<HealthWarning> warnings =
                  new ArrayList<>(HealthWarning.published(node.warnings()));
              warnings.addAll(slowWarnings.getOrDefault(view.name(), List.of()));
              return new Node(view, node.links(), warnings);
            })
        .orElseGet(() -> new Node(view, null, null));
  }
}
