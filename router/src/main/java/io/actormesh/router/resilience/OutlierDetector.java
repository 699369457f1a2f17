package io.actormesh.router.resilience;

import io.actormesh.router.AttemptResult;
import io.actormesh.router.AttemptTally;
import io.actormesh.router.Ejection;
import io.actormesh.router.Ejection.State;
import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.RoutedCall;
import io.actormesh.router.resilience.OutlierComparison.Outlier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Outlier detection, which ejects endpoints that perform much worse than their peers and readmits
 * them after a successful probe. If more endpoints fail than may be ejected, the failures are
 * treated as service-wide, and the detector enters panic mode, in which all endpoints are used.
 *
 * <p>Thread-safe and non-blocking. The detector runs on the threads that complete calls. While one
 * thread scans the endpoints, other threads skip the scan.
 *
 * <p>An endpoint is compared only with those to which the routing rules send the same calls.
 * Overload rejections lower its success rate, but the queue time and the rejections of sheddable
 * calls are ignored. An endpoint that still answers some calls is not ejected for consecutive
 * failures if most of its peers fail too, because the requests are then the probable cause. Nor is
 * it ejected for shedding load if most of its peers shed load too.
 */
public final class OutlierDetector {

  /** The interval between endpoint comparisons while calls are completing. */
  private static final long INTERVAL_NANOS = 500_000_000;

  /**
   * The scaling factor for the interval between endpoint comparisons. Comparing many endpoints
   * takes longer, so the interval is {@code INTERVAL_NANOS * (1 + endpoints /
   * ENDPOINTS_PER_INTERVAL)}.
   */
  private static final int ENDPOINTS_PER_INTERVAL = 1000;

  /** The time constant of the exponential decay of the attempt counts. */
  private static final double DECAY_NANOS = 10e9;

  private record Config(
      EjectionSettings settings, EndpointSet endpoints, Collection<EndpointSet> peers) {}

  private final EjectionListener listener;
  private final EjectionProbe probe;
  private final QuorumEjections quorumEjections;
  private final AtomicBoolean scanning = new AtomicBoolean();
  private final AtomicLong lastComparisonNanos = new AtomicLong();
  private volatile Config config =
      new Config(EjectionSettings.DEFAULTS, EndpointSet.EMPTY, List.of());
  private volatile boolean panic;

  /**
   * Creates a detector without endpoints.
   *
   * @param random a thread-safe random number generator
   */
  public OutlierDetector(RandomGenerator random, EjectionListener listener) {
    this.listener = listener;
    this.probe = new EjectionProbe(random, listener);
    this.quorumEjections = new QuorumEjections(listener);
  }

  /**
   * Replaces the monitored endpoints and the settings.
   *
   * @param peers the same endpoints, partitioned into groups with similar traffic; endpoints are
   *     compared only within their group
   */
  public void update(
      EjectionSettings settings, EndpointSet endpoints, Collection<EndpointSet> peers) {
    config = new Config(settings, endpoints, peers);
    if (!settings.enabled()) {
      panic = false;
      endpoints.endpoints().forEach(endpoint -> endpoint.ejection().reset());
    }
    quorumEjections.apply(endpoints, settings, panic);
    probe.schedule(endpoints);
  }

  /**
   * Returns an ejected endpoint that is due to be probed with the given call, or empty if no probe
   * is due. The endpoint is marked as being probed, so the call must be sent to it, bypassing the
   * balancer.
   *
   * @param admitted tests whether the traffic rules allow the call to be sent to an endpoint
   */
  public Optional<Endpoint> claimProbe(
      RoutedCall call, BiPredicate<Endpoint, RoutedCall> admitted) {
    return probe.claim(config.endpoints(), call, admitted);
  }

  /**
   * Records the result of an attempt, and ejects or readmits endpoints as needed.
   *
   * @param latencyNanos the duration of the attempt
   */
  public void onAttemptCompleted(
      Endpoint endpoint, AttemptResult result, long latencyNanos, long nowNanos) {
    Config current = config;
    if (!current.settings().enabled()) {
      return;
    }
    State state = endpoint.ejection().state();
    if (state.out()) {
      boolean slow = result == AttemptResult.ANSWERED && endpoint.ejection().tooSlow(latencyNanos);
      AttemptResult probeResult = slow ? AttemptResult.FAILED : result;
      probe.onAttemptCompleted(
          endpoint, state, probeResult, latencyNanos, nowNanos, current.settings());
      probe.schedule(current.endpoints());
    } else if (recordResult(endpoint.ejection(), result, latencyNanos, nowNanos)
            >= current.settings().failures()
        && !(result == AttemptResult.FAILED && failsLikeItsPeers(endpoint, current, nowNanos))) {
      onConsecutiveFailures(endpoint, current, nowNanos);
    }
    compareIfDue(current, nowNanos);
  }

  /**
   * Ejects the endpoints that a quorum of calling nodes has reported as failing, even if calls from
   * this node succeed. These ejections are skipped if they would exceed the maximum number of
   * ejected endpoints.
   *
   * @param agreed returns the names of the nodes in the quorum for an endpoint, or an empty string
   *     if there is no quorum
   */
  public void applyQuorum(Function<Endpoint, String> agreed, long nowNanos) {
    Config current = config;
    quorumEjections.update(agreed);
    quorumEjections.apply(current.endpoints(), current.settings(), isInPanicMode(nowNanos));
  }

  /**
   * Returns whether the detector is in panic mode, in which ejection is suspended because too many
   * endpoints are failing.
   */
  public boolean isInPanicMode(long nowNanos) {
    return panic
        && EndpointHealthCounts.of(config.endpoints(), config.settings(), nowNanos)
            .exceedsPanicThreshold();
  }

  /**
   * Records the result of an attempt. Returns the endpoint's number of consecutive failures if the
   * instance or the connection to it failed, and 0 otherwise.
   */
  private static int recordResult(
      Ejection ejection, AttemptResult result, long latencyNanos, long nowNanos) {
    switch (result) {
      case ANSWERED -> {
        ejection.streak().end();
        ejection.tally().answered(latencyNanos);
      }
      case FAILED -> {
        ejection.tally().failed();
        return ejection.streak().failed(nowNanos);
      }
      // A connection failure counts as a consecutive failure but does not lower the endpoint's
      // success rate. One broken connection fails all calls in flight on it, and connection health
      // is tracked separately.
      case LOST -> {
        return ejection.streak().failed(nowNanos);
      }
      // An overload rejection lowers the success rate but does not count as a consecutive failure.
      // It therefore leads to an ejection only if the overload persists while other endpoints have
      // capacity.
      case OVERLOADED -> ejection.tally().overloaded(nowNanos);
      case UNKNOWN -> {}
    }
    return 0;
  }

  /**
   * Returns whether the failures of an endpoint are probably caused by the requests: it still
   * answers other calls, and most of its peers have failed recently too. An ejection would then
   * only take capacity from the healthy requests. The comparison of success rates still applies.
   */
  private static boolean failsLikeItsPeers(Endpoint endpoint, Config current, long nowNanos) {
    if (!endpoint.ejection().tally().answering(nowNanos)) {
      return false;
    }
    int peers = 0;
    int failing = 0;
    for (Endpoint peer : current.endpoints().endpoints()) {
      // Peers without recent calls, such as those outside this node's subset, are not counted.
      boolean failed = peer.ejection().streak().hasFailedRecently(nowNanos);
      if (!peer.equals(endpoint)
          && (peer.ejection().tally().answering(nowNanos) || (failed && peer.selectable()))) {
        peers++;
        failing += failed ? 1 : 0;
      }
    }
    return 2 * failing > peers || current.endpoints().endpoints().size() == 1;
  }

  private void onConsecutiveFailures(Endpoint endpoint, Config current, long nowNanos) {
    if (panic || !scanning.compareAndSet(false, true)) {
      return;
    }
    try {
      if (EndpointHealthCounts.of(current.endpoints(), current.settings(), nowNanos).canEject()) {
        String reason = endpoint.ejection().streak().length() + " consecutive failures";
        eject(new Outlier(endpoint, EjectionCause.FAILURES, reason), current, nowNanos);
      } else {
        panic = true;
        current
            .endpoints()
            .endpoints()
            .forEach(each -> readmitAsFailing(each, current.settings(), nowNanos));
        listener.onPanicModeChanged(true);
      }
    } finally {
      scanning.set(false);
    }
  }

  /**
   * Readmits an ejected endpoint because the service has entered panic mode. The endpoint still
   * counts toward the number of failing endpoints.
   */
  private static void readmitAsFailing(
      Endpoint endpoint, EjectionSettings settings, long nowNanos) {
    if (endpoint.ejection().ejected()) {
      endpoint.ejection().reset();
      endpoint.ejection().streak().set(settings.failures(), nowNanos);
    }
  }

  private void eject(Outlier outlier, Config current, long nowNanos) {
    probe.eject(outlier.endpoint(), outlier.reason(), current.settings(), nowNanos);
    probe.schedule(current.endpoints());
    listener.onEjected(outlier.endpoint(), outlier.cause());
  }

  private void compareIfDue(Config current, long nowNanos) {
    long lastComparison = lastComparisonNanos.get();
    long elapsed = nowNanos - lastComparison;
    long interval =
        INTERVAL_NANOS * (1 + current.endpoints().endpoints().size() / ENDPOINTS_PER_INTERVAL);
    boolean notDue = elapsed >= 0 && elapsed < interval;
    if (notDue
        || !lastComparisonNanos.compareAndSet(lastComparison, nowNanos)
        || !scanning.compareAndSet(false, true)) {
      return;
    }
    try {
      compare(current, Math.exp(-Math.max(0, elapsed) / DECAY_NANOS), nowNanos);
      probe.schedule(current.endpoints());
    } finally {
      scanning.set(false);
    }
  }

  private void compare(Config current, double decay, long nowNanos) {
    for (EndpointSet peers : current.peers()) {
      List<Endpoint> active = aggregateCounts(peers, decay, nowNanos);
      if (!panic) {
        compare(active, peers, current, nowNanos);
      }
    }
    if (panic && !isInPanicMode(nowNanos)) {
      // Panic mode has ended. The statistics collected during it reflect a service-wide failure
      // rather than individual outliers, so they are reset for all endpoints.
      current.endpoints().endpoints().forEach(OutlierDetector::resetEndpoint);
      panic = false;
      listener.onPanicModeChanged(false);
    }
  }

  /**
   * Ends the current measurement interval of each endpoint, and returns the endpoints that accept
   * new calls and have been called recently.
   */
  private static List<Endpoint> aggregateCounts(EndpointSet peers, double decay, long nowNanos) {
    List<Endpoint> active = new ArrayList<>();
    for (Endpoint endpoint : peers.endpoints()) {
      AttemptTally tally = endpoint.ejection().tally();
      if (!endpoint.selectable()) {
        tally.clear();
      } else if (tally.turn(decay, nowNanos)) {
        active.add(endpoint);
      }
    }
    return active;
  }

  private void compare(List<Endpoint> active, EndpointSet peers, Config current, long nowNanos) {
    OutlierComparison comparison = new OutlierComparison(active, current.settings(), nowNanos);
    long slow = comparison.slowThresholdNanos();
    peers
        .endpoints()
        .forEach(
            endpoint ->
                endpoint.ejection().slowFrom(endpoint.info().local() ? Long.MAX_VALUE : slow));
    comparison
        .worst()
        .filter(outlier -> !shedsLikeItsPeers(outlier.endpoint(), active, nowNanos))
        .filter(
            outlier ->
                EndpointHealthCounts.of(current.endpoints(), current.settings(), nowNanos)
                    .canEject())
        .filter(outlier -> EndpointHealthCounts.of(peers, current.settings(), nowNanos).canEject())
        .ifPresent(outlier -> eject(outlier, current, nowNanos));
  }

  /**
   * Returns whether an endpoint and most of its peers shed load, so that all of them are needed.
   */
  private static boolean shedsLikeItsPeers(
      Endpoint endpoint, List<Endpoint> active, long nowNanos) {
    return endpoint.ejection().tally().isShedding(nowNanos)
        && 2 * active.stream().filter(each -> each.ejection().tally().isShedding(nowNanos)).count()
            > active.size();
  }

  private static void resetEndpoint(Endpoint endpoint) {
    endpoint.ejection().reset();
    endpoint.ejection().tally().clear();
  }
}
