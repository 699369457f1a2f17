package io.actormesh.runtime.node.parts;

import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceInstance;
import io.actormesh.membership.consul.CheckState;
import io.actormesh.membership.consul.ConsulEntry;
import io.actormesh.membership.formation.settings.DiscoverySettings;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.ingress.ExposedService;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Builds the Consul entries and health check states of this node's exposed services. */
public final class ServicePublication {

  private final NodeParts node;
  private final List<String> tags;
  private final Supplier<CompletionStage<List<String>>> notReadyReasons;

  /**
   * Creates a publication for the services of the given node.
   *
   * @param notReadyReasons supplies the reasons why the node is not ready, or an empty list if it
   *     is ready
   */
  ServicePublication(
      NodeParts node, List<String> tags, Supplier<CompletionStage<List<String>>> notReadyReasons) {
    this.node = node;
    this.tags = tags;
    this.notReadyReasons = notReadyReasons;
  }

  /**
   * Returns an error if the discovery name equals the name of a published service. Node entries and
   * service entries point to different ports, so they must not share a name in Consul.
   */
  public static List<Finding> check(NodeSettings settings, List<ExposedService<?>> exposed) {
    DiscoverySettings discovery = settings.cluster().discovery();
    String discoveryName = discovery.query().name().orElse(settings.cluster().name());
    if (!discovery.method().equals("consul")
        || !settings.consul().publish()
        || exposed.stream()
            .noneMatch(exposedService -> exposedService.contract().name().equals(discoveryName))) {
      return List.of();
    }
    return List.of(
        Finding.error(
            "actormesh.discovery.name",
            "",
            "'"
                + discoveryName
                + "' is also the name of a service that this node publishes in Consul",
            "Set a different discovery name, and use the same name on all nodes"));
  }

  /** Returns the Consul entry for a service at this node's ingress port. */
  ConsulEntry entry(String service, int port) {
    NodeSettings settings = node.settings();
    return new ConsulEntry(
        service + "@" + settings.cluster().name() + ":" + node.name(),
        service,
        settings.node().host(),
        port,
        tags,
        meta(settings));
  }

  /**
   * Returns the state of a service's Consul check, which passes if this node is ready and at least
   * one instance of the service accepts calls.
   */
  CompletionStage<CheckState> state(String service) {
    return notReadyReasons
        .get()
        .thenApply(
            reasons -> {
              if (!reasons.isEmpty()) {
                return new CheckState(false, String.join(" ", reasons));
              }
              return hasSelectableInstance(service)
                  ? new CheckState(true, "Ready.")
                  : new CheckState(false, "No instance of " + service + " is accepting calls.");
            });
  }

  private boolean hasSelectableInstance(String service) {
    RegistrySnapshot snapshot = node.membership().registry().snapshot();
    return snapshot.instances(service).stream().anyMatch(ServiceInstance::selectable);
  }

  private Map<String, String> meta(NodeSettings settings) {
    Map<String, String> meta = new TreeMap<>();
    // Consul allows only letters, digits, underscores and hyphens in metadata keys.
    settings
        .node()
        .labels()
        .forEach((name, value) -> meta.put(name.replaceAll("[^A-Za-z0-9_-]", "_"), value));
    meta.put("mesh", settings.cluster().name());
    meta.put("node", node.name());
    meta.put("version", settings.node().version());
    meta.put("scheme", settings.ingress().tls().isPresent() ? "https" : "http");
    if (!settings.node().zone().isEmpty()) {
      meta.put("zone", settings.node().zone());
    }
    return meta;
  }
}
