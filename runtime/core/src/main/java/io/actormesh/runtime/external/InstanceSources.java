package io.actormesh.runtime.external;

import com.typesafe.config.Config;
import io.actormesh.membership.consul.ConsulClient;
import io.actormesh.membership.consul.ConsulEntry;
import io.actormesh.membership.consul.ConsulSettings;
import io.actormesh.membership.formation.DiscoveredNodes;
import io.actormesh.membership.kubernetes.EndpointSlices;
import io.actormesh.membership.kubernetes.SliceEndpoint;
import io.actormesh.runtime.config.HostPort;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.discovery.Discovery;
import org.apache.pekko.discovery.ServiceDiscovery;
import org.jspecify.annotations.Nullable;

/** Creates the instance source that the settings of an external service select. Thread-safe. */
final class InstanceSources {

  static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(5);
  private static final String KUBERNETES = "kubernetes";

  private final ActorSystem<?> system;
  private @Nullable ConsulClient consul;

  InstanceSources(ActorSystem<?> system) {
    this.system = system;
  }

  InstanceSource of(ExternalSettings settings) {
    if (!settings.endpoints().isEmpty()) {
      return () -> CompletableFuture.completedFuture(settings.endpoints());
    }
    if (settings.discovery().equals(DiscoveredNodes.CONSUL)) {
      ConsulClient client = consul();
      return () ->
          client
              .passingInstances(settings.lookup().serviceName())
              .thenApply(
                  entries -> entries.stream().map(each -> instance(each, settings)).toList());
    }
    // An application's own Pekko discovery method takes precedence over the built-in name.
    if (settings.discovery().equals(KUBERNETES)
        && !config().hasPath("pekko.discovery.kubernetes.class")) {
      EndpointSlices slices =
          new EndpointSlices(
              config().getConfig("pekko.discovery.kubernetes-api"),
              System.getenv(),
              settings.lookup().serviceName(),
              settings.lookup().getPortName(),
              system.dispatchers().lookup(DispatcherSelector.blocking()));
      return () ->
          slices
              .lookUp(LOOKUP_TIMEOUT)
              .thenApply(found -> found.stream().map(each -> instance(each, settings)).toList());
    }
    ServiceDiscovery discovery = Discovery.get(system).loadServiceDiscovery(settings.discovery());
    return () ->
        discovery
            .lookup(settings.lookup(), LOOKUP_TIMEOUT)
            .thenApply(
                resolved ->
                    resolved.getAddresses().stream()
                        .map(each -> instance(each, settings))
                        .toList());
  }

  private Config config() {
    return system.settings().config();
  }

  private synchronized ConsulClient consul() {
    if (consul == null) {
      consul =
          new ConsulClient(
              ConsulSettings.from(config().getConfig("actormesh.consul")),
              system
                  .dispatchers()
                  .lookup(DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher")));
    }
    return consul;
  }

  /** Converts a Consul entry. A tag without {@code =} becomes a label with the value true. */
  static ExternalInstance instance(ConsulEntry entry, ExternalSettings settings) {
    Map<String, String> labels = new HashMap<>();
    for (String tag : entry.tags()) {
      int equals = tag.indexOf('=');
      labels.put(
          equals > 0 ? tag.substring(0, equals) : tag,
          equals > 0 ? tag.substring(equals + 1) : "true");
    }
    labels.putAll(entry.meta());
    int port = entry.port() == 0 ? settings.port() : entry.port();
    return ExternalInstance.of(new HostPort(entry.address(), port), entry.address(), labels);
  }

  private static ExternalInstance instance(SliceEndpoint endpoint, ExternalSettings settings) {
    ExternalInstance.State state;
    if (endpoint.terminating()) {
      state =
          endpoint.serving()
              ? ExternalInstance.State.TERMINATING
              : ExternalInstance.State.NOT_READY;
    } else {
      state = endpoint.ready() ? ExternalInstance.State.READY : ExternalInstance.State.NOT_READY;
    }
    Map<String, String> labels = endpoint.labels();
    return new ExternalInstance(
        new HostPort(endpoint.address(), endpoint.port() == 0 ? settings.port() : endpoint.port()),
        endpoint.address(),
        state,
        endpoint.zone(),
        labels.getOrDefault("app.kubernetes.io/version", labels.getOrDefault("version", "")),
        1,
        labels);
  }

  private static ExternalInstance instance(
      ServiceDiscovery.ResolvedTarget target, ExternalSettings settings) {
    // Connecting by IP address saves a DNS lookup and distinguishes servers that share a name. The
    // name is needed only to verify a certificate.
    String host = target.getAddress().map(InetAddress::getHostAddress).orElse(target.host());
    int port = target.getPort().map(Integer.class::cast).orElse(settings.port());
    return ExternalInstance.of(
        new HostPort(host, port), settings.secure() ? target.host() : host, Map.of());
  }
}
