package io.actormesh.membership.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.Config;
import io.actormesh.membership.MembershipException;
import io.actormesh.membership.kubernetes.PodLabels.PodId;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Watches the endpoints of a Kubernetes Service through its EndpointSlices. Thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class EndpointSlices {

  /**
   * How long a change waits for the labels of new pods. Traffic rules depend on them, but a slow
   * read must not keep removed pods in use.
   */
  private static final long LABEL_WAIT_MILLIS = 100;

  private static final long FIRST_LABEL_WAIT_MILLIS = 1000;

  private final ResourceWatch watch;
  private final PodLabels podLabels;
  private final String name;
  private final Optional<String> portName;
  private final Executor executor;

  private volatile long labelWaitMillis = FIRST_LABEL_WAIT_MILLIS;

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
    KubernetesApi api =
        new KubernetesApi(KubernetesSettings.from(apiConfig, environment), executor);
    String[] parts = name.split("\\.", 3);
    String namespace = parts.length > 1 ? parts[1] : api.namespace();
    this.watch =
        new ResourceWatch(
            api,
            ResourceQuery.endpointSlices(namespace)
                .with("labelSelector", "kubernetes.io/service-name=" + parts[0]),
            executor);
    this.podLabels = new PodLabels(api, namespace, watch::signal, executor);
    this.name = name;
    this.portName = portName;
    this.executor = executor;
  }

  /**
   * Returns the endpoints in all states. While {@link #isWatching} is true, the stage completes
   * after the next change, or after about 10 seconds. The stage fails with a {@link
   * MembershipException} that states the cause and the fix.
   *
   * @param timeout the timeout of each request
   */
  public CompletionStage<List<SliceEndpoint>> lookUp(Duration timeout) {
    return CompletableFuture.completedFuture(timeout)
        .thenComposeAsync(watch::next, executor)
        .thenCompose(slices -> withLabels(slices, timeout));
  }

  /** Returns whether the next lookup waits for a change. */
  public boolean isWatching() {
    return watch.isWatching();
  }

  /** Returns the problems that do not prevent lookups, one sentence each. */
  public List<String> warnings() {
    return Stream.concat(watch.warning().stream(), podLabels.warning().stream()).toList();
  }

  private CompletionStage<List<SliceEndpoint>> withLabels(List<JsonNode> slices, Duration timeout) {
    Set<PodId> pods = new HashSet<>();
    for (JsonNode slice : slices) {
      slice.path("endpoints").forEach(endpoint -> pod(endpoint).ifPresent(pods::add));
    }
    long waitMillis = labelWaitMillis;
    labelWaitMillis = LABEL_WAIT_MILLIS;
    return Timers.system()
        .completeOnTimeout(
            podLabels.update(pods, timeout).copy(), false, Duration.ofMillis(waitMillis))
        .thenApplyAsync(read -> endpoints(slices), executor);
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
    Map<String, String> labels = PodLabels.read(slice);
    // The slice's labels alone could assign a pod to the wrong version.
    pod(endpoint)
        .ifPresent(pod -> podLabels.of(pod).ifPresentOrElse(labels::putAll, labels::clear));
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
}
