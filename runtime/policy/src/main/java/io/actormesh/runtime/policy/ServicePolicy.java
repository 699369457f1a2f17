package io.actormesh.runtime.policy;

import io.actormesh.router.CallAttribute;
import io.actormesh.router.balance.BalanceSettings;
import io.actormesh.router.cluster.RouteSettings;
import io.actormesh.router.resilience.BudgetSettings;
import io.actormesh.router.resilience.EjectionSettings;
import io.actormesh.router.traffic.Groups;
import io.actormesh.router.traffic.MirrorRule;
import io.actormesh.throttle.adaptive.LimitAlgorithm;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The effective policy of a service. Immutable; a change publishes a new instance.
 *
 * @param service the service's name
 * @param codec the codec with which this node encodes requests to the service, {@code cbor} or
 *     {@code kryo}. The setting {@code auto} appears as {@code cbor}, which is its fallback
 * @param execution the threads that run the instances on this node. The setting {@code auto}
 *     appears as {@code DISPATCHER}
 * @param instances the number of instances that this node hosts, 1 to 1024
 * @param maxPayload the maximum size of an encoded request or reply in bytes
 * @param balance the load balancing settings. The locality mode {@code auto} appears as {@code
 *     EVEN}
 * @param ejection the outlier ejection settings
 * @param traffic the rules for routing, fault injection, mirroring and priorities
 * @param access the access rules
 * @param throttle the limits on the calling and the serving node
 * @param retryBudget the retry budget that all calls from this node to the service share
 * @param restart the backoff for restarting a failed instance
 * @param health the health check settings
 * @param defaults the policy for operations that are not in {@code operations}
 * @param operations the policies of operations that differ from {@code defaults}, by name
 * @param blockingThreads the size of the service's thread pool if {@code execution} is {@link
 *     ExecutionModel#BLOCKING}, 1 to 1024, or {@link Integer#MAX_VALUE} for virtual threads
 */
public record ServicePolicy(
    String service,
    String codec,
    ExecutionModel execution,
    int instances,
    int maxPayload,
    BalanceSettings balance,
    EjectionSettings ejection,
    TrafficPolicy traffic,
    AccessPolicy access,
    Throttle throttle,
    BudgetSettings retryBudget,
    Restart restart,
    Health health,
    OperationPolicy defaults,
    Map<String, OperationPolicy> operations,
    int blockingThreads) {

  /**
   * The default of {@code blockingThreads}.
   *
   * @hidden
   */
  @ApiStatus.Internal public static final int DEFAULT_BLOCKING_THREADS = 16;

  /**
   * The value of {@code blockingThreads} for {@code blocking-threads = virtual}.
   *
   * @hidden
   */
  @ApiStatus.Internal public static final int VIRTUAL_THREADS = Integer.MAX_VALUE;

  public ServicePolicy {
    operations = Map.copyOf(operations);
  }

  /**
   * Returns the lowercase names of the headers that this policy's balancing key, rules and limits
   * refer to.
   */
  public Set<String> headers() {
    Set<String> headers = new HashSet<>();
    Stream.of(
            balance.key().stream(),
            traffic.attributes(),
            throttle.quotas().stream().flatMap(QuotaRule::attributes),
            throttle.limits().stream().flatMap(CallLimit::attributes))
        .flatMap(attributes -> attributes)
        .filter(attribute -> attribute.kind() == CallAttribute.Kind.HEADER)
        .forEach(attribute -> headers.add(attribute.name()));
    return headers;
  }

  /** Returns the settings that the router needs from this policy. */
  public RouteSettings route(Groups groups) {
    return new RouteSettings(
        balance,
        ejection,
        traffic.routes(),
        traffic.mirrors().stream().map(MirrorRule::route).toList(),
        groups,
        traffic.failoverClusters());
  }

  /** Returns the policy of an operation. */
  public OperationPolicy operation(String name) {
    OperationPolicy specific = operations.get(name);
    return specific == null ? defaults : specific;
  }

  /**
   * The limits of a service.
   *
   * @param callerInFlight the maximum number of calls that this node can have in flight to the
   *     service
   * @param instanceInFlight the maximum number of calls that an instance has started but not
   *     completed
   * @param queue the maximum number of calls queued for an instance
   * @param queueBytes the maximum total size in bytes of the encoded requests queued for an
   *     instance
   * @param instanceStreams the maximum number of open streams per instance, inbound and outbound
   *     combined
   * @param movingCalls the maximum number of calls that wait on the calling node while a singleton
   *     instance moves
   * @param callerPending the maximum number of calls that wait on the calling node while no
   *     endpoint is available
   * @param failFastAfter the time without an available endpoint after which calls fail immediately
   * @param shadow whether load shedding, rates, quotas and {@code limits} only count excess calls
   *     instead of rejecting them
   * @param rate the maximum number of calls per second that each caller can make to the service
   *     from this node; 0 means unlimited
   * @param burst the maximum burst size for {@code rate}; 0 means the same value as {@code rate}
   * @param byteRate the maximum number of bytes per second that each caller can exchange with the
   *     service from this node; 0 means unlimited
   * @param newestFirst whether a persistently congested queue is served in LIFO order
   * @param quotas the rate limits shared by all nodes
   * @param limits the limits on matching calls, enforced on each calling or serving node
   * @param weights the callers' relative shares of an overloaded instance
   * @param algorithm the algorithm that adapts an instance's concurrency limit to its load. The
   *     setting {@code auto} appears as {@code ADAPTIVE}
   * @param auto an opaque value that records which limits are set to {@code auto}
   */
  public record Throttle(
      int callerInFlight,
      int instanceInFlight,
      int queue,
      long queueBytes,
      int instanceStreams,
      int movingCalls,
      int callerPending,
      Duration failFastAfter,
      boolean shadow,
      int rate,
      int burst,
      long byteRate,
      boolean newestFirst,
      List<QuotaRule> quotas,
      List<CallLimit> limits,
      CallerWeights weights,
      LimitAlgorithm algorithm,
      AutoLimits auto) {

    /**
     * Creates the limits.
     *
     * @hidden
     */
    @ApiStatus.Internal
    public Throttle {
      quotas = List.copyOf(quotas);
      limits = List.copyOf(limits);
    }

    /**
     * Returns the limits that are set to {@code auto}.
     *
     * @hidden
     */
    @ApiStatus.Internal
    @Override
    public AutoLimits auto() {
      return auto;
    }
  }

  /**
   * The backoff for restarting a failed instance. The delay starts at {@code minBackoff} and
   * doubles with each consecutive failure up to {@code maxBackoff}. It is reset after the instance
   * has run for {@code maxBackoff}.
   */
  public record Restart(Duration minBackoff, Duration maxBackoff) {}

  /**
   * The schedule and thresholds of a service's health checks.
   *
   * @param interval the delay between the result of a check and its next run
   * @param timeout the maximum duration of a check
   * @param unhealthyThreshold the number of consecutive failures after which a healthy service
   *     becomes unhealthy
   * @param healthyThreshold the number of consecutive successes after which an unhealthy service
   *     becomes healthy
   */
  public record Health(
      Duration interval, Duration timeout, int unhealthyThreshold, int healthyThreshold) {}
}
