package io.actormesh.membership.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.Config;
import io.actormesh.membership.MembershipException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jetbrains.annotations.ApiStatus;

/**
 * Lists the endpoints of a Kubernetes Service from its EndpointSlices. A slice does not contain the
 * labels of its pods, so each pod is read once, when it first appears. Thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class EndpointSlices {

  private final KubernetesApi api;
  private final String name;
  private final Optional<String> portName;
  private final Executor executor;

  /** The labels of the pods in the latest result, by the pod's name and UID. */
  private final Map<PodId, Map<String, String>> podLabels = new ConcurrentHashMap<>();

  private record PodId(String name, String uid) {}

  /**
   * Creates a lookup.
   *
   * @param apiConfig the section {@code pekko.discovery.kubernetes-api}
   * @param name the name of the Service, or {@code name.namespace}
   * @param portName the name of the port, which may be omitted if the Service has only one
   * @param executor the executor that reads the service account's files
   */
  public EndpointSlices(
      Config apiConfig,
      Map<String, String> environment,
      String name,
      Optional<String> portName,
      Executor executor) {
    this.api = new KubernetesApi(KubernetesSettings.from(apiConfig, environment), executor);
    this.name = name;
    this.portName = portName;
    this.executor = executor;
  }

  /**
   * Returns the endpoints in all states. The stage fails with a {@link MembershipException} that
   * states the cause and the fix.
   *
   * @param timeout the timeout of each request
   */
  public CompletionStage<List<SliceEndpoint>> lookUp(Duration timeout) {
    String[] parts = name.split("\\.", 3);
    return CompletableFuture.supplyAsync(
            () -> parts.length > 1 ? parts[1] : api.namespace(), executor)
        .thenCompose(namespace -> lookUp(parts[0], namespace, timeout));
  }

  private CompletionStage<List<SliceEndpoint>> lookUp(
      String service, String namespace, Duration timeout) {
    String selector = "kubernetes.io/service-name=" + service;
    return api.list(
            "/apis/discovery.k8s.io/v1",
            namespace,
            "endpointslices",
            "labelSelector",
            selector,
            timeout)
        .thenCompose(
            slices -> readNewPods(slices, namespace, timeout).thenApply(done -> endpoints(slices)));
  }

  /** Reads the pods one at a time, so that a large Service does not flood the API server. */
  private CompletableFuture<?> readNewPods(
      List<JsonNode> slices, String namespace, Duration timeout) {
    Set<PodId> pods = new HashSet<>();
    for (JsonNode slice : slices) {
      slice.path("endpoints").forEach(endpoint -> pod(endpoint).ifPresent(pods::add));
    }
    podLabels.keySet().retainAll(pods);
    pods.removeAll(podLabels.keySet());
    CompletableFuture<?> chain = CompletableFuture.completedFuture(pods);
    for (PodId pod : pods) {
      chain =
          chain
              .thenCompose(
                  done ->
                      api.list(
                          "/api/v1",
                          namespace,
                          "pods",
                          "fieldSelector",
                          "metadata.name=" + pod.name(),
                          timeout))
              .thenAccept(
                  found -> podLabels.put(pod, found.isEmpty() ? Map.of() : labels(found.get(0))));
    }
    return chain;
  }

  private List<SliceEndpoint> endpoints(List<JsonNode> slices) {
    List<SliceEndpoint> endpoints = new ArrayList<>();
    Set<String> otherPorts = new TreeSet<>();
    // A dual-stack Service lists each pod once per address family.
    boolean hasIpv4 = slices.stream().anyMatch(slice -> hasEndpoints(slice, "IPv4"));
    for (JsonNode slice : slices) {
      if (slice.path("endpoints").isEmpty() || (hasIpv4 && hasEndpoints(slice, "IPv6"))) {
        continue;
      }
      OptionalInt port = port(slice);
      if (port.isPresent()) {
        slice
            .path("endpoints")
            .forEach(each -> endpoints.add(endpoint(slice, each, port.getAsInt())));
      } else {
        slice.path("ports").forEach(each -> otherPorts.add(each.path("name").asText()));
      }
    }
    if (endpoints.isEmpty() && !otherPorts.isEmpty()) {
      throw new MembershipException(
          "The Kubernetes Service "
              + name
              + portName.map(port -> " has no port named " + port).orElse(" has several ports"),
          "Set port-name of the external service to one of " + otherPorts + ".");
    }
    return endpoints;
  }

  private static boolean hasEndpoints(JsonNode slice, String addressType) {
    return slice.path("addressType").asText().equals(addressType)
        && !slice.path("endpoints").isEmpty();
  }

  /** Returns the selected port, 0 if the slice has no ports, or empty if none can be selected. */
  private OptionalInt port(JsonNode slice) {
    JsonNode ports = slice.path("ports");
    if (portName.isEmpty()) {
      return ports.size() > 1
          ? OptionalInt.empty()
          : OptionalInt.of(ports.path(0).path("port").asInt());
    }
    for (JsonNode port : ports) {
      if (port.path("name").asText().equals(portName.get())) {
        return OptionalInt.of(port.path("port").asInt());
      }
    }
    return OptionalInt.empty();
  }

  private SliceEndpoint endpoint(JsonNode slice, JsonNode endpoint, int port) {
    Map<String, String> labels = labels(slice);
    pod(endpoint).map(podLabels::get).ifPresent(labels::putAll);
    JsonNode conditions = endpoint.path("conditions");
    // The API specifies that an absent ready condition means ready.
    boolean ready = conditions.path("ready").asBoolean(true);
    return new SliceEndpoint(
        endpoint.path("addresses").path(0).asText(),
        port,
        endpoint.path("zone").asText(""),
        ready,
        conditions.path("serving").asBoolean(ready),
        conditions.path("terminating").asBoolean(false),
        labels);
  }

  private static Optional<PodId> pod(JsonNode endpoint) {
    JsonNode target = endpoint.path("targetRef");
    return target.path("kind").asText().equals("Pod")
        ? Optional.of(new PodId(target.path("name").asText(), target.path("uid").asText()))
        : Optional.empty();
  }

  private static Map<String, String> labels(JsonNode resource) {
    Map<String, String> labels = new HashMap<>();
    resource
        .path("metadata")
        .path("labels")
        .properties()
        .forEach(label -> labels.put(label.getKey(), label.getValue().asText()));
    return labels;
  }
}
