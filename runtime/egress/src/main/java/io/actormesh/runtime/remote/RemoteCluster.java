package io.actormesh.runtime.remote;

import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointState;
import io.actormesh.router.NodeHealth;
import io.actormesh.runtime.config.RemoteClusterSettings;
import io.actormesh.runtime.external.http.UpstreamTls;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Another cluster, which has one endpoint per ingress address for each service. Thread-safe. */
final class RemoteCluster {

  private final String name;
  private final UpstreamTls tls;

  private final List<RemoteIngress> ingresses = new ArrayList<>();

  /** The endpoints of each service, in the order of {@link #ingresses}. */
  private final Map<String, List<Endpoint>> endpoints = new ConcurrentHashMap<>();

  RemoteCluster(RemoteClusterSettings settings, UpstreamTls tls, RemoteEnvironment environment) {
    this.name = settings.name();
    this.tls = tls;

    for (HostPort address : settings.addresses()) {
      ingresses.add(new RemoteIngress(settings, address, tls, environment, this::refresh));
    }
  }

  void start() {
    ingresses.forEach(RemoteIngress::start);
  }

  void close() {
    ingresses.forEach(RemoteIngress::close);
  }

  List<Endpoint> endpoints(String service) {
    List<Endpoint> existing = endpoints.get(service);
    return existing == null ? addService(service) : existing;
  }

  /** Returns warnings about unavailable ingresses and about the TLS files. */
  List<String> warnings() {
    List<String> warnings = new ArrayList<>(tls.warnings());
    for (RemoteIngress ingress : ingresses) {
      IngressStatus status = ingress.status();
      if (status.state() == EndpointState.UNAVAILABLE) {
        warnings.add(
            "Ingress "
                + ingress.label()
                + " of remote cluster "
                + name
                + " is unavailable: "
                + status.why());
      }
    }
    return warnings;
  }

  /** Returns whether an ingress has reported that it does not serve the service to this cluster. */
  boolean rejects(String service) {
    return ingresses.stream()
        .map(RemoteIngress::status)
        .filter(status -> status.state() == EndpointState.READY)
        .map(status -> status.exports().getOrDefault(service, ExportState.STATEFUL))
        .anyMatch(ExportState.STATEFUL::equals);
  }

  private synchronized List<Endpoint> addService(String service) {
    return endpoints.computeIfAbsent(
        service, key -> ingresses.stream().map(ingress -> newEndpoint(ingress, key)).toList());
  }

  private Endpoint newEndpoint(RemoteIngress ingress, String service) {
    return new Endpoint(
        ingress.id(),
        ingress.status().info(ingress.label(), service),
        new NodeHealth(),
        ingress.link());
  }

  private synchronized void refresh() {
    endpoints.replaceAll(
        (service, previous) -> {
          List<Endpoint> next = new ArrayList<>();
          for (int i = 0; i < ingresses.size(); i++) {
            RemoteIngress ingress = ingresses.get(i);
            next.add(previous.get(i).with(ingress.status().info(ingress.label(), service)));
          }
          return List.copyOf(next);
        });
  }
}
