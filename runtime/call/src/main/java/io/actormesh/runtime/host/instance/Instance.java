package io.actormesh.runtime.host.instance;

import io.actormesh.router.LocalInstance;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.host.dispatch.BlockingPool;
import io.actormesh.runtime.host.dispatch.HandlerWatchdog;
import io.actormesh.runtime.host.instance.HostedServiceStatus.InstanceStatus;
import io.actormesh.runtime.host.instance.HostedServiceStatus.Lifecycle;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.runtime.link.LoadReport;
import io.actormesh.runtime.link.MessageOrder;
import io.actormesh.runtime.link.OrderGate;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.link.Sampler;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.policy.CallerWeights;
import io.actormesh.runtime.policy.ExecutionModel;
import io.actormesh.runtime.policy.ServicePolicy;
import io.actormesh.runtime.policy.ServicePolicy.Restart;
import io.actormesh.runtime.telemetry.HardLimitUsage;
import io.actormesh.runtime.telemetry.HostObserver.InstanceObserver;
import io.actormesh.runtime.telemetry.PersistenceStats;
import io.actormesh.runtime.time.LogThrottle;
import io.actormesh.runtime.tracing.Tracing;
import io.actormesh.throttle.Limiter.Outcome;
import io.actormesh.throttle.queue.AdmissionQueue;
import io.actormesh.throttle.share.SharedLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorRefProvider;
import org.jspecify.annotations.Nullable;

/**
 * An instance of a hosted service, with its queue, limits and running calls. An instance outlives
 * its actor: if the actor fails, a new actor continues with the same instance. This class is
 * thread-safe.
 */
public final class Instance<C> {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(Instance.class);

  private static final int MAX_UNWATCHED_CALLS = 4;
  private static final long MIN_UNWATCHED_TIME_LEFT_NANOS = 10 * Sampler.LATER_NANOS;

  private final int id;
  private final ServiceContext service;
  private final InstanceObserver observer;
  private final AdmissionQueue<HostedCall<C>> queue;
  private final InstanceCalls<C> openCalls;
  private final InstanceStreams streams;
  private final InstanceLoad load;
  private final TokenIssuer tokens;
  private final InstanceAdmission<C> admission;
  private final RunningCalls<C> running;
  private final InstanceScheduler<C> scheduler;
  private final InstanceLifecycle<C> lifecycle;
  private final InstanceActors actors;
  private final InstanceBacklog backlog;
  private final ReservedThreads<C> reserved;
  private final LogThrottle depthWarnings;
  private final OrderGate order = new OrderGate();

  /**
   * Whether this instance reports the service's own thread pool. Only the first does, so that sums
   * count the pool once.
   */
  private final boolean reportsPool;

  /** The number of entities in memory. */
  private volatile int entities;

  public Instance(int id, ServiceContext service) {
    this.id = id;
    this.service = service;

    observer = service.host().observer().instance(service.name(), id);
    queue =
        new AdmissionQueue<>(
            RefusalMessages.OVERLOAD, () -> service.policy().throttle().algorithm());
    openCalls = new InstanceCalls<>();
    streams = new InstanceStreams(service, observer);
    load = new InstanceLoad(service);
    tokens = new TokenIssuer(service, load);
    actors = new InstanceActors(id, service, load, tokens);
    backlog = new InstanceBacklog(load, tokens, actors);
    admission = new InstanceAdmission<>(service, load, observer, queue);
    running = new RunningCalls<>(service, load, queue, admission);
    reserved = new ReservedThreads<>(this, load);
    depthWarnings = LogThrottle.oncePerMinute(nowNanos());
    scheduler =
        new InstanceScheduler<>(
            service, observer, queue, openCalls, load, tokens, actors, admission, running,
            reserved);
    lifecycle = new InstanceLifecycle<>(id, service, observer, openCalls, tokens, actors);
    reportsPool = id == 0 && service.policy().execution() == ExecutionModel.BLOCKING;
  }

  public HandlerWatchdog watchdog() {
    return service.host().watchdog();
  }

  public ServiceContext context() {
    return service;
  }

  public OrderGate order() {
    return order;
  }

  public InstanceActors actors() {
    return actors;
  }

  /** Returns the currently effective policy. */
  public ServicePolicy policy() {
    return service.policy();
  }

  /** Returns whether the service is keyed or a singleton, and so runs only under a lease. */
  public boolean isLeased() {
    return service.leased();
  }

  public InstanceScheduler<C> scheduler() {
    return scheduler;
  }

  public InstanceLifecycle<C> lifecycle() {
    return lifecycle;
  }

  public RunningCalls<C> running() {
    return running;
  }

  public int id() {
    return id;
  }

  InstanceObserver observer() {
    return observer;
  }

  public InstanceStreams streams() {
    return streams;
  }

  public String service() {
    return service.name();
  }

  public PersistenceStats persistence() {
    return service.persistence();
  }

  public ExceptionLog exceptions() {
    return service.exceptions();
  }

  public long nowNanos() {
    return service.host().ticker().nowNanos();
  }

  /**
   * Returns whether a one-way call can be accepted when it is routed to its entity, rather than
   * when it enters the queue.
   */
  boolean acceptsOnDelivery() {
    return service.keyed();
  }

  /** Sets the number of entities in memory. */
  public void setActorCount(int count) {
    entities = count;
  }

  /** Returns whether this node currently holds the lease to run the service. */
  boolean holdsLease() {
    return service.holdsLease();
  }

  public Restart restartPolicy() {
    return service.policy().restart();
  }

  int maxPayload() {
    return service.policy().maxPayload();
  }

  CallerWeights weights() {
    return service.policy().throttle().weights();
  }

  ActorRefProvider refProvider() {
    return service.host().refProvider();
  }

  public boolean isReady() {
    return lifecycle.state() == Lifecycle.READY;
  }

  public LocalInstance backlog() {
    return backlog;
  }

  void onServed(OperationBinding<?> operation, long startNanos, long nanos) {
    backlog.onServed(operation, startNanos, nanos);
  }

  LoadReport loadReport(AdmittedCall<C> call) {
    return load.report(load.sheds() ? queue.cut(call) : 0);
  }

  /** Enqueues or rejects a call, based only on its header. May be called from any thread. */
  public void admit(InboundCall inbound, OperationBinding<C> operation) {
    MessageOrder place = inbound.values().order();
    if (place == null) {
      admitNow(inbound, operation);
    } else {
      order.offer(
          place,
          inbound.arrivedNanos(),
          () -> admitNow(inbound, operation),
          () -> RefusalMessages.reject(inbound, OrderGate.OUT_OF_ORDER, load.report(0)));
    }
  }

  private void admitNow(InboundCall inbound, OperationBinding<C> operation) {
    Refusal unavailable = checkAvailable();
    if (unavailable == null && operation.isStreaming()) {
      unavailable = streams.checkLimit(id, operation.name());
    }
    HostedCall<C> call = new HostedCall<>(inbound, operation, this);
    long now = nowNanos();
    Refusal refusal = unavailable == null ? tryAdmit(call, now) : unavailable;
    if (refusal == null) {
      call.takeMessage();
      enqueue(call, now);
      return;
    }
    order.onEnded(inbound.values().order());
    observer.onRejected(refusal.reason(), inbound.priority());
    traceRejected(inbound, now - inbound.arrivedNanos(), refusal);
    RefusalMessages.reject(inbound, actors.withAdvice(refusal), loadReport(call));
  }

  private @Nullable Refusal tryAdmit(HostedCall<C> call, long now) {
    Refusal nested = call.chain().isEmpty() ? null : checkNested(call);
    if (nested != null) {
      return nested;
    }
    Refusal limitRejection = service.limits().tryAcquire(call, service.policy().throttle(), now);
    if (limitRejection != null) {
      return limitRejection;
    }
    Refusal refusal = admission.tryAdmit(call, now);
    if (refusal != null) {
      service.limits().release(call, Outcome.UNUSED, now);
    }
    return refusal;
  }

  /** Returns the rejection for a nested call or null, and records whether it is reentrant. */
  private @Nullable Refusal checkNested(HostedCall<C> call) {
    int maxDepth = service.host().dispatchers().limits().maxCallDepth();
    if (call.chain().awaited() >= maxDepth) {
      return tooDeep(call, maxDepth + " calls (actormesh.node.max-call-depth)");
    }
    call.reentrant =
        !call.oneWay() && call.chain().isAwaitedBy(service.name()) && actors.mayReserveThreads();
    return call.reentrant ? reserved.check(call) : null;
  }

  /** Logs and returns the rejection for a call whose chain has reached a limit. */
  Refusal tooDeep(HostedCall<C> call, String limit) {
    Refusal refusal =
        RefusalMessages.tooDeep(limit, call.chain().describe(call.binding.chain(service.name())));
    reserved.onTooDeep(call, refusal);
    if (depthWarnings.isDue(nowNanos())) {
      LOG.warn("Rejected a call to {}: {}", service.name(), refusal.detail());
    }
    return refusal;
  }

  /** Records a span for a call that was rejected without running, if tracing is enabled. */
  void traceRejected(InboundCall inbound, long queuedNanos, Refusal refusal) {
    Tracing tracing = service.host().tracing();
    if (tracing != null) {
      ServeSpan.recordRejected(tracing, inbound, service.name(), id, queuedNanos, refusal);
    }
  }

  private void enqueue(HostedCall<C> call, long now) {
    // The sweep also sets this flag, as soon as it can see the call.
    boolean accepted = call.promised();
    if (call.reentrant) {
      load.addReentrant(1);
      openCalls.add(call);
    } else {
      load.onQueued(call.arrivedNanos());
      backlog.onQueued(call.binding);
      openCalls.add(call);
      queue.add(call);
    }
    observer.onQueued(call.payloadBytes());
    // Check again after the call has become visible to other threads. If the instance is closed
    // concurrently, either this thread or the closing thread rejects the call.
    Refusal unavailable = checkAvailable();
    if (unavailable != null && call.rejectIfQueued(CallState.REJECTED, unavailable)) {
      return;
    }
    if (accepted) {
      call.accept();
    } else if (!call.isRetained()) {
      call.listenForCancellation();
    }
    armSweeper(call, now);
    if (call.reentrant) {
      reserved.submit(call);
    } else {
      tokens.onQueued(call, now);
    }
  }

  /**
   * Schedules the deadline sweep. Entities gain no actors and have no other instance to prefer, so
   * a few calls to them need the sweep only as their deadlines approach.
   */
  private void armSweeper(HostedCall<C> call, long now) {
    Sampler sweeper = service.host().sweeper();
    if (service.keyed()
        && !sweeper.armed()
        && load.queued() + load.running() <= MAX_UNWATCHED_CALLS
        && call.timeLeftNanos(now) > MIN_UNWATCHED_TIME_LEFT_NANOS) {
      sweeper.armLater();
    } else {
      sweeper.arm();
    }
  }

  private @Nullable Refusal checkAvailable() {
    if (service.draining()) {
      return RefusalMessages.draining(service.name());
    }
    if (!isReady()) {
      return RefusalMessages.instanceUnavailable(service.name(), id);
    }
    Refusal failedRecovery = lifecycle.rejection();
    if (failedRecovery != null) {
      return failedRecovery;
    }
    Refusal suspension = service.suspension();
    return suspension == null ? actors.checkStuck() : suspension;
  }

  /** Releases the resources of a call that left the queue without running. */
  void onRemovedFromQueue(HostedCall<C> call, RefusalReason reason) {
    order.onEnded(call.inbound.values().order());
    call.releaseMemory();
    call.releaseQueueCapacity();
    openCalls.remove(call);
    boolean expired = call.state() == CallState.EXPIRED;
    long now = nowNanos();
    if (call.reentrant) {
      load.addReentrant(-1);
    } else {
      admission.onStaleEntryAdded();
      queue.release(call, expired ? Outcome.DROPPED : Outcome.IGNORED, now);
    }
    service.limits().release(call, Outcome.UNUSED, now);
    observer.onEvicted(reason, call.inbound().priority());
  }

  /**
   * Releases the resources of a started call that has finished, which frees its permit for the next
   * call.
   */
  void onCallFinished(HostedCall<C> call, Outcome outcome) {
    openCalls.remove(call);
    order.onEnded(call.inbound.values().order());
    long now = nowNanos();
    service.limits().release(call, outcome, now);
    running.release(call, outcome, now);
    if (call.onReservedThread) {
      reserved.onFinished(call);
    }
    tokens.issue();
  }

  void onExtraReply(boolean alreadyReplied) {
    if (alreadyReplied) {
      observer.onDuplicateReply();
    } else {
      observer.onLateReply();
    }
  }

  /**
   * Rejects the queued calls so that their callers can retry them elsewhere. Accepted one-way calls
   * stay in the queue.
   */
  public void rejectQueued(Refusal refusal) {
    openCalls.rejectQueued(refusal);
  }

  /** Applies an action to each queued, running or overdue call. */
  public void forEachCall(Consumer<HostedCall<?>> action) {
    openCalls.forEach(action::accept);
  }

  /**
   * Returns whether this instance has no queued calls, no open streams, and no running calls other
   * than overdue calls.
   */
  public boolean isIdle() {
    return openCalls.isEmpty() && streams.openCount() == 0;
  }

  public InstanceStatus status() {
    return new InstanceStatus(
        id,
        lifecycle.state(),
        load.running(),
        load.queued(),
        load.queueBytes().used(),
        Duration.ofNanos(load.queueAgeNanos()),
        load.utilizationPermille(),
        streams.openCount(),
        lifecycle.restarts(),
        scheduler.unanswered(),
        load.sheds() ? queue.cut() : 0,
        limits(),
        hardLimits(),
        entities);
  }

  private List<HardLimitUsage> hardLimits() {
    List<HardLimitUsage> limits = new ArrayList<>();
    for (SharedLimit limit :
        List.of(load.permits(), load.queue(), load.queueBytes(), streams.limit())) {
      limits.add(HardLimitUsage.of(limit));
    }

    actors.usage().ifPresent(limits::add);
    BlockingPool pool =
        reportsPool ? service.host().dispatchers().blockingPool(service.name()) : null;
    if (pool != null && !pool.isVirtual()) {
      limits.add(new HardLimitUsage(BlockingPool.THREADS, pool.threads(), pool.busyThreads()));
    }
    return limits;
  }

  private Map<Priority, Integer> limits() {
    Map<Priority, Integer> limits = new EnumMap<>(Priority.class);
    for (Priority priority : Priority.values()) {
      int limit = queue.limit(priority.code());
      if (limit > 0) {
        limits.put(priority, limit);
      }
    }
    return limits;
  }
}
