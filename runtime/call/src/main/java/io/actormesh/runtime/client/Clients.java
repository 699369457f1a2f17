package io.actormesh.runtime.client;

import io.actormesh.router.cluster.ServiceRoute;
import io.actormesh.router.keyed.DeduplicatedOperations;
import io.actormesh.router.resilience.BudgetSettings;
import io.actormesh.router.resilience.RetryBudget;
import io.actormesh.runtime.call.Authorities;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.InheritedValues;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.diagnostics.CallStats;
import io.actormesh.runtime.client.diagnostics.RecentFailures;
import io.actormesh.runtime.client.limit.CallerBytes;
import io.actormesh.runtime.client.limit.RemainingQuota;
import io.actormesh.runtime.client.mirror.MirrorStats;
import io.actormesh.runtime.codec.MessageValidator;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.link.CallValues;
import io.actormesh.runtime.policy.PublishedPolicy;
import io.actormesh.runtime.policy.ServicePolicy;
import io.actormesh.runtime.policy.ServicePolicy.Throttle;
import io.actormesh.runtime.replay.StepRow;
import io.actormesh.runtime.telemetry.CallerLimitsSnapshot;
import io.actormesh.runtime.telemetry.MetricWriter;
import io.actormesh.runtime.telemetry.QuotaSnapshot;
import io.actormesh.throttle.Decision.Refused;
import io.actormesh.throttle.share.LimitHolder;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The factory and cache for the service clients of one node. This class is thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class Clients implements AutoCloseable {

  final ClientEnvironment environment;
  final CallPath path;
  private final CallPath bookkeepingPath;
  private final Map<String, MirrorStats> mirrored;
  private final RecentFailures failures;
  final CallbackLanes lanes;
  final StoredSteps steps;
  private final TellBuffer tells;
  private final ClientRefs refs;
  private final ConcurrentMap<ServiceContract<?>, RoutedClient<?>> clients =
      new ConcurrentHashMap<>();
  private final ConcurrentMap<ServiceContract<?>, RoutedClient<?>> bookkeepingClients =
      new ConcurrentHashMap<>();
  private final Queue<ServiceBulkhead> bookkeepingBulkheads = new ConcurrentLinkedQueue<>();
  private final ConcurrentMap<String, ServiceBulkhead> bulkheads = new ConcurrentHashMap<>();
  private final ConcurrentMap<String, DestinationCalls<?, ?>> externals = new ConcurrentHashMap<>();

  /** Creates the client factory for the node that {@code environment} describes. */
  public Clients(
      ClientEnvironment environment,
      CallPath path,
      CallPath bookkeepingPath,
      Map<String, MirrorStats> mirrored,
      RecentFailures failures) {
    this.environment = environment;
    this.mirrored = mirrored;
    this.failures = failures;
    this.path = path;
    this.bookkeepingPath = bookkeepingPath;
    this.steps = new StoredSteps(environment.node());
    this.lanes = new CallbackLanes(environment);
    this.tells =
        new TellBuffer(
            environment.node().timers(),
            lanes.internal::add,
            environment.node().random().nextLong());
    this.refs = new ClientRefs(environment, tells);
  }

  /** Returns the client for the contract's service. Repeated calls return the same object. */
  public <C> ServiceClient<C> client(ServiceContract<C> contract) {
    return routedClient(contract);
  }

  /**
   * Returns a new client through which a service hosted on this node calls another service.
   *
   * @param owner the name of the calling service, which is used as the caller even for calls that
   *     have no parent call
   */
  public <C> ServiceClient<C> client(ServiceContract<C> contract, String owner) {
    return routedClient(contract).withOwner(owner);
  }

  /** Returns a new client whose calls have the given parent, on whichever thread they are made. */
  public <C> ServiceClient<C> client(ServiceContract<C> contract, CallContext parent) {
    return client(
        contract, parent.service(), RequestBinding.INTERNAL.to(MeshRequest.ofContext(parent)));
  }

  /** Returns a new client for the application. The owner is null if the node is the caller. */
  public <C> ServiceClient<C> client(
      ServiceContract<C> contract, @Nullable String owner, RequestBinding binding) {
    return routedClient(contract).with(CallDefaults.of(owner, binding));
  }

  /** Returns a client whose stages behave like the futures of calls; see {@link ScopedStages}. */
  public <T> T scoped(Class<? super T> type, T client, String owner, RequestBinding binding) {
    return new ScopedStages(lanes, CallDefaults.of(owner, binding)).wrap(type, client);
  }

  /** Returns a new client whose calls have the given authenticated identity. */
  public <C> ServiceClient<C> clientAs(
      ServiceContract<C> contract, String identity, Authorities authorities) {
    RoutedClient<C> client = routedClient(contract);
    return client.with(
        client
            .defaults()
            .withIdentity(identity)
            .withValues(CallValues.NONE.withInherited(new InheritedValues(null, authorities))));
  }

  /**
   * Enables stored steps.
   *
   * @param rows returns the row for a persistence ID and the ID of a step
   */
  public void storeStepsIn(BiFunction<String, String, StepRow> rows) {

    steps.rows = rows;
  }

  /** Registers the sender of an external service. Must be called at most once per service. */
  public void addExternal(DestinationCalls<?, ?> calls) {
    externals.put(calls.service(), calls);
  }

  private <C> RoutedClient<C> routedClient(ServiceContract<C> contract) {
    return cached(clients, contract, this::newClient);
  }

  @SuppressWarnings("unchecked") // Each client is created from the contract that is its map key.
  private static <C> RoutedClient<C> cached(
      Map<ServiceContract<?>, RoutedClient<?>> cache,
      ServiceContract<C> contract,
      Function<ServiceContract<?>, RoutedClient<?>> factory) {
    return (RoutedClient<C>) cache.computeIfAbsent(contract, factory);
  }

  /**
   * Returns the executor that completes futures, so that its scheduling latency can be measured.
   */
  public Executor completions() {
    return lanes::probe;
  }

  /**
   * Clears the cached statistics of caller-endpoint pairs, so that the entries of removed callers
   * and endpoints can be garbage collected.
   */
  public void clearEdgeCache() {
    clients.values().forEach(RoutedClient::clearEdgeCache);
    bookkeepingClients.values().forEach(RoutedClient::clearEdgeCache);
    externals.values().forEach(DestinationCalls::clearEdgeCache);
  }

  private <C> RoutedClient<C> newClient(ServiceContract<C> contract) {
    environment.routing().policies().registerClient(contract);
    PublishedPolicy policy = environment.routing().policies().of(contract.name());
    return newClient(
        contract, path, policy, bulkheads.computeIfAbsent(contract.name(), this::newBulkhead));
  }

  private <C> RoutedClient<C> newBookkeepingClient(ServiceContract<C> contract) {
    ServicePolicy configured = environment.routing().policies().of(contract.name()).current();
    PublishedPolicy policy = new PublishedPolicy(Bookkeeping.policy(contract, configured));
    ServiceBulkhead bulkhead = newBulkhead(contract.name(), policy);
    bookkeepingBulkheads.add(bulkhead);
    return newClient(contract, bookkeepingPath, policy, bulkhead);
  }

  private <C> RoutedClient<C> newClient(
      ServiceContract<C> contract,
      CallPath layers,
      PublishedPolicy policy,
      ServiceBulkhead bulkhead) {
    ServicePolicy initial = policy.current();
    Map<Operation<C>, OperationTarget<C>> targets = new HashMap<>();
    for (Operation<C> operation : contract.operations()) {
      targets.put(operation, newTarget(contract, operation, initial, bulkhead));
    }
    CallFactory<C> factory =
        new CallFactory<>(
            contract,
            targets,
            policy,
            environment,
            steps,
            () -> cached(bookkeepingClients, contract, this::newBookkeepingClient));
    return new RoutedClient<>(factory, layers, lanes, refs, CallDefaults.DEFAULT, false);
  }

  /**
   * Returns the remaining quota of a caller under the service's rate limit.
   *
   * @param flow the hash that identifies the caller; see {@link CallOptions#flow}
   * @return the remaining quota, or null if the service has no rate limit
   */
  public @Nullable RemainingQuota remainingQuota(String service, int flow) {
    ServiceBulkhead bulkhead = bulkheads.get(service);
    return bulkhead == null
        ? null
        : bulkhead.limits().remainingQuota(flow, environment.node().timers().nowNanos());
  }

  /**
   * Returns the priority that a call would have. This method is used before the message is
   * available, so it ignores rules that depend on message fields.
   */
  public Priority priority(String service, String operation, CallOptions options) {
    ServicePolicy policy = environment.routing().policies().of(service).current();
    return priority(policy, operation, options, environment);
  }

  /** Returns whether any host of a service deduplicates an operation. */
  public boolean deduplicates(String service, String operation) {
    return DeduplicatedOperations.isInAny(
        environment.routing().routes().apply(service).endpoints(), operation);
  }

  /** Returns the deadline of a call whose caller sets none. */
  public Duration deadline(String service, String operation) {
    return environment.routing().policies().of(service).current().operation(operation).deadline();
  }

  static Priority priority(
      ServicePolicy policy, String operation, CallOptions options, ClientEnvironment environment) {
    Priority rulePriority =
        policy
            .traffic()
            .priority(new PendingMessageCall(operation, options, environment.node().groups(), 0));
    if (rulePriority != null) {
      return rulePriority;
    }
    return options.priority() == null ? policy.operation(operation).priority() : options.priority();
  }

  /** Returns whether a service has an endpoint that accepts calls, possibly as a last resort. */
  public boolean isAvailable(String service) {
    return hasUsableEndpoint(environment.routing().routes().apply(service));
  }

  static boolean hasUsableEndpoint(ServiceRoute route) {
    return route.endpoints().endpoints().stream()
        .anyMatch(endpoint -> endpoint.usable() || endpoint.lastResort());
  }

  /** Returns the sample of this node's recently failed calls. */
  public RecentFailures recentFailures() {
    return failures;
  }

  /**
   * Returns the byte rate limiter for the traffic between an ingress client and a service.
   *
   * @param flow the hash that identifies the client; see {@link CallOptions#flow}
   * @return the limiter, or null if the service has no byte rate limit
   */
  public @Nullable CallerBytes byteLimiter(String service, int flow) {
    return bulkheads.computeIfAbsent(service, this::newBulkhead).limits().byteLimiter(flow);
  }

  /**
   * Applies the rate limits and quotas of a policy to a request that is not a call.
   *
   * @param rejected creates the exception to throw if the request exceeds a limit
   * @return the task that releases the request's permits
   */
  public Runnable admit(
      String service, CallOptions options, Function<Refused, RuntimeException> rejected) {
    CallerLimits limits = bulkheads.computeIfAbsent(service, this::newBulkhead).limits();
    Throttle throttle = environment.routing().policies().of(service).current().throttle();
    Ticker ticker = environment.node().timers();
    var request =
        new PendingMessageCall("", options, environment.node().groups(), ticker.nowNanos());
    Refused rejection = limits.tryAcquireRates(request, throttle);
    if (rejection != null) {
      throw rejected.apply(rejection);
    }
    return () -> limits.releaseRates(request, throttle, ticker.nowNanos());
  }

  /** Returns the results of this node's mirrored calls, by service name. */
  public Map<String, MirrorStats> mirrors() {
    return Collections.unmodifiableMap(mirrored);
  }

  /**
   * Returns a stage that completes when the messages that were sent to actor references so far have
   * been delivered or have failed, or at the latest after the timeout.
   */
  public CompletionStage<?> flushTells(Duration timeout) {
    return TellFlush.start(tells, environment.node().timers(), timeout);
  }

  /**
   * Fails all calls that are waiting for an endpoint or for a retry. Called when the node stops.
   */
  @Override
  public void close() {
    tells.close();
    path.close();
    bookkeepingPath.close();
    bookkeepingBulkheads.forEach(bulkhead -> bulkhead.waiting().close());
    bulkheads.values().forEach(bulkhead -> bulkhead.waiting().close());
    externals.values().forEach(external -> external.bulkhead().waiting().close());
    lanes.endBursts();
  }

  /** Returns the number of retries remaining in this node's retry budget for the service. */
  public long retriesLeft(String service) {
    long now = environment.node().timers().nowNanos();
    return retryBudget(service, now).available(budgetSettings(service), now);
  }

  /** Returns the number of hedges that this node's retry budget for the service allows. */
  public long hedgesLeft(String service) {
    long now = environment.node().timers().nowNanos();
    return retryBudget(service, now).availableForHedges(budgetSettings(service), now);
  }

  private RetryBudget retryBudget(String service, long now) {
    ServiceBulkhead bulkhead = bulkheads.get(service);
    return bulkhead == null ? new RetryBudget(now) : bulkhead.retries();
  }

  private BudgetSettings budgetSettings(String service) {
    return environment.routing().policies().of(service).current().retryBudget();
  }

  /** Returns the enforcement of the constraints of messages on this node. */
  public MessageValidator validator() {
    return environment.encoding().validator();
  }

  public Hedging hedging() {
    return path.hedging();
  }

  /**
   * Returns, for each service that this node calls, a snapshot of the wait queue, the retry budget
   * and the limits.
   */
  public List<CallerLimitsSnapshot> callerStats() {
    long now = environment.node().timers().nowNanos();
    return reportedBulkheads().entrySet().stream()
        .map(each -> each.getValue().stats(each.getKey(), now))
        .toList();
  }

  /** Returns this node's share and usage of each cluster-wide quota. */
  public List<QuotaSnapshot> quotaStats() {
    return reportedBulkheads().values().stream()
        .flatMap(bulkhead -> bulkhead.limits().quotaStats().stream())
        .toList();
  }

  /**
   * Writes the metrics of mirroring, of hedging and of the limits that only external services have.
   */
  public void writeMetrics(MetricWriter out) {
    mirrored.forEach((service, stats) -> stats.writeMetrics(service, out));
    hedging().stats().forEach(operation -> operation.writeMetrics(out));
    for (var external : externals.values()) {
      MetricWriter service = out.with("service", external.service());
      external
          .bulkhead()
          .limits()
          .externalStats()
          .forEach(limit -> limit.writeCallerMetrics(service));
    }
  }

  /** Returns one bulkhead per name. A mesh service hides an external service of the same name. */
  private Map<String, ServiceBulkhead> reportedBulkheads() {
    Map<String, ServiceBulkhead> all = new HashMap<>(bulkheads);
    externals.forEach((name, external) -> all.putIfAbsent(name, external.bulkhead()));
    return all;
  }

  private ServiceBulkhead newBulkhead(String service) {
    return newBulkhead(service, environment.routing().policies().of(service));
  }

  private ServiceBulkhead newBulkhead(String service, PublishedPolicy policy) {
    Supplier<Throttle> throttle = () -> policy.current().throttle();
    Consumer<LimitHolder> holders = environment.observation().metrics().limitHolders()::record;
    return new ServiceBulkhead(
        new CallerLimits(
            throttle,
            new CallerQuotas(service, environment.routing().quotas(), throttle),
            environment.node().timers(),
            holders),
        new RetryBudget(environment.node().timers().nowNanos()),
        new WaitingCalls(
            environment.routing().routes().apply(service),
            new RelocationWait(throttle, new MajorityCheck(environment.routing())),
            new ReadinessWait(throttle),
            environment.node().timers(),
            holders));
  }

  private <C> OperationTarget<C> newTarget(
      ServiceContract<C> contract,
      Operation<C> operation,
      ServicePolicy policy,
      ServiceBulkhead bulkhead) {
    WireFormats<C> formats =
        new WireFormats<>(contract.name(), operation, policy, environment.encoding().codecs());
    return new OperationTarget<>(
        operation,
        new MessageFields(operation),
        environment.node().groups(),
        formats.general().key(),
        formats,
        environment.routing().routes().apply(contract.name()),
        environment.routing().policies().routesOf(contract.name(), operation.name()),
        bulkhead.limits(),
        bulkhead.limits().newOverloadTracker(),
        bulkhead.retries(),
        bulkhead.waiting(),
        new CallStats(environment.observation().metrics(), contract.name(), operation.name()),
        new RouteDecisionSampler(environment.node().timers()),
        environment.encoding().streams());
  }

  /** Returns whether the name belongs to an external service. */
  public boolean isExternal(String service) {
    return externals.containsKey(service);
  }
}
