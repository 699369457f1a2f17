package io.actormesh.runtime.admin;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.actormesh.runtime.telemetry.LimitSnapshot;
import io.actormesh.runtime.telemetry.QuotaSnapshot;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The response body of {@code /mesh/v1/services/{name}}.
 *
 * @param limits the limits on calls to the service, for each node that calls or hosts it
 * @param quotas each node's share and usage of the cluster-wide quotas
 * @param missing the nodes whose statistics are not included
 */
record ServicePage(
    String name,
    StatsScope scope,
    boolean panic,
    List<Limit> limits,
    List<Endpoint> endpoints,
    CallSummary calls,
    Map<String, CallSummary> operations,
    List<Quota> quotas,
    List<String> missing) {

  /**
   * An endpoint with its statistics.
   *
   * @param calls the statistics measured by the callers
   * @param hosted the statistics measured by the hosting node, or null if that node did not respond
   */
  record Endpoint(
      @JsonUnwrapped EndpointView view, CallSummary calls, @Nullable InstanceSummary hosted) {}

  /** A limit and the node that enforces it. */
  record Limit(String node, @JsonUnwrapped LimitSnapshot stats) {}

  /** A node's share of a cluster-wide quota. */
  record Quota(String node, @JsonUnwrapped QuotaSnapshot stats) {}

  static ServicePage of(ServiceView service, StatsScope scope, MeshStats collected) {
    MeshStats stats = collected.forService(service.name());
    List<EdgeReport> edges = stats.nodes().stream().flatMap(node -> node.edges().stream()).toList();
    return new ServicePage(
        service.name(),
        scope,
        service.panic(),
        rowsByNode(stats, NodeStats::limits, (node, limit) -> new Limit(node, limit.figures())),
        service.endpoints().stream().map(view -> endpoint(view, edges, stats.nodes())).toList(),
        CallSummary.of(edges),
        byOperation(edges),
        rowsByNode(stats, NodeStats::quotas, Quota::new),
        stats.missing());
  }

  private static <F, R> List<R> rowsByNode(
      MeshStats all, Function<NodeStats, List<F>> extractor, BiFunction<String, F, R> row) {
    return all.nodes().stream()
        .sorted(Comparator.comparing(NodeStats::node))
        .flatMap(node -> extractor.apply(node).stream().map(stats -> row.apply(node.node(), stats)))
        .toList();
  }

  static Map<String, CallSummary> byOperation(Collection<EdgeReport> edges) {
    Map<String, List<EdgeReport>> groups =
        edges.stream()
            .collect(
                Collectors.groupingBy(EdgeReport::operation, TreeMap::new, Collectors.toList()));
    Map<String, CallSummary> summaries = new TreeMap<>();
    groups.forEach((operation, group) -> summaries.put(operation, CallSummary.of(group)));
    return summaries;
  }

  private static Endpoint endpoint(
      EndpointView view, List<EdgeReport> edges, List<NodeStats> nodes) {
    List<EdgeReport> endpointEdges =
        edges.stream().filter(edge -> edge.endpoint().equals(view.endpoint())).toList();
    Optional<InstanceReport> hosted =
        nodes.stream()
            .filter(node -> node.node().equals(view.node()))
            .flatMap(node -> node.instances().stream())
            .filter(instance -> instance.instance() == view.instance())
            .findFirst();
    return new Endpoint(
        view, CallSummary.ofEndpoint(endpointEdges), hosted.map(InstanceSummary::of).orElse(null));
  }
}
