package io.actormesh.runtime.external;

import com.typesafe.config.Config;
import io.actormesh.membership.consul.ConsulClient;
import io.actormesh.membership.consul.ConsulSetup;
import io.actormesh.membership.consul.ConsulWatch;
import io.actormesh.membership.formation.settings.DiscoveredNodes;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.membership.kubernetes.EndpointSlices;
import io.actormesh.runtime.config.ExternalSettings;
import io.actormesh.runtime.logging.Untraced;
import java.net.InetAddress;
import java.time.Duration;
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
  private final ExternalEnvironment environment;
  private @Nullable ConsulClient consul;

  InstanceSources(ActorSystem<?> system, ExternalEnvironment environment) {
    this.environment = environment;
    this.system = system;
  }

  InstanceSource of(ExternalSettings settings) {
    if (!settings.endpoints().isEmpty()) {
      return () -> CompletableFuture.completedFuture(ExternalInstance.listed(settings));
    }
    if (settings.discovery().equals(DiscoveredNodes.CONSUL)) {
      return new ConsulSource(new ConsulWatch(consul(), settings.lookup().serviceName()), settings);
    }
    if (settings.discovery().equals(DiscoveredNodes.DNS)) {
      ResolverSettings resolver = ResolverSettings.of(config().getConfig("pekko.io.dns.async-dns"));
      return new DnsSource(
          new NameServers(resolver, environment.loops()), resolver, settings, environment.timers());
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
      return new KubernetesSource(slices, settings);
    }
    ServiceDiscovery discovery = Discovery.get(system).loadServiceDiscovery(settings.discovery());
    return () ->
        environment
            .timers()
            .orTimeout(
                Untraced.call(() -> discovery.lookup(settings.lookup(), LOOKUP_TIMEOUT))
                    .toCompletableFuture()
                    .copy(),
                LOOKUP_TIMEOUT.multipliedBy(2))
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
              ConsulSetup.settingsOf(system.classicSystem()),
              system
                  .dispatchers()
                  .lookup(DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher")));
    }
    return consul;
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
