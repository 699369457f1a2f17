package io.actormesh.runtime.node;

import io.actormesh.membership.InstanceEntry;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.Registry;
import io.actormesh.membership.ServiceEntry;
import io.actormesh.membership.Subscription;
import io.actormesh.router.Endpoint;
import io.actormesh.router.cluster.EndpointDirectory;
import io.actormesh.runtime.telemetry.MetricWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/** A local view of the mesh's services and their endpoints. Its methods make no remote calls. */
public final class ServiceDirectory {

  private final Registry registry;
  private final EndpointDirectory endpoints;

  /**
   * Creates the directory of a node.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public ServiceDirectory(Registry registry, EndpointDirectory endpoints) {
    this.registry = registry;
    this.endpoints = endpoints;
  }

  /** Returns the names of all services that are hosted on at least one node. */
  public Set<String> names() {
    return registry.snapshot().entries().values().stream()
        .flatMap(node -> node.services().keySet().stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Returns the endpoints of a service, including those that currently accept no calls. The list is
   * empty if no node hosts the service.
   */
  public List<ServiceEndpoint> lookup(String service) {
    return endpoints.route(service).endpoints().endpoints().stream()
        .map(endpoint -> describe(service, endpoint))
        .toList();
  }

  /**
   * Registers a listener that receives a service's endpoints immediately and after every registry
   * change. The listener runs on the registry's thread, so it must return quickly and must not
   * block. Close the subscription to remove the listener.
   */
  public Subscription listen(String service, Consumer<List<ServiceEndpoint>> listener) {
    return registry.subscribe(snapshot -> listener.accept(lookup(service)));
  }

  /**
   * Writes the zone, version and labels of each instance on a node.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public void writeMetrics(NodeId node, MetricWriter out) {
    for (NodeEntry entry : registry.snapshot().entry(node).stream().toList()) {
      for (ServiceEntry service : entry.services().values()) {
        service
            .instances()
            .forEach(instance -> writeMetrics(entry.node(), service.service(), instance, out));
      }
    }
  }

  private static void writeMetrics(
      NodeDescriptor node, String service, InstanceEntry instance, MetricWriter writer) {
    Map<String, String> labels = new TreeMap<>(node.labels());
    labels.putAll(instance.labels());
    MetricWriter out = writer;
    for (Map.Entry<String, String> label : labels.entrySet()) {
      // The prefix prevents collisions with the built-in labels and with reserved names.
      String name = label.getKey().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "_");
      out = out.with("label_" + name, label.getValue());
    }
    out.with("service", service)
        .with("endpoint", node.name() + "/" + instance.id())
        .with("zone", node.zone())
        .with("version", node.version())
        .info(
            "mesh_endpoint",
            "Attributes of each hosted instance, for joins, with a `label_<name>` for each of"
                + " its labels. The value is always 1.");
  }

  private static ServiceEndpoint describe(String service, Endpoint endpoint) {
    Endpoint.EndpointInfo info = endpoint.info();
    return new ServiceEndpoint(
        service,
        endpoint.label(),
        endpoint.id().node(),
        info.state(),
        endpoint.selectable(),
        endpoint.exclusion(),
        info.zone(),
        info.version(),
        info.labels(),
        info.weight(),
        endpoint.inFlight());
  }
}
