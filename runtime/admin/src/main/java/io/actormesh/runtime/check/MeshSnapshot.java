package io.actormesh.runtime.check;

import io.actormesh.runtime.events.admin.ConsumerAdmin.Listing;
import io.actormesh.runtime.events.admin.WorkflowReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * A snapshot of the whole mesh, which is the input of a mesh check.
 *
 * @param observer the name of the node that took the snapshot
 * @param now the time of the snapshot according to the observer's clock
 * @param nodes all members of the mesh
 * @param services all services that a member hosts, or whose calls have failed
 * @param ingresses the ingress request counts of the nodes that responded
 * @param consumers the registered event consumers
 * @param lost the last removal of each node without a drain, by name
 * @param differences the membership settings that differ between the nodes
 * @param external the recent failures at the endpoints of each failing external service
 * @param stuck the first stuck instances of each workflow
 */
public record MeshSnapshot(
    String observer,
    Instant now,
    List<NodeSnapshot> nodes,
    List<ServiceSnapshot> services,
    List<IngressCounts> ingresses,
    Listing consumers,
    Map<String, LostNode> lost,
    List<SettingDifference> differences,
    Map<String, List<String>> external,
    Map<String, List<WorkflowReport>> stuck) {

  /** A rolling update counts as stalled if no node has changed its state for this long. */
  private static final Duration STALLED_UPDATE = Duration.ofMinutes(30);

  public MeshSnapshot {
    nodes = List.copyOf(nodes);
    services = List.copyOf(services);
    ingresses = List.copyOf(ingresses);
    lost = Map.copyOf(lost);
    external = Map.copyOf(external);
    stuck = Map.copyOf(stuck);
  }

  /** Creates a snapshot without consumers and lost nodes. */
  public MeshSnapshot(
      String observer,
      Instant now,
      List<NodeSnapshot> nodes,
      List<ServiceSnapshot> services,
      List<IngressCounts> ingresses) {
    this(
        observer,
        now,
        nodes,
        services,
        ingresses,
        Listing.EMPTY,
        Map.of(),
        List.of(),
        Map.of(),
        Map.of());
  }

  /** Returns a copy with the given consumers. */
  public MeshSnapshot withConsumers(Listing registered) {
    return new MeshSnapshot(
        observer, now, nodes, services, ingresses, registered, lost, differences, external, stuck);
  }

  /** Returns a copy with the given lost nodes. */
  public MeshSnapshot withLost(Map<String, LostNode> lostNodes) {
    return new MeshSnapshot(
        observer,
        now,
        nodes,
        services,
        ingresses,
        consumers,
        lostNodes,
        differences,
        external,
        stuck);
  }

  /** Returns a copy with the given differences in the membership settings. */
  public MeshSnapshot withDifferences(List<SettingDifference> settings) {
    return new MeshSnapshot(
        observer, now, nodes, services, ingresses, consumers, lost, settings, external, stuck);
  }

  /** Returns a copy with the given failures of external services. */
  public MeshSnapshot withExternal(Map<String, List<String>> failures) {
    return new MeshSnapshot(
        observer, now, nodes, services, ingresses, consumers, lost, differences, failures, stuck);
  }

  /** Returns a copy with the given stuck instances. */
  public MeshSnapshot withStuck(Map<String, List<WorkflowReport>> instances) {
    return new MeshSnapshot(
        observer,
        now,
        nodes,
        services,
        ingresses,
        consumers,
        lost,
        differences,
        external,
        instances);
  }

  /** Returns whether a node has changed its state so recently that an update may be in progress. */
  boolean mayBeUpdating() {
    return nodes.stream().anyMatch(node -> node.since().isAfter(now.minus(STALLED_UPDATE)));
  }
}
