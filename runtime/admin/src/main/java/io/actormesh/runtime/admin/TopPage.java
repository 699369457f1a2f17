package io.actormesh.runtime.admin;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The response body of {@code /mesh/v1/top}: call statistics by service and node, highest call rate
 * first.
 *
 * @param missing the nodes whose statistics are not included
 */
record TopPage(StatsScope scope, List<Row> rows, List<String> missing) {

  /**
   * The calls from all callers to one service on one node.
   *
   * @param node the serving node, or an empty string for calls that were not sent to any node
   */
  record Row(String service, String node, CallSummary calls) {}

  private record RowKey(String service, String node) {}

  static TopPage of(StatsScope scope, MeshStats stats) {
    Map<RowKey, List<EdgeReport>> groups = new LinkedHashMap<>();
    for (NodeStats node : stats.nodes()) {
      for (EdgeReport edge : node.edges()) {
        String endpoint = edge.endpoint();
        RowKey key = new RowKey(edge.service(), node(endpoint));
        groups.computeIfAbsent(key, unused -> new ArrayList<>()).add(edge);
      }
    }
    List<Row> rows = new ArrayList<>();
    groups.forEach(
        (key, edges) -> rows.add(new Row(key.service(), key.node(), CallSummary.of(edges))));
    rows.sort(Comparator.comparingDouble((Row row) -> row.calls().callsPerSecond()).reversed());
    return new TopPage(scope, rows, stats.missing());
  }

  /** Returns the node of an endpoint, the address of an external endpoint, or an empty string. */
  private static String node(String endpoint) {
    int slash = endpoint.lastIndexOf('/');
    return slash < 0 && endpoint.contains(":")
        ? endpoint
        : endpoint.substring(0, Math.max(0, slash));
  }
}
