package io.actormesh.runtime.client;

import io.actormesh.router.resilience.RetryBudget;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.client.diagnostics.CallStats;
import io.actormesh.runtime.client.limit.CallerBytes;
import io.actormesh.runtime.client.limit.RemainingQuota;
import io.actormesh.runtime.context.WorkScope;
import io.actormesh.runtime.link.CallValues;
import io.actormesh.runtime.link.InlineLane;
import io.actormesh.runtime.link.OperationKey;
import io.actormesh.runtime.policy.OperationPolicy;
import io.actormesh.runtime.policy.ServicePolicy;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.throttle.RemoteAdmissionLevel;
import io.actormesh.throttle.share.LimitHolder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to one external service through the node's {@link CallPath}. A subclass supplies
 * the protocol. Thread-safe.
 *
 * @param <M> the message of a call
 * @param <R> the response
 * @hidden
 */
@ApiStatus.Internal
public abstract class DestinationCalls<M, R> {

  /**
   * The maximum number of operations with their own metrics. The clients of an ingress choose the
   * names, so further operations are counted together as {@link #OTHER}.
   */
  private static final int MAX_OPERATIONS = 256;

  private static final String OTHER = "other";

  private final ExternalDestination destination;
  private final ClientEnvironment environment;
  private final CallPath path;
  private final CallbackLanes lanes;
  private final StoredSteps steps;
  private final CallSettingsResolver resolver;
  private final ServiceBulkhead bulkhead;
  private final RemoteAdmissionLevel overload = new RemoteAdmissionLevel();
  private final Map<String, OperationTarget<M>> targets = new ConcurrentHashMap<>();

  protected DestinationCalls(ExternalDestination destination, Clients clients) {
    this.destination = destination;
    this.environment = clients.environment;
    this.path = clients.path;
    this.lanes = clients.lanes;
    this.steps = clients.steps;
    this.resolver = new CallSettingsResolver(environment);
    ClientEnvironment.Node node = environment.node();
    Supplier<ServicePolicy.Throttle> throttle = () -> destination.policy().current().throttle();
    CallerQuotas quotas = new CallerQuotas(service(), environment.routing().quotas(), throttle);
    DiscoveryWait wait = new DiscoveryWait(destination.discovery(), throttle);
    Consumer<LimitHolder> holders = environment.observation().metrics().limitHolders()::record;
    this.bulkhead =
        new ServiceBulkhead(
            CallerLimits.ofExternal(throttle, quotas, node.timers(), holders, node.random()),
            new RetryBudget(node.timers().nowNanos()),
            new WaitingCalls(destination.route(), wait, wait, node.timers(), holders));
  }

  public final String service() {
    return destination.route().service();
  }

  /** Returns whether the service has an endpoint that accepts calls from this node. */
  public final boolean isAvailable() {
    destination.discovery().markUsed();
    return Clients.hasUsableEndpoint(destination.route());
  }

  /** Returns the service's current policy. */
  public ServicePolicy policy() {
    return destination.policy().current();
  }

  /** Returns the deadline of an operation, or empty if it only has the built-in default. */
  public Optional<Duration> configuredDeadline(String operation) {
    return destination.hasConfiguredDeadline().test(operation)
        ? Optional.of(policy().operation(operation).deadline())
        : Optional.empty();
  }

  /** Returns the protocol of an operation. */
  protected abstract TargetProtocol protocol(ExternalDestination service, String operation);

  /** Returns the response to deliver for a completed call, or null to deliver its failure. */
  protected abstract @Nullable R responseOf(M message, Outcome outcome);

  /** Returns the stored form of the responses to a message, or null if they have none. */
  protected abstract @Nullable StepReplies stepReplies(M message);

  /** Releases a response that nobody will read. */
  protected abstract void discard(R response);

  /**
   * Starts a call.
   *
   * @param owner the caller of a call that has no parent call, or null to use the node's name
   */
  protected final MeshFuture<R> start(
      M message,
      String operation,
      boolean idempotent,
      CallOptions options,
      @Nullable String owner,
      RequestBinding binding,
      DeliveryStep step) {
    binding.require(owner, service());
    destination.discovery().markUsed();
    ServicePolicy service = policy();
    OperationPolicy policy = operationPolicy(service, operation, idempotent);
    CallDefaults defaults = CallDefaults.of(owner, binding);
    Completions completions = lanes.of(defaults);
    MeshFuture<R> future = new MeshFuture<>(completions.executor(), defaults.continuation());
    Call<M> call =
        new Call<>(
            path,
            target(operation),
            message,
            resolver.resolve(service, policy, defaults, options),
            CallValues.NONE,
            0,
            (completed, outcome) -> onCompleted(completed, outcome, options, future, completions));
    Priority rulePriority = service.traffic().priority(call);
    if (rulePriority != null) {
      call.priority = rulePriority;
    }
    future.onCancel(() -> RoutedClient.cancel(call));
    if (!CallEffects.tryBeginExternal(call, future, step, isSafe(message))) {
      return future;
    }
    if (step.name() == null) {
      path.start(call);
    } else {
      DeliveryScope scope = DeliveryScope.forCallFrom(call.parentContext);
      call.delivery = scope == null ? null : DeliveryCall.joinExternal(scope, call, step);
      future.limitedStep = step.limit() != null;
      steps.start(call, step, stepReplies(message), completions.others);
    }
    return future;
  }

  /**
   * Returns the policy of a request.
   *
   * @param idempotent whether the request itself is idempotent, regardless of the service's policy
   */
  public static OperationPolicy operationPolicy(
      ServicePolicy service, String operation, boolean idempotent) {
    OperationPolicy policy = service.operation(operation);
    return idempotent && !policy.idempotent()
        ? new OperationPolicy(
            policy.deadline(),
            policy.priority(),
            true,
            policy.maxAttempts(),
            policy.retry(),
            policy.hedgePercentile())
        : policy;
  }

  private void onCompleted(
      Call<M> call,
      Outcome outcome,
      CallOptions options,
      MeshFuture<R> future,
      Completions completions) {
    CallReport report = options.report();
    if (report != null) {
      call.report(report);
    }
    R response = responseOf(call.message, outcome);
    DeliveryCall delivery = call.delivery;
    if (delivery != null) {
      completions.add(
          () -> {
            delivery.scope().onCompleted(delivery.scoped(), outcome.failure(), outcome.failure());
            complete(call, future, response, outcome);
          });
    } else if (options.inline()) {
      WorkScope.NONE.run(() -> complete(call, future, response, outcome));
    } else {
      completions.add(() -> complete(call, future, response, outcome));
    }
  }

  /** Returns whether a request cannot change the state of its target. */
  protected abstract boolean isSafe(M message);

  private void complete(Call<M> call, MeshFuture<R> future, @Nullable R response, Outcome outcome) {
    CallEffects.end(call, future, outcome);
    if (response == null) {
      future.completeExceptionally(outcome.failure());
    } else if (!future.complete(response)) {
      discard(response);
    }
  }

  private OperationTarget<M> target(String operation) {
    OperationTarget<M> cached = targets.get(operation);
    if (cached != null) {
      return cached;
    }
    return targets.size() < MAX_OPERATIONS
        ? targets.computeIfAbsent(operation, name -> newTarget(name, name))
        : newTarget(operation, OTHER);
  }

  private OperationTarget<M> newTarget(String operation, String metricLabel) {
    return new OperationTarget<>(
        null,
        null,
        environment.node().groups(),
        new OperationKey(service(), operation, "", "", false),
        null,
        destination.route(),
        List.of(),
        bulkhead.limits(),
        overload,
        bulkhead.retries(),
        bulkhead.waiting(),
        new CallStats(environment.observation().metrics(), service(), metricLabel),
        new RouteDecisionSampler(environment.node().timers()),
        environment.encoding().streams(),
        protocol(destination, operation),
        new InlineLane());
  }

  /** Returns the number of retries remaining in this node's retry budget for the service. */
  public long retriesLeft() {
    return bulkhead
        .retries()
        .available(policy().retryBudget(), environment.node().timers().nowNanos());
  }

  /**
   * Returns the byte rate limiter for the traffic between an ingress client and the service, or
   * null if the service has no byte rate limit.
   */
  public @Nullable CallerBytes byteLimiter(int flow) {
    return bulkhead.limits().byteLimiter(flow);
  }

  /** Returns a caller's remaining quota, or null if the service has no per-caller rate limit. */
  public @Nullable RemainingQuota remainingQuota(int flow) {
    return bulkhead.limits().remainingQuota(flow, environment.node().timers().nowNanos());
  }

  /** Returns the priority that a request would have; see {@link Clients#priority}. */
  public Priority priority(String operation, CallOptions options) {
    return Clients.priority(policy(), operation, options, environment);
  }

  ServiceBulkhead bulkhead() {
    return bulkhead;
  }

  void clearEdgeCache() {
    targets.values().forEach(target -> target.stats().clearEdgeCache());
  }
}
