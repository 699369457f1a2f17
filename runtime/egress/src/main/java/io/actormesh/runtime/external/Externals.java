package io.actormesh.runtime.external;

import io.actormesh.router.cluster.ExternalRoute;
import io.actormesh.runtime.client.ExternalDestination;
import io.actormesh.runtime.config.ExternalServices;
import io.actormesh.runtime.config.ExternalSettings;
import io.actormesh.runtime.external.call.ExternalCalls;
import io.actormesh.runtime.external.http.UpstreamTls;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import io.actormesh.runtime.policy.ExternalDefaults;
import io.actormesh.runtime.policy.HostOnlySettings;
import io.actormesh.runtime.policy.PublishedPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The external services of a node. A configured service is discovered from startup, and any other
 * from its first use. Thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class Externals implements AutoCloseable {
  private static final Duration REMOVAL_DELAY = Duration.ofSeconds(5);

  private static final Logger LOG = LoggerFactory.getLogger(Externals.class);

  private record Service(
      ExternalSettings settings,
      ExternalCalls calls,
      ExternalEndpoints endpoints,
      DiscoveryPoller discovery,
      @Nullable UpstreamTls tls) {}

  private record ClientKey(String service, @Nullable String owner) {}

  private final ActorSystem<?> system;
  private volatile ExternalServices external;
  private final ExternalEnvironment environment;
  private final InstanceSources sources;
  private final Executor blocking;
  private final Map<String, Service> services = new ConcurrentHashMap<>();
  private final Map<ClientKey, ExternalClient> clients = new ConcurrentHashMap<>();
  private final Map<String, String> startFailures = new ConcurrentHashMap<>();

  /**
   * Creates the services without starting any of them.
   *
   * @param external the {@code actormesh.external} section
   */
  public Externals(
      ActorSystem<?> system, ExternalServices external, ExternalEnvironment environment) {
    this.system = system;
    this.external = external;
    this.environment = environment;
    this.sources = new InstanceSources(system, environment);
    this.blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
  }

  /**
   * Starts the discovery of the configured services. A service that cannot start is reported in
   * {@link #warnings}, and does not affect the rest of the node.
   */
  public void start() {
    for (String name : external.names()) {
      try {
        var unused = service(name);
      } catch (RuntimeException e) {
        String warning = "Failed to set up the external service " + name + ": " + e.getMessage();
        startFailures.put(name, warning);
        LOG.warn("{}", warning);
      }
    }
  }

  /**
   * Returns the client through which a hosted service calls an external service.
   *
   * @param owner the name of the calling service, or null if the node is the caller
   */
  public ExternalClient client(String service, @Nullable String owner) {
    return clients.computeIfAbsent(
        new ClientKey(service, owner),
        key -> {
          Service started = service(service);
          return new ExternalClient(
              started.settings(), started.calls(), owner, environment.callbacks(), system);
        });
  }

  /**
   * Returns the sender of a service's requests. Pass only configured names or names from the
   * application's code, because every name is retained.
   *
   * @throws io.actormesh.membership.MembershipException if the service's CA file cannot be loaded
   */
  public ExternalCalls calls(String service) {
    return service(service).calls();
  }

  /**
   * Returns the services that have started with settings that a {@linkplain #reload reload} cannot
   * change.
   */
  public List<String> requiringRestart(ExternalServices next) {
    return next.names().stream()
        .filter(
            name -> {
              Service running = services.get(name);
              return running != null && !running.settings().differsOnlyInEndpoints(next.of(name));
            })
        .toList();
  }

  /**
   * Starts the new services of a section, and replaces the static endpoints of the others. Requests
   * to a removed endpoint complete. If this method throws, no endpoint has changed.
   *
   * @param switchRoutes makes the callers use the new services, before any endpoint is removed
   */
  public synchronized void reload(ExternalServices next, Runnable switchRoutes) {
    ExternalServices previous = external;
    external = next;
    try {
      next.names().forEach(this::service);
      // A service that an earlier reload has removed needs its endpoints before its routes.
      next.names().stream()
          .filter(name -> !previous.names().contains(name))
          .forEach(name -> updateEndpoints(service(name)));
      switchRoutes.run();
    } catch (RuntimeException e) {
      external = previous;
      throw e;
    }
    next.names().forEach(name -> updateEndpoints(service(name)));
    // A request that has matched a former route may not have picked its endpoint yet.
    environment
        .timers()
        .schedule(REMOVAL_DELAY, () -> environment.callbacks().execute(() -> clearRemoved(next)));
  }

  private synchronized void clearRemoved(ExternalServices reloaded) {
    if (reloaded.equals(external)) {
      services.keySet().stream()
          .filter(this::isRemoved)
          .forEach(name -> updateEndpoints(service(name)));
    }
  }

  /** Returns whether a {@linkplain #reload reload} has removed a service with static endpoints. */
  public boolean isRemoved(String name) {
    Service service = services.get(name);
    return service != null
        && !service.settings().endpoints().isEmpty()
        && !external.names().contains(name);
  }

  private void updateEndpoints(Service service) {
    if (!service.settings().endpoints().isEmpty()) {
      service
          .endpoints()
          .update(ExternalInstance.listed(external.of(service.settings().service())));
    }
  }

  /**
   * Allows requests to override the {@code Host} header. This has an effect only if it is called
   * before the JDK's HTTP client is first used in this process.
   */
  public static void allowHostHeader() {
    HostHeader.allow();
  }

  /** Returns the current warnings about lookups and certificates, one sentence each. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>(startFailures.values());
    for (Service service : services.values()) {
      service.discovery().warning().ifPresent(warnings::add);
      warnings.addAll(service.discovery().sourceWarnings());
      String name = service.settings().service();
      HostOnlySettings.warnings(environment.policies().present(name))
          .forEach(warning -> warnings.add("In the policy of " + name + ", " + warning + "."));
      if (service.tls() != null) {
        warnings.addAll(service.tls().warnings());
      }
    }
    return warnings;
  }

  /** Stops all lookups and health checks. Calls in flight are not affected. */
  @Override
  public void close() {
    for (Service service : services.values()) {
      service.discovery().close();
      service.endpoints().close();
    }
  }

  private Service service(String name) {
    Service existing = services.get(name);
    return existing == null ? services.computeIfAbsent(name, this::create) : existing;
  }

  private Service create(String name) {
    ExternalSettings settings = external.of(name);
    UpstreamTls tls =
        settings.secure()
            ? UpstreamTls.load("actormesh.external." + name, settings.tls(), blocking)
            : null;
    InstanceSource source = sources.of(settings);
    ConfiguredPolicies policies = environment.policies();
    PublishedPolicy policy =
        policies.ofExternal(
            name,
            new ExternalDefaults(
                settings.deadline(),
                settings.maxAttempts(),
                settings.maxInFlight(),
                settings.autoMaxInFlight()));
    ExternalRoute route =
        environment.endpoints().addExternal(name, () -> policy.current().route(policies.groups()));
    ExternalEndpoints endpoints = new ExternalEndpoints(settings, tls, policy, route, environment);
    DiscoveryPoller discovery =
        new DiscoveryPoller(
            settings,
            source,
            endpoints::update,
            external.names().contains(name),
            environment.random(),
            environment.timers());
    ExternalCalls calls =
        new ExternalCalls(
            new ExternalDestination(
                route.route(),
                policy,
                discovery,
                environment.gate(),
                operation ->
                    settings.deadlineConfigured()
                        || policies.setsExternalDeadline(name, operation)
                        || !policy
                            .current()
                            .operation(operation)
                            .deadline()
                            .equals(settings.deadline())),
            environment.clients());
    environment.clients().addExternal(calls);
    discovery.start();
    startFailures.remove(name);
    return new Service(settings, calls, endpoints, discovery, tls);
  }
}
