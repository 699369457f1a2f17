package io.actormesh.router.cluster;

import io.actormesh.router.AttemptResult;
import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.RoutedCall;
import io.actormesh.router.balance.Balancers;
import io.actormesh.router.balance.Picker;
import io.actormesh.router.balance.ServiceBalancer;
import io.actormesh.router.keyed.PartitionPicker;
import io.actormesh.router.resilience.EjectionSettings;
import io.actormesh.router.resilience.OutlierDetector;
import io.actormesh.router.traffic.EndpointPartition;
import io.actormesh.router.traffic.SessionEndpoints;
import io.actormesh.router.traffic.TrafficPicker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The route to one service. Its endpoints, settings and picker are published together as an
 * immutable snapshot. Supports one writer and any number of readers. A caller keeps a reference to
 * the route and consults it for each attempt.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class ServiceRoute {

  private record Snapshot(
      RouteSettings settings,
      ServiceBalancer balancing,
      EndpointSet endpoints,
      Picker picker,
      BiPredicate<Endpoint, RoutedCall> admitted,
      SessionEndpoints sessionEndpoints,
      boolean singleton,
      @Nullable PartitionPicker partitionPicker) {}

  private static final EjectionSettings NO_EJECTION =
      new EjectionSettings(false, 1, 0, 2, Duration.ZERO, 0, Duration.ZERO, Duration.ZERO);

  private final String service;
  private final Balancers balancers;
  private final OutlierDetector outlierDetector;
  private final Queue<Runnable> changeListeners = new ConcurrentLinkedQueue<>();
  private final RemoteRouting remote;
  private volatile Snapshot snapshot;

  /**
   * Whether the service was keyed or a singleton when it last had endpoints. Calls to such a
   * service never leave the cluster.
   */
  private volatile boolean stateful;

  /** Whether this node is about to host the service, which has had no endpoint yet. */
  private volatile boolean starting;

  /** The latest picker of a keyed service, which still knows the key field without endpoints. */
  private volatile @Nullable PartitionPicker keyResolver;

  ServiceRoute(
      String service,
      Balancers balancers,
      OutlierDetector outlierDetector,
      RouteSettings settings,
      RemoteEndpoints remoteEndpoints) {
    this.remote = new RemoteRouting(service, remoteEndpoints, balancers.random());
    this.service = service;
    this.balancers = balancers;
    this.outlierDetector = outlierDetector;
    this.snapshot = newSnapshot(settings, newBalancer(settings), EndpointSet.EMPTY, false);
  }

  public String service() {
    return service;
  }

  /** Picks the endpoint for an attempt, or returns empty if there is none. Does not allocate. */
  public Optional<Endpoint> pick(RoutedCall call) {
    Snapshot current = snapshot;
    PartitionPicker partitionPicker = current.partitionPicker();
    if (partitionPicker != null) {
      return unlessSilent(partitionPicker.pick(call));
    }
    if (call.entityKey() != null) {
      return Optional.empty();
    }
    Optional<Endpoint> bound = current.sessionEndpoints().find(call);
    if (bound.isPresent()) {
      return bound;
    }
    Optional<Endpoint> probeTarget = outlierDetector.claimProbe(call, current.admitted());
    if (probeTarget.isPresent()) {
      return probeTarget;
    }
    Optional<Endpoint> picked = current.picker().pick(call);
    return current.singleton() ? unlessSilent(picked) : withFailover(current, picked, call);
  }

  /**
   * Picks the endpoint for a hedge, or returns empty if there is none. The endpoint is healthy, in
   * this cluster, and in the same traffic group as the endpoint of the primary attempt.
   */
  public Optional<Endpoint> pickHedge(RoutedCall call, Endpoint primary) {
    return stateful || isInPanicMode(call.nowNanos())
        ? Optional.empty()
        : snapshot.picker().pickInGroupOf(primary, call).filter(Endpoint::selectable);
  }

  /** Records an attempt that was dropped from its queue because a later hedge replied first. */
  public void onOvertaken(Endpoint endpoint, long waitedNanos, long nowNanos) {
    snapshot.balancing().onOvertaken(endpoint, waitedNanos, nowNanos);
  }

  /** Replaces a pick that is empty or not selectable with an endpoint of a failover cluster. */
  private Optional<Endpoint> withFailover(
      Snapshot current, Optional<Endpoint> picked, RoutedCall call) {
    List<String> clusters = current.settings().failoverClusters();
    if (clusters.isEmpty() || (picked.isPresent() && picked.get().selectable())) {
      return picked;
    }
    boolean allowed = !stateful && call.mayLeaveCluster() && current.picker().allowsFailover(call);
    return allowed ? remote.failOver(clusters, picked, call) : picked;
  }

  /**
   * Returns the endpoints in other clusters to which the policy could send the call, including
   * those that currently accept no calls.
   */
  public List<Endpoint> remoteEndpoints(RoutedCall call) {
    if (stateful || !call.mayLeaveCluster()) {
      return List.of();
    }
    Snapshot current = snapshot;
    List<String> targets = current.picker().remoteClusters(call);
    List<String> failover =
        current.picker().allowsFailover(call) ? current.settings().failoverClusters() : List.of();
    return targets.isEmpty() && failover.isEmpty()
        ? List.of()
        : remote.endpoints(Stream.concat(targets.stream(), failover.stream()));
  }

  /** Returns whether this node is about to host the service, which has had no endpoint yet. */
  public boolean isStarting() {
    return starting;
  }

  /** Returns whether the service is known to be keyed or a singleton. */
  public boolean isStateful() {
    return stateful;
  }

  /**
   * Returns the picked endpoint, or empty if its node is unresponsive. If only that node can serve
   * the call, an empty result makes the call wait until the node responds again or another node
   * takes over.
   */
  private static Optional<Endpoint> unlessSilent(Optional<Endpoint> picked) {
    return picked.isPresent() && picked.get().silent() ? Optional.empty() : picked;
  }

  /**
   * Validates the entity key of a call. Returns the error message, or empty if the key is valid or
   * the service has no endpoints, in which case its placement is unknown.
   */
  public Optional<String> validateKey(RoutedCall call) {
    Snapshot current = snapshot;
    PartitionPicker partitionPicker = current.partitionPicker();
    if (partitionPicker != null) {
      return partitionPicker.validateKey(call);
    }
    return call.entityKey() == null || current.endpoints().endpoints().isEmpty()
        ? Optional.empty()
        : Optional.of(notKeyed());
  }

  private String notKeyed() {
    return "the call has an entity key, but service "
        + service
        + " is not keyed (expected: a service that is hosted with Placement.keyed, or a client"
        + " without forKey)";
  }

  /** Returns the key of the entity that a call addresses, or null if the call has no key. */
  public @Nullable Object resolveEntityKey(RoutedCall call) {
    PartitionPicker partitionPicker = keyResolver;
    return partitionPicker == null ? call.entityKey() : partitionPicker.key(call);
  }

  /**
   * Records the result of an attempt for load balancing and outlier detection.
   *
   * @param latencyNanos the duration of the attempt
   * @param retryAfterNanos the retry-after delay requested by the endpoint, or 0
   */
  public void onAttemptCompleted(
      Endpoint endpoint,
      AttemptResult result,
      long latencyNanos,
      long retryAfterNanos,
      long nowNanos) {
    if (endpoint.isRemoteCluster()) {
      // The remote cluster balances its own instances and ejects its own outliers.
      return;
    }
    snapshot
        .balancing()
        .onAttemptCompleted(endpoint, result, latencyNanos, retryAfterNanos, nowNanos);
    outlierDetector.onAttemptCompleted(endpoint, result, latencyNanos, nowNanos);
  }

  /**
   * Returns whether the route is in panic mode, in which ejection is suspended because too many
   * endpoints are failing.
   *
   * @param nowNanos the current time on the node's monotonic clock
   */
  public boolean isInPanicMode(long nowNanos) {
    return outlierDetector.isInPanicMode(nowNanos);
  }

  /** Returns whether the call could be routed to the endpoint if the endpoint were ready. */
  public boolean canReach(Endpoint endpoint, RoutedCall call) {
    return snapshot.picker().canReach(endpoint, call);
  }

  /**
   * Returns a human-readable description of the endpoints to which the call is restricted, or an
   * empty string if there is no restriction.
   */
  public String restriction(RoutedCall call) {
    return snapshot.picker().restriction(call);
  }

  /**
   * Explains how the call would be routed, without sending or recording it. Takes time proportional
   * to the number of endpoints.
   */
  public Explanation explain(RoutedCall originalCall) {
    Snapshot current = snapshot;
    FixedRandomCall call = new FixedRandomCall(originalCall, balancers.random().nextLong() | 1);
    if (current.partitionPicker() == null && validateKey(call).isPresent()) {
      return new Explanation("", notKeyed(), "", false, List.of());
    }
    Optional<Endpoint> bound =
        current.partitionPicker() == null
            ? current.sessionEndpoints().find(call)
            : Optional.empty();
    Optional<Endpoint> local = bound.isPresent() ? bound : current.picker().pick(call);
    Optional<Endpoint> picked = bound.isPresent() ? bound : withFailover(current, local, call);
    String rule = current.picker().rule(call);
    String decidingFactor = call.withLocality(rule, current.balancing().description());
    decidingFactor +=
        ExplanationParts.describeSubset(
            current.endpoints(), current.picker(), current.balancing(), call);
    if (!picked.equals(local)) {
      decidingFactor = "no local endpoint is usable, so the call fails over (failover.clusters)";
    }
    return new Explanation(
        picked.map(Endpoint::label).orElse(""),
        bound.isPresent() ? "the session is bound to this endpoint" : decidingFactor,
        rule,
        outlierDetector.isInPanicMode(call.nowNanos()),
        Stream.concat(current.endpoints().endpoints().stream(), remoteEndpoints(call).stream())
            .map(endpoint -> ExplanationParts.candidate(endpoint, call, current.picker(), picked))
            .toList());
  }

  /** Ejects the endpoints that a quorum of calling nodes has reported as failing. */
  void applyQuorum(Function<Endpoint, String> agreed, long nowNanos) {
    outlierDetector.applyQuorum(agreed, nowNanos);
  }

  /** Returns all current endpoints, including endpoints that do not accept calls. */
  public EndpointSet endpoints() {
    return snapshot.endpoints();
  }

  /**
   * Returns whether the service is a singleton. If a singleton has no endpoint, it is probably
   * moving to another node, so calls should wait instead of failing.
   */
  public boolean isSingleton() {
    return snapshot.singleton();
  }

  /**
   * Returns whether the service is a keyed service, in which each key is hosted on one node and may
   * move between nodes.
   */
  public boolean isKeyed() {
    return snapshot.partitionPicker() != null;
  }

  /** Treats the service as keyed or a singleton until its endpoints show otherwise. */
  void assumeStateful() {
    starting = endpoints().endpoints().isEmpty();
    stateful = true;
    publish(endpoints(), isSingleton());
  }

  void publish(EndpointSet endpoints, boolean isSingleton) {
    snapshot = newSnapshot(snapshot.settings(), snapshot.balancing(), endpoints, isSingleton);
    for (Runnable task = changeListeners.poll(); task != null; task = changeListeners.poll()) {
      task.run();
    }
  }

  /**
   * Registers a task to run once, after the next change of the endpoints. The task must not block.
   */
  public void onNextChange(Runnable task) {
    changeListeners.add(task);
  }

  void configure(RouteSettings settings) {
    Snapshot previous = snapshot;
    if (!settings.equals(previous.settings())) {
      // The balancer and its statistics are reused unless the balancing settings or the groups have
      // changed.
      ServiceBalancer balancing =
          settings.balance().equals(previous.settings().balance())
                  && settings.groups().equals(previous.settings().groups())
              ? previous.balancing()
              : newBalancer(settings);
      snapshot = newSnapshot(settings, balancing, previous.endpoints(), previous.singleton());
    }
  }

  private ServiceBalancer newBalancer(RouteSettings settings) {
    return balancers.create(
        settings.balance(),
        group ->
            settings
                .groups()
                .find(group)
                .map(selector -> endpoint -> selector.matches(endpoint.info())));
  }

  private Snapshot newSnapshot(
      RouteSettings settings,
      ServiceBalancer balancing,
      EndpointSet endpoints,
      boolean isSingleton) {
    PartitionPicker partitionPicker = PartitionPicker.of(endpoints);
    if (isSingleton || !endpoints.endpoints().isEmpty()) {
      starting = false;
      stateful = isSingleton || partitionPicker != null;
      keyResolver = partitionPicker;
    }
    outlierDetector.update(
        // Ejection is disabled for keyed services, because no other endpoint can serve the keys of
        // a failing endpoint.
        partitionPicker == null ? settings.ejection() : NO_EJECTION,
        endpoints,
        EndpointPartition.of(endpoints, settings.copies(), settings.rules(), settings.groups()));
    Picker picker =
        partitionPicker == null
            ? TrafficPicker.of(
                settings.copies(),
                settings.rules(),
                settings.groups(),
                endpoints,
                balancing::newPicker,
                stateful ? null : cluster -> call -> remote.pick(cluster, call),
                balancers.random())
            : partitionPicker;
    BiPredicate<Endpoint, RoutedCall> admitted = picker::admits;
    SessionEndpoints bound = new SessionEndpoints(endpoints, admitted);
    return new Snapshot(
        settings, balancing, endpoints, picker, admitted, bound, isSingleton, partitionPicker);
  }
}
