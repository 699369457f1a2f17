package io.actormesh.runtime.keyed;

import static java.util.Objects.requireNonNull;

import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.config.KeyedSettings;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.fault.FaultSource;
import io.actormesh.runtime.fault.FaultSource.Point;
import io.actormesh.runtime.host.Host;
import io.actormesh.runtime.host.HostedService;
import io.actormesh.runtime.host.instance.HostedCall;
import io.actormesh.runtime.host.instance.Instance;
import io.actormesh.runtime.host.instance.InstanceActor;
import io.actormesh.runtime.host.instance.KeyedMessage;
import io.actormesh.runtime.host.instance.KeyedMessage.Forward;
import io.actormesh.runtime.host.instance.KeyedMessage.Passivate;
import io.actormesh.runtime.host.instance.RunToken;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.keyed.ParentRequests.Discard;
import io.actormesh.runtime.keyed.ParentRequests.ListKeys;
import io.actormesh.runtime.keyed.ParentRequests.Release;
import io.actormesh.runtime.keyed.ParentRequests.Resume;
import io.actormesh.runtime.keyed.ParentRequests.StopAll;
import io.actormesh.runtime.keyed.ParentRequests.StopUnused;
import io.actormesh.runtime.keyed.ParentRequests.Suspend;
import io.actormesh.runtime.keyed.dedup.Deduplication;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.throttle.Limiter;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * The parent actor of a keyed service's entities on this node. It takes calls from the host's queue
 * and delivers each call to the actor of its key, which it starts on demand and passivates when
 * idle. It never blocks on an entity.
 */
public final class KeyedActors<C> {

  private enum Tick implements KeyedMessage {
    CHECK_IDLE,
    CHECK_PENDING_STOPS,
    CHECK_SUSPENSIONS
  }

  /** A timer message indicating that the restart backoff of a key has elapsed. */
  private record Retry(String key) implements KeyedMessage {}

  /**
   * A notification that an incoming partition has arrived or that the wait for it has ended, so the
   * calls that were buffered for it can be processed.
   */
  private record FlushEarlyCalls(int partition) implements KeyedMessage {}

  private record EarlyCall<C>(String key, Delivery<C> delivery) {}

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(KeyedActors.class);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  private final ActorContext<KeyedMessage> context;
  private final TimerScheduler<KeyedMessage> timers;
  private final Instance<C> instance;
  private final PartitionOwnership ownership;
  private final KeyedSettings settings;
  private final KeyReader<C> keys;
  private final EntityDefinition<C> definition;

  /** The entities by key, in approximately least-recently-used order. */
  private final Map<String, KeyActor<C>> actors = new LinkedHashMap<>();

  private final Map<ActorRef<?>, KeyActor<C>> byRef = new HashMap<>();
  private final ActorsByPartition<C> byPartition = new ActorsByPartition<>(this::stop);
  private final CallsByKey<KeyActor<C>, Delivery<C>> calls =
      new CallsByKey<>(KeyActor::checkFinished);
  private final DeliveryBatch<Delivery<C>> batch = new DeliveryBatch<>();
  private final KeySuspensions<C> suspensions = new KeySuspensions<>();
  private final AwaitedStops discarded = new AwaitedStops();
  private final EarlyCalls<EarlyCall<C>> earlyCalls;
  private final IdleActors<C> idleActors;
  private final @Nullable EntityAdmission<C> admission;

  private final EntityFailures failures;
  private final Map<String, NewKeyShare> newKeysByOperation = new HashMap<>();

  private KeyedActors(
      ActorContext<KeyedMessage> context,
      TimerScheduler<KeyedMessage> timers,
      Instance<C> instance,
      PartitionOwnership ownership,
      KeyReader<C> keys,
      EntityDefinition<C> definition) {
    this.context = context;
    this.timers = timers;
    this.instance = instance;
    this.failures = new EntityFailures(instance);
    this.ownership = ownership;
    this.settings = ownership.settings();
    this.keys = keys;
    this.definition = definition;
    ActorRef<KeyedMessage> self = context.getSelf();
    this.earlyCalls =
        new EarlyCalls<>(ownership, partition -> self.tell(new FlushEarlyCalls(partition)));
    this.idleActors = new IdleActors<>(actors, settings.idleAfter(), this::stop);
    DurableLimits limits = definition.limits();
    if (limits != null) {
      instance.context().markDurable();
    }
    this.admission =
        limits == null
            ? null
            : new EntityAdmission<>(instance.service(), limits, idleActors, self::tell);
  }

  /**
   * Starts hosting a keyed service. Each key in the partitions that this node holds has a dedicated
   * actor, which is created when the first call for the key arrives.
   *
   * @param behavior creates the behavior of the actor for a given key
   * @param deduplication the state of the deduplicated operations, or null if there are none
   */
  public static <C> CompletionStage<HostedService> host(
      Host host,
      ServiceContract<C> contract,
      PartitionOwnership ownership,
      Function<String, Behavior<C>> behavior,
      @Nullable Deduplication deduplication) {
    return host(
        host,
        contract,
        ownership,
        new EntityDefinition<>(behavior, deduplication, null, null, () -> null));
  }

  /** Starts hosting a keyed service whose entities may be durable. */
  public static <C> CompletionStage<HostedService> host(
      Host host,
      ServiceContract<C> contract,
      PartitionOwnership ownership,
      EntityDefinition<C> definition) {
    KeyReader<C> keys = new KeyReader<>(contract, ownership.field());
    return host.hostKeyed(
        contract, ownership::holdsLease, instance -> create(instance, ownership, keys, definition));
  }

  private static <C> Behavior<RunToken> create(
      Instance<C> instance,
      PartitionOwnership ownership,
      KeyReader<C> keys,
      EntityDefinition<C> definition) {
    return Behaviors.<KeyedMessage>setup(
            context ->
                Behaviors.withTimers(
                    timers ->
                        new KeyedActors<>(context, timers, instance, ownership, keys, definition)
                            .run()))
        .narrow();
  }

  private Behavior<KeyedMessage> run() {
    ownership.onParentStarted(context.getSelf());
    instance.lifecycle().onActorStarted(new InstanceActor(context.getSelf().narrow()));
    return Behaviors.receive(KeyedMessage.class)
        .onMessageEquals(RunToken.RUN, this::onToken)
        .onMessage(StopUnused.class, this::onStopUnused)
        .onMessage(Release.class, this::onRelease)
        .onMessageEquals(StopAll.NOW, this::onStopAll)
        .onMessage(Discard.class, this::onDiscard)
        .onMessage(Suspend.class, this::onSuspend)
        .onMessage(Resume.class, this::onResume)
        .onMessage(ListKeys.class, this::onListKeys)
        .onMessage(Passivate.class, this::onPassivate)
        .onMessageEquals(Tick.CHECK_SUSPENSIONS, this::pollSuspensions)
        .onMessage(FlushEarlyCalls.class, this::onFlushEarlyCalls)
        .onMessage(Forward.class, this::onForward)
        .onMessage(Retry.class, this::onRetry)
        .onMessage(EntityAdmission.Request.class, this::onAdmissionRequest)
        .onMessageEquals(Tick.CHECK_IDLE, this::onIdleTick)
        .onMessageEquals(Tick.CHECK_PENDING_STOPS, this::pollPendingStops)
        .onSignal(
            ChildFailed.class,
            failed -> onTerminated(failed, RefusalMessages.unwrap(failed.getCause())))
        .onSignal(Terminated.class, stopped -> onTerminated(stopped, null))
        .onSignal(PostStop.class, signal -> onPostStop())
        .build();
  }

  private Behavior<KeyedMessage> onToken() {
    instance.scheduler().onTokenReceived();
    HostedCall<C> call = instance.scheduler().claim(false);
    long batchStartNanos = call == null ? 0 : call.startedNanos();
    for (int batchSize = 1; call != null; batchSize++) {
      dispatch(call);
      long batchAgeNanos =
          instance.scheduler().recordRunTime(call) + call.startedNanos() - batchStartNanos;
      call =
          DeliveryBatch.hasCapacity(batchSize, batchAgeNanos)
              ? instance.scheduler().claimAnother()
              : null;
    }
    batch.send();
    instance.scheduler().onTokenProcessed();
    return Behaviors.same();
  }

  private void dispatch(HostedCall<C> call) {
    C message = call.decode();
    if (message == null) {
      return;
    }
    Object fieldValue = keys.key(call.operation(), message);
    Optional<String> problem =
        HeldPartitions.validateKey(ownership.field(), fieldValue, call.entityKey());
    Object value = fieldValue == null ? call.entityKey() : fieldValue;
    if (value == null || problem.isPresent()) {
      reject(
          call,
          Refusal.of(
              RefusalReason.BAD_KEY,
              "invalid entity key: " + problem.orElse("the key is missing")));
      return;
    }
    String key = value.toString();
    int partition = HeldPartitions.partitionOf(key, settings.partitions());
    Delivery<C> delivery = new Delivery<>(call, message);
    if (earlyCalls.shouldBuffer(partition)) {
      earlyCalls.add(partition, new EarlyCall<>(key, delivery));
    } else {
      admit(key, partition, delivery, call.startedNanos());
    }
  }

  private Behavior<KeyedMessage> onFlushEarlyCalls(FlushEarlyCalls command) {
    for (EarlyCall<C> buffered : earlyCalls.remove(command.partition())) {
      admitAfterWait(buffered.key(), buffered.delivery());
    }
    batch.send();
    return Behaviors.same();
  }

  private void admitAfterWait(String key, Delivery<C> delivery) {
    HostedCall<C> call = delivery.call();
    if (call.ended()) {
      call.releaseIfOverdue(Limiter.Outcome.DROPPED);
    } else {
      admit(
          key,
          HeldPartitions.partitionOf(key, settings.partitions()),
          delivery,
          instance.nowNanos());
    }
  }

  private void admit(String key, int partition, Delivery<C> delivery, long now) {
    HostedCall<C> call = delivery.call();
    Refusal notOwned = checkOwnership(key, partition);
    Refusal unavailable = notOwned == null ? definition.gate().get() : notOwned;
    if (unavailable != null) {
      reject(call, unavailable);
      return;
    }
    if (suspensions.isSuspended(key)) {
      if (!suspensions.tryHold(key, delivery, settings.maxCalls(false))) {
        reject(call, instance.running().keyBusy(key, settings.maxCalls(false)));
      }
      return;
    }
    KeyActor<C> actor = actors.get(key);
    if (actor == null) {
      // An accepted one-way call has no caller who could retry it.
      if (admission != null && !admission.tryMakeRoom(now) && !call.promised()) {
        reject(call, RefusalMessages.heapFull(admission.heapLimit()));
        return;
      }
      actor = new KeyActor<>(key, partition, calls, now);
      actors.put(key, actor);
      if (!timers.isTimerActive(Tick.CHECK_IDLE)) {
        timers.startTimerWithFixedDelay(Tick.CHECK_IDLE, idleActors.stepInterval());
      }
    }
    int maxCalls = settings.maxCalls(actor.isInTimeFor(call, now));
    if (actor.isFull(maxCalls) && !call.isBookkeeping()) {
      reject(call, instance.running().keyBusy(key, maxCalls));
      return;
    }
    if (rejectedDuringBackoff(actor, call, now)) {
      return;
    }
    Refusal overShare = actor.tryCharge(instance.running(), call, now);
    if (overShare != null) {
      reject(call, overShare);
      return;
    }
    if (call.oneWay() && !call.ordered()) {
      call.onRoutedToEntity();
    }
    FaultSource faults = definition.faults();
    if (faults != null) {
      injectRecovery(faults, actor, call, now);
    }
    deliver(actor, delivery, now);
  }

  /** Passivates an idle entity if a test selects the call, which then runs in the next actor. */
  private void injectRecovery(FaultSource source, KeyActor<C> actor, HostedCall<C> call, long now) {
    source
        .next(Point.ENTITY, instance.service(), call.operation(), actor.key)
        .filter(fault -> actor.actor != null && !actor.stopping && actor.isIdleAfterReplies(now))
        .filter(FaultSource.Fault::tryApply)
        .ifPresent(fault -> stop(actor));
  }

  /** Returns the rejection for a key whose entity may run on another node, or null. */
  private @Nullable Refusal checkOwnership(String key, int partition) {
    if (!ownership.holds(partition)) {
      return RefusalMessages.partitionNotHeld(instance.service(), key);
    }
    Retainer retainer = ownership.retainer(key);
    return retainer == null ? null : Refusal.of(RefusalReason.DRAINING, retainer.reason());
  }

  private static void reject(HostedCall<?> call, Refusal refusal) {
    call.fail(refusal, Limiter.Outcome.UNUSED);
  }

  /**
   * Rejects a call that arrives during the restart backoff of its key, if the key's last actor
   * failed to start or could not access its store. The next actor is likely to fail in the same
   * way, so a waiting call would only occupy a permit. Returns whether the call was rejected.
   */
  private static boolean rejectedDuringBackoff(KeyActor<?> actor, HostedCall<?> call, long now) {
    Refusal rejection = actor.rejection;
    if (rejection == null || call.promised() || !actor.isBackingOff(now)) {
      return false;
    }
    reject(call, rejection);
    return true;
  }

  private void deliver(KeyActor<C> actor, Delivery<C> delivery, long now) {
    actor.add(delivery, now);
    if (actor.isBackingOff(now)) {
      timers.startSingleTimer(
          actor, new Retry(actor.key), Duration.ofNanos(actor.notBeforeNanos - now));
    } else if (actor.actor == null) {
      if (admission == null || admission.tryRecover(actor)) {
        start(actor, now, admission == null ? null : admission::onRecoveryEnded);
      }
    } else if (!actor.stopping) {
      batch.add(actor.actor, delivery);
    }
  }

  private Behavior<KeyedMessage> onForward(Forward forward) {
    KeyActor<C> actor = actors.get(forward.key());
    if (actor != null && actor.actor != null && actor.isBusy()) {
      actor.actor.unsafeUpcast().tell(forward.message());
    }
    return Behaviors.same();
  }

  private Behavior<KeyedMessage> onRetry(Retry retry) {
    KeyActor<C> actor = actors.get(retry.key());
    if (actor != null && actor.actor == null) {
      actor.removeCalls().forEach(delivery -> redeliver(actor, delivery));
    }
    return Behaviors.same();
  }

  private Behavior<KeyedMessage> onAdmissionRequest(EntityAdmission.Request request) {
    EntityAdmission<C> limits = requireNonNull(admission);
    if (request == EntityAdmission.Request.START_WAITING) {
      limits.startWaiting(actor -> startIfWaiting(actor, limits::onRecoveryEnded));
    } else {
      limits.passivateExcess(instance.nowNanos());
    }
    return Behaviors.same();
  }

  private boolean startIfWaiting(KeyActor<C> actor, @Nullable Runnable onRecoveryEnded) {
    long now = instance.nowNanos();
    boolean waiting = actor.actor == null && actor.isBusy() && !actor.isBackingOff(now);
    if (waiting) {
      start(actor, now, onRecoveryEnded);
    }
    return waiting;
  }

  /**
   * Passes a call to the key's next actor after the previous actor terminated without starting the
   * call.
   */
  private void redeliver(KeyActor<C> actor, Delivery<C> delivery) {
    long now = instance.nowNanos();
    Refusal notOwned = checkOwnership(actor.key, actor.partition);
    if (notOwned != null) {
      reject(delivery.call(), notOwned);
    } else if (!ownership.holdsLease()) {
      reject(delivery.call(), RefusalMessages.leaseNotHeld(instance.service()));
    } else if (!rejectedDuringBackoff(actor, delivery.call(), now)) {
      deliver(actor, delivery, now);
      batch.send();
    }
  }

  private void start(KeyActor<C> actor, long now, @Nullable Runnable onRecoveryEnded) {
    if (!ownership.tryAddEntity()) {
      if (onRecoveryEnded != null) {
        onRecoveryEnded.run();
      }
      actor.removeCalls().forEach(this::failWithoutLease);
      return;
    }
    if (byRef.size() >= settings.maxActors()) {
      idleActors.evictOne(now);
    }
    KeyInterceptor<C> interceptor = definition.interceptor(instance, actor.key);
    interceptor.whenRecoveryEnds(onRecoveryEnded);
    Iterator<Delivery<C>> waiting = actor.calls().iterator();
    if (admission != null && actor.interceptor == null && waiting.hasNext()) {
      HostedCall<C> first = waiting.next().call();
      interceptor.startFor(
          first, newKeysByOperation.computeIfAbsent(first.operation(), any -> new NewKeyShare()));
    }
    ActorRef<Delivery<C>> ref = definition.spawn(context, actor.key, interceptor);
    actor.actor = ref;
    actor.interceptor = interceptor;
    actor.stopping = false;
    actor.spawnedNanos = now;
    for (Delivery<C> delivery : actor.calls()) {
      if (!delivery.started()) {
        ref.tell(delivery);
      }
    }
    byRef.put(ref, actor);
    instance.setActorCount(byRef.size());
    byPartition.add(actor);
    countRunning(1);
  }

  private void countRunning(int entities) {
    if (admission != null) {
      admission.count(entities);
    }
  }

  private void failWithoutLease(Delivery<C> delivery) {
    if (delivery.started()) {
      delivery.fail(RefusalMessages.stopped());
    } else {
      reject(delivery.call(), RefusalMessages.leaseNotHeld(instance.service()));
    }
  }

  private void stop(KeyActor<C> actor) {
    if (actor.actor != null && !actor.stopping) {
      actor.stopping = true;
      countRunning(-1);
      context.stop(actor.actor);
    }
  }

  private Behavior<KeyedMessage> onTerminated(Terminated signal, @Nullable Throwable thrown) {
    KeyActor<C> actor = byRef.remove(signal.getRef());
    if (actor == null) {
      return Behaviors.same();
    }
    ownership.onEntityTerminated();
    discarded.onTerminated(signal.getRef());
    instance.setActorCount(byRef.size());
    long now = instance.nowNanos();
    boolean stopRequested = actor.stopping;
    countRunning(stopRequested ? 0 : -1);
    actor.removeStreams().forEach(instance.streams()::terminate);
    byPartition.remove(actor);
    actor.actor = null;
    actor.stopping = false;
    KeyInterceptor<C> interceptor = requireNonNull(actor.interceptor);
    interceptor.endRecovery();
    Throwable cause = thrown == null ? interceptor.startFailure() : thrown;
    boolean startFailed = !stopRequested && !interceptor.wasReady();
    Refusal refusal =
        cause == null
            ? RefusalMessages.stopped()
            : failures.onFailed(actor, cause, startFailed, now);
    boolean replace = interceptor.isReplaceable() && !stopRequested;
    for (Delivery<C> delivery : actor.removeCalls()) {
      if (replace && delivery.started()) {
        calls.add(actor, delivery);
        continue;
      }
      // Calls are not redelivered after a failed start, because the next actor would fail in the
      // same way.
      if (delivery.started()
          || startFailed
          || (stopRequested && suspensions.isSuspended(actor.key))) {
        delivery.fail(refusal);
      } else {
        redeliver(actor, delivery);
      }
    }
    if (replace && actor.actor == null && actor.isBusy()) {
      // The successor receives the late messages of the started calls, and delays a handoff for
      // them.
      start(actor, now, null);
    }
    if (actor.actor == null && !actor.isBusy() && (cause == null || stopRequested)) {
      actors.remove(actor.key);
    }
    // If this was the partition's last entity, complete the pending stop requests immediately.
    // Calls are waiting for the partition to be released, and the polling timer would delay them by
    // two ticks of Pekko's scheduler.
    if (byPartition.isEmpty(actor.partition)) {
      return pollPendingStops();
    }
    if (byPartition.hasPending() && !timers.isTimerActive(Tick.CHECK_PENDING_STOPS)) {
      timers.startSingleTimer(Tick.CHECK_PENDING_STOPS, POLL_INTERVAL);
    }
    return Behaviors.same();
  }

  private Behavior<KeyedMessage> onIdleTick() {
    calls.sweep();
    idleActors.passivateIdle(instance.nowNanos());
    if (actors.isEmpty() && calls.isEmpty()) {
      timers.cancel(Tick.CHECK_IDLE);
    }
    return Behaviors.same();
  }

  private Behavior<KeyedMessage> onStopUnused(StopUnused command) {
    byPartition.stopUnused(command.partition(), instance.nowNanos(), command.stopped());
    return pollPendingStops();
  }

  private Behavior<KeyedMessage> onRelease(Release command) {
    if (admission != null) {
      // Their calls have been accepted, so the release must wait for them.
      for (KeyActor<C> actor : admission.removeWaiting(command.partition())) {
        var unused = startIfWaiting(actor, null);
      }
    }
    byPartition.stopAll(
        command.partition(),
        instance.nowNanos(),
        command.timeout(),
        command.onRetained(),
        command.released());
    return pollPendingStops();
  }

  private Behavior<KeyedMessage> onStopAll() {
    long running = byRef.values().stream().filter(actor -> !actor.stopping).count();
    byRef.values().forEach(this::stop);
    if (running > 0) {
      LOG.warn(
          "Stopping {} entities of service {}: this node has lost its majority lease, so other"
              + " nodes may take over its partitions",
          running,
          instance.service());
    }
    return Behaviors.same();
  }

  private Behavior<KeyedMessage> onDiscard(Discard command) {
    discarded.await(byRef.keySet(), command.stopped());
    byRef.values().forEach(this::stop);
    return Behaviors.same();
  }

  private Behavior<KeyedMessage> pollPendingStops() {
    if (byPartition.pollPending(instance.nowNanos())) {
      timers.startSingleTimer(Tick.CHECK_PENDING_STOPS, POLL_INTERVAL);
    }
    return Behaviors.same();
  }

  private Behavior<KeyedMessage> onSuspend(Suspend command) {
    suspensions.suspend(command.key(), command.stopped(), instance.nowNanos());
    return pollSuspensions();
  }

  private Behavior<KeyedMessage> onPassivate(Passivate command) {
    KeyActor<C> actor = byRef.get(command.entity());
    if (actor == null || suspensions.isSuspended(actor.key)) {
      return Behaviors.same();
    }
    ActorRef<KeyedMessage> self = context.getSelf();
    CompletableFuture<Done> stopped = new CompletableFuture<>();
    var unused = stopped.whenComplete((done, stuck) -> self.tell(new Resume(actor.key)));
    return onSuspend(new Suspend(actor.key, stopped));
  }

  private Behavior<KeyedMessage> pollSuspensions() {
    if (suspensions.stopActors(this::tryStop, instance.nowNanos())) {
      timers.startSingleTimer(Tick.CHECK_SUSPENSIONS, POLL_INTERVAL);
    }
    return Behaviors.same();
  }

  private boolean tryStop(String key, boolean force) {
    KeyActor<C> actor = actors.get(key);
    if (actor == null) {
      return true;
    }
    if (!force && !actor.canStop(instance.nowNanos())) {
      return false;
    }
    if (actor.actor != null) {
      stop(actor);
      return false;
    }
    actor.removeCalls().forEach(delivery -> delivery.fail(RefusalMessages.stopped()));
    actors.remove(key);
    return true;
  }

  private Behavior<KeyedMessage> onResume(Resume command) {
    suspensions.resume(command.key()).forEach(delivery -> admitAfterWait(command.key(), delivery));
    batch.send();
    return Behaviors.same();
  }

  private Behavior<KeyedMessage> onListKeys(ListKeys command) {
    command.keys().complete(List.copyOf(actors.keySet()));
    return Behaviors.same();
  }

  private Behavior<KeyedMessage> onPostStop() {
    ownership.onParentStopped();
    if (admission != null) {
      admission.close();
    }
    byPartition.onAllTerminated();
    return Behaviors.same();
  }
}
