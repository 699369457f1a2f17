package io.actormesh.runtime.check;

import io.actormesh.runtime.events.admin.ConsumerAdmin.Listing;
import java.time.Instant;
import java.util.List;

/**
 * A snapshot of the whole mesh, which is the input of a mesh check.
 *
 * @param observer the name of the node that took the snapshot
 * @param now the time of the snapshot according to the observer's clock
 * @param nodes all members of the mesh
 * @param services all services that are hosted by at least one member
 * @param ingresses the ingress request counts of the nodes that responded
 * @param consumers the registered event consumers
 */
public record MeshSnapshot(
    String observer,
    Instant now,
    List<NodeSnapshot> nodes,
    List<ServiceSnapshot> services,
    List<IngressCounts> ingresses,
    Listing consumers) {

  public MeshSnapshot {
    nodes = List.copyOf(nodes);
    services = List.copyOf(services);
    ingresses = List.copyOf(ingresses);
  }

  /** Creates a snapshot without consumers. */
  public MeshSnapshot(
      String observer,
      Instant now,
      List<NodeSnapshot> nodes,
      List<ServiceSnapshot> services,
      List<IngressCounts> ingresses) {
    this(observer, now, nodes, services, ingresses, Listing.EMPTY);
  }

  /** Returns a copy with the given consumers. */
  public MeshSnapshot withConsumers(Listing registered) {
    return new MeshSnapshot(observer, now, nodes, services, ingresses, registered);
  }
}
