package io.actormesh.runtime.admin;

import io.actormesh.runtime.telemetry.CallMetrics;
import io.actormesh.runtime.telemetry.MetricSource;
import io.actormesh.runtime.telemetry.QuotaSnapshot;
import java.util.List;

/**
 * The statistics and warnings of one node.
 *
 * @param node the name of the node
 * @param edges the statistics of the node's outgoing calls
 * @param instances the statistics of the hosted instances
 * @param links the statistics of the links to other nodes
 * @param limits the limits that the node enforces on calls
 * @param quotas the node's share and usage of each cluster-wide quota
 * @param warnings the warnings, which do not affect readiness
 * @param condition the node's clock, certificates, policies and failure counts
 */
public record NodeStats(
    String node,
    List<EdgeReport> edges,
    List<InstanceReport> instances,
    List<LinkReport> links,
    List<CallerLimit> limits,
    List<QuotaSnapshot> quotas,
    List<HealthWarning> warnings,
    NodeCondition condition) {

  public NodeStats {
    edges = List.copyOf(edges);
    instances = List.copyOf(instances);
    links = List.copyOf(links);
    limits = List.copyOf(limits);
    quotas = List.copyOf(quotas);
    warnings = List.copyOf(warnings);
  }

  NodeStats(
      String node,
      List<EdgeReport> edges,
      List<InstanceReport> instances,
      List<LinkReport> links,
      List<HealthWarning> warnings) {
    this(node, edges, instances, links, List.of(), List.of(), warnings, NodeCondition.NONE);
  }

  /** Creates a snapshot of this node's current statistics. */
  public static NodeStats of(String node, CallMetrics metrics, List<HealthWarning> warnings) {
    return new NodeStats(
        node,
        metrics.edges().stream().map(EdgeReport::of).toList(),
        metrics.instances().stream().map(InstanceReport::of).toList(),
        metrics.links().stream().map(LinkReport::of).toList(),
        CallerLimit.of(metrics).toList(),
        metrics.sources().read(MetricSource.QUOTAS),
        warnings,
        NodeCondition.NONE);
  }

  /** Returns the statistics that relate to the given service. */
  NodeStats forService(String service) {
    return new NodeStats(
        node,
        edges.stream().filter(edge -> edge.service().equals(service)).toList(),
        instances.stream().filter(instance -> instance.service().equals(service)).toList(),
        links,
        limits.stream().filter(limit -> limit.service().equals(service)).toList(),
        quotas.stream().filter(quota -> quota.service().equals(service)).toList(),
        warnings,
        condition);
  }

  /** Returns a copy with the given condition. */
  public NodeStats withCondition(NodeCondition newCondition) {
    return new NodeStats(node, edges, instances, links, limits, quotas, warnings, newCondition);
  }
}
