package io.actormesh.runtime.external;

import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.router.cluster.ExternalRoute;
import io.actormesh.runtime.config.ExternalSettings;
import io.actormesh.runtime.external.http.UpstreamTls;
import io.actormesh.runtime.policy.PublishedPolicy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The endpoints of one external service. Combines the discovered instances with their connection
 * state and health, and publishes the result to the service's route. Thread-safe.
 */
final class ExternalEndpoints {

  private static final Comparator<ExternalInstance> PREFERENCE =
      Comparator.comparing(ExternalInstance::state).thenComparingInt(ExternalInstance::tier);

  private final ExternalSettings settings;
  private final @Nullable UpstreamTls tls;
  private final PublishedPolicy policy;
  private final ExternalRoute route;
  private final ExternalEnvironment environment;
  private final Map<HostPort, ExternalEndpoint> endpoints =
      new TreeMap<>(Comparator.comparing(HostPort::host).thenComparing(HostPort::port));
  private boolean closed;

  ExternalEndpoints(
      ExternalSettings settings,
      @Nullable UpstreamTls tls,
      PublishedPolicy policy,
      ExternalRoute route,
      ExternalEnvironment environment) {
    this.settings = settings;
    this.tls = tls;
    this.policy = policy;
    this.route = route;
    this.environment = environment;
  }

  /** Applies the result of a lookup. */
  synchronized void update(List<ExternalInstance> instances) {
    if (closed) {
      return;
    }
    // An address can be in two SRV records, or in two EndpointSlices while it moves between them.
    Map<HostPort, ExternalInstance> distinct = new HashMap<>();
    for (ExternalInstance instance : instances) {
      distinct.merge(instance.address(), instance, BinaryOperator.minBy(PREFERENCE));
    }
    List<ExternalEndpoint> removed = new ArrayList<>();
    for (HostPort address : List.copyOf(endpoints.keySet())) {
      if (!distinct.containsKey(address)) {
        removed.add(endpoints.remove(address));
      }
    }
    distinct.forEach(
        (address, instance) ->
            endpoints.computeIfAbsent(address, key -> open(instance)).setInstance(instance));
    publish();
    // Connections are closed after the route has changed, so that no new call picks them.
    removed.forEach(ExternalEndpoint::close);
  }

  private ExternalEndpoint open(ExternalInstance instance) {
    ExternalEndpoint endpoint =
        new ExternalEndpoint(instance, settings, tls, environment, this::publish);
    endpoint.startHealthChecks(() -> policy.current().health());
    return endpoint;
  }

  private synchronized void publish() {
    int activeTier =
        endpoints.values().stream().mapToInt(ExternalEndpoint::readyTier).min().orElse(0);
    route.update(endpoints.values().stream().map(each -> each.refresh(activeTier)).toList());
  }

  /** Stops the health checks and the reconnection attempts. */
  synchronized void close() {
    closed = true;
    endpoints.values().forEach(ExternalEndpoint::stopMonitoring);
  }
}
