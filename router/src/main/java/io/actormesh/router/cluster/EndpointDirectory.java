package io.actormesh.router.cluster;

import static java.util.Objects.requireNonNull;

import io.actormesh.membership.InstanceEntry;
import io.actormesh.membership.InstanceState;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceInstance;
import io.actormesh.router.CallerLocality;
import io.actormesh.router.Endpoint;
import io.actormesh.router.Endpoint.EndpointInfo;
import io.actormesh.router.EndpointId;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.EndpointState;
import io.actormesh.router.LocalInstance;
import io.actormesh.router.NodeHealth;
import io.actormesh.router.TrackRecord;
import io.actormesh.router.balance.Balancers;
import io.actormesh.router.resilience.OutlierDetector;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The routes of all services, kept in sync with the registry. Snapshots are applied one at a time.
 * Any thread may read a route without waiting for a writer.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class EndpointDirectory {

  private static final String DRAINING = "draining";
  private static final String STARTING = "starting";

  private final Balancers balancers;
  private final Function<String, OutlierDetector> outlierDetectorFactory;
  private final Function<String, RouteSettings> settingsProvider;
  private final LongSupplier nanoTime;
  private final ConcurrentMap<String, ServiceRoute> routes = new ConcurrentHashMap<>();
  private final ConcurrentMap<NodeId, NodeHealth> health = new ConcurrentHashMap<>();
  private final ConcurrentMap<String, ExternalRoute> externalRoutes = new ConcurrentHashMap<>();

  private volatile RegistrySnapshot latest;

  private volatile RemoteEndpoints remote = RemoteEndpoints.NONE;
  private BiFunction<NodeId, String, String> exclusions = (node, service) -> "";
  private CallerLocality callerLocality = CallerLocality.UNKNOWN;
  private BiFunction<String, Integer, Optional<LocalInstance>> localInstances =
      (service, id) -> Optional.empty();
  private boolean usesStartingNodes;
  private Set<String> statefulServices = Set.of();

  /**
   * Creates a directory from an initial registry snapshot.
   *
   * @param outlierDetectorFactory creates the outlier detector for a service name
   * @param settingsProvider returns the current settings for a service name
   * @param nanoTime the node's monotonic clock
   */
  public EndpointDirectory(
      RegistrySnapshot initial,
      Balancers balancers,
      Function<String, OutlierDetector> outlierDetectorFactory,
      Function<String, RouteSettings> settingsProvider,
      LongSupplier nanoTime) {
    this.balancers = balancers;
    this.outlierDetectorFactory = outlierDetectorFactory;
    this.settingsProvider = settingsProvider;
    this.nanoTime = nanoTime;
    this.latest = initial;
    accept(initial);
  }

  /**
   * Returns the route to a service. The same instance is returned for the lifetime of this
   * directory.
   */
  public ServiceRoute route(String service) {
    ServiceRoute existing = routes.get(service);
    return existing == null ? addRoute(service) : existing;
  }

  /**
   * Creates the route to an external service, whose endpoints do not come from the registry. It is
   * independent of the route to a mesh service with the same name.
   *
   * @param settings returns the current settings of the service
   */
  public synchronized ExternalRoute addExternal(String service, Supplier<RouteSettings> settings) {
    ServiceRoute route =
        new ServiceRoute(
            service,
            balancers,
            outlierDetectorFactory.apply(service),
            settings.get(),
            RemoteEndpoints.NONE);
    ExternalRoute external = new ExternalRoute(route, settings, callerLocality, nanoTime);
    externalRoutes.put(service, external);
    return external;
  }

  /** Returns the names of the external services that have a route. */
  public Set<String> externalServices() {
    return Collections.unmodifiableSet(externalRoutes.keySet());
  }

  /** Returns whether a name refers to an external service and to no service in the registry. */
  public boolean isExternal(String service) {
    return externalRoutes.containsKey(service) && !latest.services().contains(service);
  }

  /** Returns the route that diagnostics show for a name; see {@link #isExternal}. */
  public ServiceRoute displayedRoute(String service) {
    return isExternal(service)
        ? requireNonNull(externalRoutes.get(service)).route()
        : route(service);
  }

  /** Returns the health of another node, derived from this node's connection to it. */
  public NodeHealth health(NodeId node) {
    return health.computeIfAbsent(node, key -> new NodeHealth());
  }

  /** Returns all routes that have been requested so far. */
  public Collection<ServiceRoute> routes() {
    return Stream.concat(
            routes.values().stream(), externalRoutes.values().stream().map(ExternalRoute::route))
        .toList();
  }

  /** Returns the health of every node that this directory tracks. */
  Map<NodeId, NodeHealth> nodeHealth() {
    return Collections.unmodifiableMap(health);
  }

  /** Returns the registry snapshot on which the routes are based. */
  public RegistrySnapshot snapshot() {
    return latest;
  }

  /** Applies a registry snapshot. A snapshot that is older than the current snapshot is ignored. */
  public synchronized void accept(RegistrySnapshot snapshot) {
    if (snapshot.version() < latest.version()) {
      return;
    }
    latest = snapshot;
    callerLocality = LocalityTracker.of(snapshot);
    externalRoutes.values().forEach(external -> external.setCallerLocality(callerLocality));
    health.keySet().retainAll(snapshot.entries().keySet());
    long now = nanoTime.getAsLong();
    routes.values().forEach(route -> refresh(route, now));
  }

  /**
   * Sets an additional filter that excludes endpoints regardless of their registry state, and
   * refreshes all routes.
   *
   * @param reasons returns the reason for excluding a service on a node, or an empty string to
   *     allow calls
   */
  public synchronized void exclude(BiFunction<NodeId, String, String> reasons) {
    exclusions = reasons;
    long now = nanoTime.getAsLong();
    routes.values().forEach(route -> refresh(route, now));
  }

  /**
   * Makes the instances of starting nodes, including this one, the last resort of this node's calls
   * for as long as this node is starting.
   */
  public synchronized void useStartingNodes() {
    usesStartingNodes = true;
    accept(latest);
  }

  /**
   * Declares services as keyed or singletons before the registry lists them. Must be called before
   * their routes are requested.
   */
  public synchronized void declareStateful(Set<String> services) {
    statefulServices = Set.copyOf(services);
  }

  /** Sets the source of this node's instances, by service and ID, before any route is requested. */
  public synchronized void setLocalInstances(
      BiFunction<String, Integer, Optional<LocalInstance>> instances) {
    localInstances = instances;
  }

  /** Sets the source of the endpoints in other clusters. */
  public void setRemoteEndpoints(RemoteEndpoints endpoints) {
    remote = endpoints;
  }

  /** Reloads the settings of a service. The new settings apply from the next pick. */
  public synchronized void reconfigure(String service) {
    ServiceRoute route = routes.get(service);
    if (route != null) {
      route.configure(settingsProvider.apply(service));
    }
    ExternalRoute external = externalRoutes.get(service);
    if (external != null) {
      external.reconfigure();
    }
  }

  private synchronized ServiceRoute addRoute(String service) {
    ServiceRoute route = routes.computeIfAbsent(service, this::newRoute);
    refresh(route, TrackRecord.WARM);
    return route;
  }

  private ServiceRoute newRoute(String service) {
    ServiceRoute route =
        new ServiceRoute(
            service,
            balancers,
            outlierDetectorFactory.apply(service),
            settingsProvider.apply(service),
            (cluster, target) -> remote.of(cluster, target));
    if (statefulServices.contains(service)) {
      route.assumeStateful();
    }
    return route;
  }

  private void refresh(ServiceRoute route, long readySinceNanos) {
    Map<EndpointId, Endpoint> previous = new HashMap<>();
    route.endpoints().endpoints().forEach(endpoint -> previous.put(endpoint.id(), endpoint));
    List<Endpoint> endpoints = new ArrayList<>();
    for (ServiceInstance instance : latest.instances(route.service())) {
      Endpoint endpoint = endpoint(instance, previous);
      if (endpoint.info().state() == EndpointState.READY) {
        endpoint.trackRecord().readySince(readySinceNanos);
      }
      if (endpoint.info().local()) {
        endpoint
            .load()
            .setLocalInstance(
                localInstances.apply(route.service(), endpoint.id().instance()).orElse(null));
      }
      endpoints.add(endpoint);
    }
    boolean singleton = latest.isSingleton(route.service());
    EndpointSet existing = route.endpoints();
    boolean unchanged =
        endpoints.equals(existing.endpoints())
            && callerLocality.equals(existing.callerLocality())
            && singleton == route.isSingleton();
    if (!unchanged) {
      route.publish(new EndpointSet(latest.version(), endpoints, callerLocality), singleton);
    }
  }

  private Endpoint endpoint(ServiceInstance instance, Map<EndpointId, Endpoint> previous) {
    NodeId node = instance.nodeId();
    EndpointId id = new EndpointId(node.address(), node.incarnation(), instance.instance().id());
    EndpointInfo info = info(instance);
    Endpoint existing = previous.get(id);
    return existing == null ? new Endpoint(id, info, health(node)) : existing.with(info);
  }

  private EndpointInfo info(ServiceInstance instance) {
    NodeDescriptor node = instance.node().node();
    return new EndpointInfo(
        node.name() + "/" + instance.instance().id(),
        state(instance),
        exclusionReason(instance),
        node.id().equals(latest.self()),
        node.zone(),
        node.version(),
        labels(node, instance.instance()),
        instance.instance().weight(),
        instance.service().schema(),
        node.codecs());
  }

  private static Map<String, String> labels(NodeDescriptor node, InstanceEntry instance) {
    if (instance.labels().isEmpty()) {
      return node.labels();
    }
    Map<String, String> labels = new HashMap<>(node.labels());
    labels.putAll(instance.labels());
    return labels;
  }

  private EndpointState state(ServiceInstance instance) {
    if (!externalExclusionReason(instance).isEmpty()) {
      return EndpointState.UNAVAILABLE;
    }
    if (instance.selectable()) {
      // An endpoint with weight 0 is treated like a draining endpoint: it is used only if no other
      // endpoint is available.
      return instance.instance().weight() == 0 ? EndpointState.SERVING : EndpointState.READY;
    }
    String reason = exclusionReason(instance);
    boolean startsTogether =
        usesStartingNodes
            && reason.equals(STARTING)
            && instance.instance().state() == InstanceState.READY
            && latest.isStarting(latest.self());
    return startsTogether || reason.equals(DRAINING)
        ? EndpointState.SERVING
        : EndpointState.UNAVAILABLE;
  }

  private String externalExclusionReason(ServiceInstance instance) {
    return exclusions.apply(instance.nodeId(), instance.service().service());
  }

  private String exclusionReason(ServiceInstance instance) {
    String excluded = externalExclusionReason(instance);
    if (!excluded.isEmpty()) {
      return excluded;
    }
    if (instance.selectable()) {
      return instance.instance().weight() == 0 ? "weight is 0" : "";
    }
    if (latest.unreachable().contains(instance.nodeId())) {
      return "unreachable";
    }
    if (instance.node().state() == NodeState.STARTING) {
      return STARTING;
    }
    InstanceEntry entry = instance.instance();
    return switch (entry.state()) {
      case UNHEALTHY -> "unhealthy: " + entry.why();
      case REPLACED -> "being replaced";
      default -> DRAINING;
    };
  }
}
