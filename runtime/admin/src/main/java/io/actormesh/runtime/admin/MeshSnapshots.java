package io.actormesh.runtime.admin;

import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.check.IngressCounts;
import io.actormesh.runtime.check.MeshCheck;
import io.actormesh.runtime.check.MeshSnapshot;
import io.actormesh.runtime.check.NodeSnapshot;
import io.actormesh.runtime.check.ServiceSnapshot;
import io.actormesh.runtime.telemetry.LatencyDistribution;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts the statistics of all nodes into a snapshot for {@code MeshCheck} to evaluate. */
final class MeshSnapshots {

  /** The time for which a node that starts or leaves is not expected to respond. */
  private static final Duration TRANSITION = Duration.ofMinutes(1);

  private static final Set<String> LEAVING_STATUSES = Set.of("leaving", "exiting", "down");

  private MeshSnapshots() {}

  /**
   * Creates a snapshot of the mesh from two samples of its statistics.
   *
   * @param before the earlier sample
   * @param after the later sample
   * @param requestedAt the time at which the later sample was requested
   */
  static MeshSnapshot of(MeshView mesh, MeshStats before, MeshStats after, Instant requestedAt) {
    Instant now = mesh.now();
    List<NodeView> nodes = mesh.nodes();
    List<ServiceSummary> hosted = mesh.services();
    Set<String> names = hosted.stream().map(ServiceSummary::name).collect(Collectors.toSet());
    MeshStats current = commonNodes(after, before);
    CallDeltas calls = new CallDeltas(commonNodes(before, after), current, names);
    Stream<ServiceSnapshot> absent =
        calls
            .calledServices()
            .filter(name -> !names.contains(name))
            .map(name -> service(mesh, new ServiceSummary(name, 0, 0, 0, false), calls, current))
            .filter(MeshCheck::isFailing);
    return new MeshSnapshot(
        nodes.stream().filter(NodeView::self).map(NodeView::name).findFirst().orElse(""),
        now,
        nodes.stream().map(node -> node(mesh, node, after, requestedAt, now)).toList(),
        Stream.concat(hosted.stream().map(each -> service(mesh, each, calls, current)), absent)
            .toList(),
        after.nodes().stream().map(node -> ingress(node, before)).toList());
  }

  /**
   * Returns {@code stats} restricted to the nodes that also appear in {@code others}. Deltas can be
   * computed only for nodes that are in both samples.
   */
  private static MeshStats commonNodes(MeshStats stats, MeshStats others) {
    return new MeshStats(
        stats.nodes().stream().filter(node -> findNode(others, node.node()).isPresent()).toList(),
        stats.missing());
  }

  private static IngressCounts ingress(NodeStats node, MeshStats before) {
    NodeCondition current = node.condition();
    // A node that is missing from the earlier sample gets a delta of zero. Otherwise, all its
    // rejections since startup would count as recent.
    NodeCondition previous =
        findNode(before, node.node()).map(NodeStats::condition).orElse(current);
    Map<String, Long> rejected = new HashMap<>();
    current
        .refusedRequests()
        .forEach(
            (code, count) ->
                rejected.put(code, count - previous.refusedRequests().getOrDefault(code, 0L)));
    rejected.values().removeIf(delta -> delta <= 0);
    return new IngressCounts(
        node.node(), Math.max(0, current.requests() - previous.requests()), rejected);
  }

  private static Optional<NodeStats> findNode(MeshStats stats, String node) {
    return stats.nodes().stream().filter(each -> each.node().equals(node)).findFirst();
  }

  private static NodeSnapshot node(
      MeshView mesh, NodeView node, MeshStats stats, Instant requestedAt, Instant now) {
    return new NodeSnapshot(
        node.name(),
        node.version(),
        node.reachable(),
        mesh.lostBy(node),
        node.state().equals("DRAINING") || LEAVING_STATUSES.contains(node.member()),
        Instant.parse(node.since()).truncatedTo(ChronoUnit.SECONDS),
        findNode(stats, node.name())
            .map(each -> report(each, requestedAt, now))
            .orElse(NodeSnapshot.Report.NONE),
        isInTransition(node, stats, requestedAt));
  }

  private static boolean isInTransition(NodeView node, MeshStats stats, Instant requestedAt) {
    Instant since = Instant.parse(node.since());
    if (since.isBefore(requestedAt.minus(TRANSITION)) || node.member().equals("down")) {
      return false;
    }
    boolean settled = node.state().equals("READY") && node.member().equals("up");
    // A node can join or become ready while the check waits for the statistics.
    boolean late =
        findNode(stats, node.name()).isEmpty()
            && (since.isAfter(requestedAt) || !stats.missing().contains(node.name()));
    return node.member().equals("exiting") || (node.reachable() && (!settled || late));
  }

  private static NodeSnapshot.Report report(NodeStats node, Instant requestedAt, Instant now) {
    NodeCondition condition = node.condition();
    Map<String, Instant> certificates = new HashMap<>();
    condition
        .certificates()
        .forEach((purpose, expiry) -> certificates.put(purpose, Instant.ofEpochMilli(expiry)));
    return new NodeSnapshot.Report(
        true,
        condition.clockMillis() == 0
            ? Duration.ZERO
            : clockOffset(Instant.ofEpochMilli(condition.clockMillis()), requestedAt, now),
        certificates,
        condition.policies(),
        condition.refusedPolicies(),
        node.warnings().stream().map(HealthWarning::toReported).toList(),
        condition.diagnostics().databaseProblem());
  }

  /**
   * Returns a lower bound on the offset of a remote clock from the local clock. The remote clock
   * was read at an unknown time between {@code requestedAt} and {@code receivedAt}, so the result
   * is the distance of the reading from that interval, or zero if the reading is inside it.
   */
  private static Duration clockOffset(Instant clock, Instant requestedAt, Instant receivedAt) {
    if (clock.isBefore(requestedAt)) {
      return Duration.between(requestedAt, clock);
    }
    return clock.isAfter(receivedAt) ? Duration.between(receivedAt, clock) : Duration.ZERO;
  }

  private static ServiceSnapshot service(
      MeshView mesh, ServiceSummary service, CallDeltas calls, MeshStats stats) {
    String name = service.name();
    boolean keyed =
        mesh.service(name).stream()
            .flatMap(view -> view.endpoints().stream())
            .anyMatch(endpoint -> endpoint.labels().containsKey(HeldPartitions.LABEL));
    return new ServiceSnapshot(
        name,
        service.instances(),
        service.ready(),
        service.panic(),
        mesh.schemas(name),
        calls.outcomes(name),
        medians(name, stats),
        mesh.injectsFaults(name),
        keyed,
        stats.differences(name));
  }

  /**
   * Returns the recent median service time in microseconds, by node. Nodes with fewer than two
   * recent calls are omitted, because a single call may be an outlier.
   */
  static Map<String, Double> medians(String service, MeshStats stats) {
    Map<String, Double> medians = new HashMap<>();
    for (NodeStats node : stats.nodes()) {
      LatencyDistribution recent =
          LatencyHistograms.merge(
              node.instances().stream()
                  .filter(instance -> instance.service().equals(service))
                  .map(InstanceReport::recent)
                  .toList());
      if (recent.count() > 1) {
        medians.put(node.node(), recent.percentileMicros(0.5));
      }
    }
    return medians;
  }

  /** Returns whether any recent attempt to call the service has failed. */
  static boolean hasRecentFailures(String service, MeshStats stats) {
    return stats.nodes().stream()
        .flatMap(node -> node.edges().stream())
        .anyMatch(
            edge ->
                edge.service().equals(service)
                    && edge.failuresPerSecond() > edge.rejectedPerSecond());
  }
}
