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
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The route to one service: its endpoints, policy and picker in one published value. One writer,
 * any number of readers; a caller keeps the route and reads it per attempt.
 */
public final class ServiceRoute {

  private record Published(
      RouteSettings settings,
      ServiceBalancer balancing,
      EndpointSet endpoints,
      Picker picker,
      BiPredicate<Endpoint, RoutedCall> admitted,
      SessionEndpoints bound,
      boolean single,
      @Nullable PartitionPicker keyed) {}

  private static final EjectionSettings NO_EJECTION =
      new EjectionSettings(false, 1, 0, 2, Duration.ZERO, 0, Duration.ZERO, Duration.ZERO);

  private final String service;
  private final Balancers balancers;
  private final OutlierDetector outliers;
  private final Queue<Runnable> untilChange = new ConcurrentLinkedQueue<>();
  private volatile Published published;

  ServiceRoute(
      String service, Balancers balancers, OutlierDetector outliers, RouteSettings settings) {
    this.service = service;
    this.balancers = balancers;
    this.outliers = outliers;
    this.published = make(settings, balancing(settings), EndpointSet.EMPTY, false);
  }

  public String service() {
    return service;
  }

  /** The endpoint for an attempt of a call, or empty if there is none. Allocates nothing. */
  public Optional<Endpoint> pick(RoutedCall call) {
    Published now = published;
    PartitionPicker keyed = now.keyed();
    if (keyed != null) {
      return unlessSilent(keyed.pick(call));
    }
    Optional<Endpoint> bound = now.bound().find(call);
    if (bound.isPresent()) {
      return bound;
    }
    Optional<Endpoint> onTrial = outliers.onTrial(call, now.admitted());
    if (onTrial.isPresent()) {
      return onTrial;
    }
    Optional<Endpoint> picked = now.picker().pick(call);
    return now.single() ? unlessSilent(picked) : picked;
  }

  /** A call that only one node can serve can wait until that is heard again, or another one can. */
  private static Optional<Endpoint> unlessSilent(Optional<Endpoint> picked) {
    return picked.isPresent() && picked.get().silent() ? Optional.empty() : picked;
  }

  /** What is wrong with the key of a call to a keyed service, or empty if nothing is. */
  public Optional<String> keyProblem(RoutedCall call) {
    PartitionPicker keyed = published.keyed();
    return keyed == null ? Optional.empty() : keyed.problem(call);
  }

  /**
   * Takes in how an attempt at an endpoint ended.
   *
   * @param latencyNanos how long it took
   * @param retryAfterNanos how long the endpoint has asked to be spared, or 0
   */
  public void ended(
      Endpoint endpoint,
      AttemptResult result,
      long latencyNanos,
      long retryAfterNanos,
      long nowNanos) {
    published.balancing().ended(endpoint, result, latencyNanos, retryAfterNanos, nowNanos);
    outliers.ended(endpoint, result, latencyNanos, nowNanos);
  }

  /**
   * Whether so many endpoints fail that this says nothing about single ones, and all are used.
   *
   * @param nowNanos the time, on the node's monotonic clock
   */
  public boolean panic(long nowNanos) {
    return outliers.panic(nowNanos);
  }

  /** Whether a call could go to an endpoint at all, were it ready. */
  public boolean reaches(Endpoint endpoint, RoutedCall call) {
    return published.picker().reaches(endpoint, call);
  }

  /** What keeps a call from some of the endpoints, in a sentence; empty if nothing does. */
  public String restriction(RoutedCall call) {
    return published.picker().restriction(call);
  }

  /**
   * How the route would decide about a call now. Nothing is sent, and nothing is remembered of it;
   * costs as much as looking at all endpoints.
   */
  public Explanation explain(RoutedCall asked) {
    Published now = published;
    RoutedCall call = new FixedRandomCall(asked, balancers.random().nextLong() | 1);
    Optional<Endpoint> bound = now.keyed() == null ? now.bound().find(call) : Optional.empty();
    Optional<Endpoint> picked = bound.isPresent() ? bound : now.picker().pick(call);
    String rule = now.picker().rule(call);
    String because = rule.isEmpty() ? now.balancing().description() : rule;
    return new Explanation(
        picked.map(Endpoint::label).orElse(""),
        bound.isPresent() ? "the session was served there before" : because,
        rule,
        outliers.panic(call.nowNanos()),
        now.endpoints().endpoints().stream()
            .map(endpoint -> candidate(endpoint, call, now.picker()))
            .toList());
  }

  private static Explanation.Candidate candidate(
      Endpoint endpoint, RoutedCall call, Picker picker) {
    return new Explanation.Candidate(
        endpoint.label(),
        endpoint.info().zone(),
        endpoint.info().version(),
        endpoint.info().weight(),
        exclusion(endpoint, call, picker),
        picker.score(endpoint, call),
        endpoint.load().calls(call.nowNanos()));
  }

  private static String exclusion(Endpoint endpoint, RoutedCall call, Picker picker) {
    if (!endpoint.selectable()) {
      return endpoint.exclusion();
    }
    if (call.tried(endpoint)) {
      return "was tried";
    }
    return picker.admits(endpoint, call) ? "" : "a rule sends the call elsewhere";
  }

  /** Takes in which endpoints are out because several callers agree on it. */
  void agree(Function<Endpoint, String> agreed, long nowNanos) {
    outliers.agree(agreed, nowNanos);
  }

  /** The latest endpoints, unusable ones included. */
  public EndpointSet endpoints() {
    return published.endpoints();
  }

  /** The settings in force. */
  public RouteSettings settings() {
    return published.settings();
  }

  /**
   * Whether the mesh has at most one instance of the service, so that calls without an endpoint are
   * worth keeping: it is on its way to another node.
   */
  public boolean single() {
    return published.single();
  }

  /** Whether each key of the service is on one node, and may be on its way to another one. */
  public boolean keyed() {
    return published.keyed() != null;
  }

  void publish(EndpointSet endpoints, boolean single) {
    published = make(published.settings(), published.balancing(), endpoints, single);
    for (Runnable task = untilChange.poll(); task != null; task = untilChange.poll()) {
      task.run();
    }
  }

  /** Runs a task once, when the endpoints have changed the next time. It must not block. */
  public void onNextChange(Runnable task) {
    untilChange.add(task);
  }

  void configure(RouteSettings settings) {
    Published before = published;
    if (!settings.equals(before.settings())) {
      // What a balancer has learnt is kept as long as it is the same.
      ServiceBalancer balancing =
          settings.balance().equals(before.settings().balance())
                  && settings.groups().equals(before.settings().groups())
              ? before.balancing()
              : balancing(settings);
      published = make(settings, balancing, before.endpoints(), before.single());
    }
  }

  private ServiceBalancer balancing(RouteSettings settings) {
    return balancers.create(
        settings.balance(),
        group ->
            settings
                .groups()
                .find(group)
                .map(selector -> endpoint -> selector.matches(endpoint.info())));
  }

  private Published make(
      RouteSettings settings, ServiceBalancer balancing, EndpointSet endpoints, boolean single) {
    PartitionPicker keyed = PartitionPicker.of(endpoints);
    outliers.watch(
        // No other endpoint has the keys of one that fails.
        keyed == null ? settings.ejection() : NO_EJECTION,
        endpoints,
        EndpointPartition.of(endpoints, settings.copies(), settings.rules(), settings.groups()));
    Picker picker =
        keyed == null
            ? TrafficPicker.of(
                settings.copies(),
                settings.rules(),
                settings.groups(),
                endpoints,
                balancing::newPicker,
                balancers.random())
            : keyed;
    BiPredicate<Endpoint, RoutedCall> admitted = picker::admits;
    SessionEndpoints bound = new SessionEndpoints(endpoints, admitted);
    return new Published(settings, balancing, endpoints, picker, admitted, bound, single, keyed);
  }
}
