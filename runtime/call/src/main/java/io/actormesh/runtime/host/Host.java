package io.actormesh.runtime.host;

import io.actormesh.router.LocalInstance;
import io.actormesh.runtime.access.AccessGate;
import io.actormesh.runtime.call.OverloadPropagation;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.codec.PayloadCodec;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.host.actor.InstanceBehaviors;
import io.actormesh.runtime.host.actor.ServiceSpawner;
import io.actormesh.runtime.host.dispatch.HostDispatchers;
import io.actormesh.runtime.host.instance.HostEnvironment;
import io.actormesh.runtime.host.instance.HostStreams;
import io.actormesh.runtime.host.instance.HostedServiceStatus;
import io.actormesh.runtime.host.instance.Instance;
import io.actormesh.runtime.host.instance.InstanceChange;
import io.actormesh.runtime.host.instance.KeyedMessage;
import io.actormesh.runtime.host.instance.RunToken;
import io.actormesh.runtime.host.instance.ServiceContext;
import io.actormesh.runtime.host.instance.ServiceLifecycle;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.host.service.OperationRoute;
import io.actormesh.runtime.host.service.OperationRouteCache;
import io.actormesh.runtime.host.service.ServedService;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.runtime.link.InboundHandler;
import io.actormesh.runtime.link.LoadReport;
import io.actormesh.runtime.link.OperationKey;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.link.Sampler;
import io.actormesh.runtime.link.Sampler.Next;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.memory.MemoryBudget;
import io.actormesh.runtime.memory.MemoryUsage;
import io.actormesh.runtime.memory.ResourceLimits;
import io.actormesh.runtime.policy.Policies;
import io.actormesh.runtime.policy.PublishedPolicy;
import io.actormesh.runtime.policy.ServicePolicy;
import io.actormesh.runtime.telemetry.HostObserver;
import io.actormesh.runtime.telemetry.PersistenceStats;
import io.actormesh.runtime.telemetry.ServedLimitsSnapshot;
import io.actormesh.runtime.tracing.Tracing;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Hosts plain typed actors as services. The host spawns their instances, queues incoming calls,
 * runs each call at most once, and completes each call with a reply or a typed rejection.
 *
 * <p>This class is thread-safe. The returned stages complete on actor threads or on the host's
 * thread, so dependent actions must not block. Close the host after {@link #drain} and before the
 * actor system terminates.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class Host implements InboundHandler, AutoCloseable {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(Host.class);

  private final HostEnvironment environment;
  private final Policies policies;
  private final Sampler sweeper;
  private final ServiceSpawner spawner;
  private final Map<String, ServedService<?>> services = new ConcurrentHashMap<>();
  private final List<Consumer<InstanceChange>> listeners = new CopyOnWriteArrayList<>();
  private volatile OperationRouteCache routes = new OperationRouteCache(this::resolve);
  private volatile boolean draining;

  /**
   * Creates a host with no services.
   *
   * @param codecs looks up a codec by the name that a caller sends; returns empty if this node has
   *     no such codec
   * @param access the access control for incoming calls
   * @param tracing creates a span for each served call, or null if tracing is disabled
   */
  public Host(
      ActorSystem<?> system,
      Ticker ticker,
      Policies policies,
      HostDispatchers dispatchers,
      HostObserver observer,
      HostStreams streams,
      Function<String, Optional<PayloadCodec>> codecs,
      AccessGate access,
      @Nullable Tracing tracing) {
    ExtendedActorSystem classic = (ExtendedActorSystem) Adapter.toClassic(system);
    this.policies = policies;
    this.sweeper = new Sampler(() -> sweep(ticker.nowNanos()) ? Next.TICK : Next.WHEN_ARMED);
    this.environment =
        new HostEnvironment(
            system,
            classic.provider(),
            ticker,
            sweeper,
            dispatchers,
            dispatchers.watchdog(),
            streams,
            observer,
            codecs,
            this::notifyListeners,
            new OverloadPropagation(),
            access,
            tracing,
            new MemoryBudget(
                "hosted-calls",
                ResourceLimits.ofJvm().hostedCalls(),
                ticker,
                observer::onLimitHeld));
    this.spawner = new ServiceSpawner(environment);
  }

  /** Returns the usage of the memory budget for the messages of queued and running calls. */
  public MemoryUsage memory() {
    return environment.memory().usage();
  }

  /**
   * Returns the tracker that records, for each operation hosted on this node, whether the services
   * that it calls are overloaded.
   */
  public OverloadPropagation overloadPropagation() {
    return environment.overloadPropagation();
  }

  /**
   * Starts hosting a service with the number of instances that its policy specifies. Each instance
   * gets a separate behavior.
   *
   * @param behavior the behavior factory; called on the instance's thread, once for each instance
   *     and again for each restart
   * @return a stage that completes when all instances have started. It fails with a {@link
   *     HostException} if the service is already hosted, or if an instance fails during its first
   *     start, in which case all instances are stopped
   */
  public <C> CompletionStage<HostedService> host(
      ServiceContract<C> contract, Supplier<Behavior<C>> behavior) {
    ServicePolicy policy = policies.of(contract.name()).current();
    int instances = policy.instances();
    return host(
        contract, instances, ServiceContext.NO_LEASE, false, InstanceBehaviors.of(behavior));
  }

  /**
   * Starts hosting a singleton service like {@link #host(ServiceContract, Supplier)}, but with one
   * instance that starts calls only while this node holds the lease. Without the lease, calls are
   * rejected so that their callers can retry them on another node, and no actor is started.
   *
   * @param leaseCheck returns whether this node holds the lease; called on the instance's thread
   *     before each call, so it must be fast
   */
  public <C> CompletionStage<HostedService> hostSingleton(
      ServiceContract<C> contract, Supplier<Behavior<C>> behavior, BooleanSupplier leaseCheck) {
    return host(contract, 1, leaseCheck, false, InstanceBehaviors.of(behavior));
  }

  /**
   * Starts hosting a keyed service, whose only instance is the parent of its entities.
   *
   * @param leaseCheck returns whether this node may serve its partitions
   * @param parent creates the behavior of the instance, which must handle {@link KeyedMessage}s
   */
  public <C> CompletionStage<HostedService> hostKeyed(
      ServiceContract<C> contract,
      BooleanSupplier leaseCheck,
      Function<Instance<C>, Behavior<RunToken>> parent) {
    return host(contract, 1, leaseCheck, true, (instance, extra) -> parent.apply(instance));
  }

  private <C> CompletionStage<HostedService> host(
      ServiceContract<C> contract,
      int instances,
      BooleanSupplier leaseCheck,
      boolean keyed,
      InstanceBehaviors<C> behaviors) {
    PublishedPolicy policy = policies.of(contract.name());
    ServiceLifecycle lifecycle = new ServiceLifecycle(contract.name(), instances);
    ServiceContext context =
        new ServiceContext(
            contract.name(), contract.schema(), policy, environment, lifecycle, leaseCheck, keyed);
    ServedService<C> served = new ServedService<>(contract, context, instances);
    if (services.putIfAbsent(contract.name(), served) != null) {
      return CompletableFuture.failedStage(
          new HostException(
              "Service " + contract.name() + " is already hosted on this node", null));
    }
    invalidateRoutes();
    return start(served, behaviors);
  }

  private <C> CompletionStage<HostedService> start(
      ServedService<C> served, InstanceBehaviors<C> behaviors) {
    ServiceContext context = served.context();
    context.lifecycle().setCleanup(() -> onServiceStopped(served));
    try {
      spawner.spawn(served, behaviors);
    } catch (RuntimeException e) {
      context.lifecycle().onSpawnFailed(e);
    }
    HostedService hosted =
        new HostedService(context.name(), context.schema(), served.instances().size());
    // A startup failure is reported only after the service has fully stopped, so that the caller
    // can immediately try to host it again.
    return context
        .lifecycle()
        .whenStarted()
        .thenApply(started -> hosted)
        .exceptionallyCompose(
            failure ->
                context
                    .lifecycle()
                    .whenStopped()
                    .thenCompose(
                        stopped -> CompletableFuture.failedStage(toHostException(failure))));
  }

  private static HostException toHostException(Throwable failure) {
    Throwable reason = StageFailures.unwrap(failure);
    return new HostException(String.valueOf(reason.getMessage()), reason.getCause());
  }

  private void onServiceStopped(ServedService<?> served) {
    int lostCalls = served.onStopped();
    if (lostCalls > 0) {
      LOG.error(
          "Service {} stopped before running {} accepted one-way calls; these calls are lost.",
          served.context().name(),
          lostCalls);
    }
    // Release the threads first, because the name can be hosted again as soon as it is removed.
    environment.dispatchers().release(served.context().name());
    services.remove(served.context().name(), served);
    invalidateRoutes();
  }

  /**
   * Gracefully removes a service from this node. New calls are rejected, and so are queued calls,
   * which their callers can retry on another node. Started calls may finish, accepted one-way calls
   * still run, and open streams may continue for up to {@link HostStreams#drainTimeout}. The
   * instances are then stopped.
   *
   * @param timeout the maximum time to wait for started and accepted calls; calls that remain after
   *     it are failed
   * @return a stage that completes when the instances have stopped, or immediately if the service
   *     is not hosted
   */
  public CompletionStage<Void> withdraw(String service, Duration timeout) {
    ServedService<?> served = services.get(service);
    return served == null
        ? CompletableFuture.completedStage(null)
        : spawner.withdraw(served, timeout);
  }

  /**
   * Rejects the new and queued calls of an unhealthy service until it is {@linkplain #resume
   * resumed}. Has no effect if the service is not hosted.
   *
   * @param reason a description of the problem, which is included in the rejection
   */
  public void suspend(String service, String reason) {
    ServedService<?> served = services.get(service);
    if (served != null) {
      served.suspend(RefusalMessages.unhealthy(service, reason));
    }
  }

  /** Lets a suspended service accept calls again. */
  public void resume(String service) {
    ServedService<?> served = services.get(service);
    if (served != null) {
      served.context().suspend(null);
    }
  }

  /**
   * Gives open streams a grace period and then terminates them. Reply streams that are opened after
   * the grace period are terminated immediately. Other calls are not affected.
   *
   * @param timeout the grace period, which is capped at {@link HostStreams#drainTimeout}
   * @return a stage that completes when no reply stream is open
   */
  public CompletionStage<Void> drainStreams(Duration timeout) {
    return spawner.drainStreams(services.values(), timeout);
  }

  /** Withdraws all services concurrently and rejects all subsequent calls. */
  public CompletionStage<Void> drain(Duration timeout) {
    draining = true;
    CompletableFuture<?>[] withdrawals =
        services.values().stream()
            .map(served -> spawner.withdraw(served, timeout).toCompletableFuture())
            .toArray(CompletableFuture[]::new);
    return CompletableFuture.allOf(withdrawals);
  }

  /**
   * Returns whether a service is hosted, which it is from before its first actor starts until its
   * last actor has terminated. This method takes no lock.
   */
  public boolean isHosted(String service) {
    return services.containsKey(service);
  }

  /** Returns the current load of an instance, or empty if it is not hosted. */
  public Optional<LocalInstance> localInstance(String service, int id) {
    return Optional.ofNullable(services.get(service))
        .map(served -> served.byId(id))
        .map(Instance::backlog);
  }

  /** Returns the status of every hosted service, sorted by service name. */
  public List<HostedServiceStatus> status() {
    return services.values().stream()
        .map(ServedService::status)
        .sorted(Comparator.comparing(HostedServiceStatus::service))
        .toList();
  }

  /**
   * Returns, for each hosted service, the statistics of the call limits that are enforced on the
   * serving node.
   */
  public List<ServedLimitsSnapshot> limitStats() {
    return services.values().stream().map(ServedService::limitStats).toList();
  }

  /**
   * Registers a listener for subsequent state changes of instances, such as becoming ready,
   * draining or stopping. The listener is called on the instances' threads, in order for each
   * instance, and must not block.
   */
  public void addInstanceListener(Consumer<InstanceChange> listener) {
    listeners.add(listener);
  }

  private void notifyListeners(InstanceChange change) {
    for (Consumer<InstanceChange> listener : listeners) {
      try {
        listener.accept(change);
      } catch (RuntimeException e) {
        LOG.error("An instance listener threw an exception while handling {}.", change, e);
      }
    }
  }

  @Override
  public void onCall(InboundCall call) {
    try {
      if (draining) {
        rejectDraining(call);
      } else {
        routes.get(call.key()).dispatch(call);
      }
    } catch (RuntimeException e) {
      LOG.error("Unexpected exception while handling a call to {}.", call.key().service(), e);
      var unused =
          call.refuse(
              Refusal.of(RefusalReason.INTERNAL, RefusalMessages.describe(e)), LoadReport.NONE);
    }
  }

  private void rejectDraining(InboundCall call) {
    environment.observer().onRejected(call.key().service(), RefusalReason.DRAINING);
    RefusalMessages.reject(call, RefusalMessages.draining(call.key().service()), LoadReport.NONE);
  }

  private OperationRoute resolve(OperationKey key) {
    ServedService<?> served = services.get(key.service());
    if (served != null) {
      return served.route(key);
    }
    String detail = "this node does not host " + key.service();
    return new OperationRoute.Rejected(
        Refusal.of(RefusalReason.UNKNOWN_SERVICE, detail), environment.observer());
  }

  /**
   * Replaces the route cache instead of clearing it, so that a concurrent lookup cannot insert a
   * stale route.
   */
  private void invalidateRoutes() {
    routes = new OperationRouteCache(this::resolve);
  }

  /** Returns the statistics of the services that have tried to recover a persistent actor. */
  public List<PersistenceStats.Snapshot> persistenceStats() {
    return services.values().stream()
        .map(served -> served.context().persistence().snapshot())
        .filter(stats -> stats.recoveries().succeeded() + stats.recoveries().failed() > 0)
        .toList();
  }

  private boolean sweep(long now) {
    spawner.checkKeyExecutors();
    environment.watchdog().sample();
    boolean callsRemain = false;
    for (ServedService<?> served : services.values()) {
      callsRemain |= served.sweep(now);
    }
    return callsRemain;
  }

  /**
   * Stops the deadline sweep. The deadlines of calls that are still in flight are not enforced
   * afterwards.
   */
  @Override
  public void close() {
    sweeper.close();
    // Actors and deferred replies may be waiting for the next sweep, which will never run.
    spawner.checkKeyExecutors();
  }
}
