package io.actormesh.runtime.keyed;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.host.actor.ActorPhase;
import io.actormesh.runtime.host.actor.ReplyRefs;
import io.actormesh.runtime.host.actor.ServiceInterceptor;
import io.actormesh.runtime.host.instance.HostedCall;
import io.actormesh.runtime.host.instance.Instance;
import io.actormesh.runtime.host.instance.ReplyRef;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.throttle.Limiter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * Runs calls in the actor of a key. Each call arrives as a {@link Delivery}. A deferred delivery
 * has not started, so {@link KeyedActors} redelivers it to the key's next actor if the current
 * actor stops.
 */
sealed class KeyInterceptor<C> extends ServiceInterceptor<C> permits DeduplicatingInterceptor {

  private enum Lease {
    CHECK
  }

  private static final Duration LEASE_CHECK_INTERVAL = Duration.ofMillis(100);
  private static final int MAX_LEASE_CHECKS = 10;

  private final String key;
  private boolean awaitsLease;
  private byte leaseChecks;

  /**
   * The deferred deliveries. The field is null instead of empty to save memory, because a node can
   * have a million idle entities.
   */
  private @Nullable ArrayDeque<Delivery<C>> deferred;

  private @Nullable RuntimeException startFailure;

  /** The attribution of writes, or null unless the behavior is persistent and has recovered. */
  private @Nullable WriteAttribution writes;

  /** The link to a behavior that commits commands together, or null for any other. */
  @Nullable GroupCommit group;

  /** The estimate for the operation that has started the actor, or null. */
  private @Nullable NewKeyShare newKeys;

  /** The {@linkplain GroupCommit tentative} call until its outcome is known, or null. */
  private @Nullable Delivery<C> tentative;

  private volatile boolean durable;

  /** The callback that releases the permit of the first recovery, or null once it has run. */
  private @Nullable Runnable onRecoveryEnded;

  KeyInterceptor(Instance<C> instance, String key) {
    super(instance);
    this.key = key;
  }

  /** Sets the callback of {@link #endRecovery}, before the actor starts. */
  void whenRecoveryEnds(@Nullable Runnable callback) {
    onRecoveryEnded = callback;
  }

  /** Lets a behavior skip its recovery for the call that starts the actor, if that call can. */
  void startFor(HostedCall<C> call, NewKeyShare share) {
    newKeys = canRunTwice(call) ? share : null;
  }

  /** Returns whether a call can be tentative. An ordered call reports its delivery only once. */
  boolean canRunTwice(HostedCall<C> call) {
    return !call.ordered();
  }

  /** Runs the callback once. The parent also calls this method, after the actor has terminated. */
  void endRecovery() {
    Runnable callback = onRecoveryEnded;
    if (callback != null) {
      onRecoveryEnded = null;
      callback.run();
    }
  }

  /** Returns whether the behavior is persistent and has recovered. Any thread may call this. */
  boolean isDurable() {
    return durable;
  }

  /** Stops the actor if its factory throws. Pekko would log the exception for every key. */
  @Override
  public Behavior<C> aroundStart(TypedActorContext<Object> context, PreStartTarget<C> target) {
    try {
      return GroupCommit.offer(this::connect, () -> super.aroundStart(context, target));
    } catch (RuntimeException e) {
      startFailure = e;
      instance.exceptions().log("The actor of " + describe() + " failed to start", e);
      return Behaviors.stopped();
    }
  }

  private void connect(GroupCommit link) {
    group = link;
    link.setNewKeys(newKeys);
  }

  /** Returns the exception with which the behavior failed to start, or null. */
  @Nullable RuntimeException startFailure() {
    return startFailure;
  }

  @Override
  protected boolean isCall(Object message) {
    return message instanceof Delivery<?>;
  }

  @Override
  protected Behavior<C> runCall(
      Object message, TypedActorContext<?> context, ReceiveTarget<C> target) {
    Delivery<C> delivery = cast(message);
    HostedCall<C> call = delivery.call();
    if (dropIfEnded(delivery)) {
      return Behaviors.same();
    }
    if (group != null && group.isTentative() && !canRunTwice(call)) {
      group.onCommand(false);
      withdraw(call);
    }
    if (group != null && group.takeOutdated()) {
      deferFirst(delivery);
      return request(GroupCommit.Request.RELOAD, context, target);
    }
    if (!call.holdsLease()) {
      awaitLease(delivery, context);
      return Behaviors.same();
    }
    leaseChecks = 0;
    Refusal tooLate = instance.running().checkTimeLeft(call);
    if (tooLate != null) {
      call.fail(tooLate, Limiter.Outcome.DROPPED);
      return Behaviors.same();
    }
    return start(delivery, context, target);
  }

  /**
   * Waits briefly for the lease, which expires in any pause of the JVM that is longer than a
   * second. Rejecting the call immediately would lose an accepted one-way call.
   */
  private void awaitLease(Delivery<C> delivery, TypedActorContext<?> context) {
    if (leaseChecks >= MAX_LEASE_CHECKS) {
      delivery
          .call()
          .fail(RefusalMessages.leaseNotHeld(instance.service()), Limiter.Outcome.IGNORED);
      return;
    }
    leaseChecks++;
    awaitsLease = true;
    deferFirst(delivery);
    ActorContext<?> actor = context.asJava();
    actor.scheduleOnce(LEASE_CHECK_INTERVAL, actor.getSelf().unsafeUpcast(), Lease.CHECK);
  }

  @Override
  protected boolean isPaused() {
    return awaitsLease;
  }

  /** Passes a call that is still waiting for a reply to the behavior. */
  Behavior<C> start(Delivery<C> delivery, TypedActorContext<?> context, ReceiveTarget<C> target) {
    delivery.markStarted();
    boolean isTentative = group != null && group.isTentative();
    if (group != null) {
      group.beforeCall(deferred != null);
    }
    if (writes != null) {
      writes.begin(context, delivery.call().context());
    }
    if (isTentative) {
      tentative = delivery;
      Behavior<C> next = run(delivery.call(), delivery.message(), context, target);
      return delivery.started() ? next : runDeferred(context, target);
    }
    try {
      return run(delivery.call(), delivery.message(), context, target);
    } finally {
      if (group != null) {
        // An idle entity must not retain its last reply.
        var unused = group.takeStaged();
      }
      delivery.onHandlerReturned();
    }
  }

  /** Defers a tentative call again if it has not created the entity. */
  private void endTentative(Delivery<C> delivery) {
    tentative = null;
    if (requireNonNull(group).isWithdrawn()) {
      withdraw(delivery.call());
      delivery.markUnstarted();
      deferFirst(delivery);
    } else {
      delivery.onHandlerReturned();
    }
  }

  @Override
  protected Behavior<C> receiveOther(
      TypedActorContext<Object> context, Object message, ReceiveTarget<C> target) {
    if (message == Lease.CHECK) {
      awaitsLease = false;
      return resumePaused(context, target);
    }
    if (writes != null && phase() == ActorPhase.IDLE) {
      Set<ReplyRef> calls = ReplyRefs.in(message);
      writes.begin(
          context,
          calls.size() == 1
              ? calls.iterator().next().context()
              : calls.isEmpty() ? pipedContextOf(message) : null);
    }
    return super.receiveOther(context, message, target);
  }

  @Override
  protected void afterBehavior(@Nullable Behavior<C> started, boolean failed) {
    if (phase() != ActorPhase.RECOVERING) {
      endRecovery();
    }
    if (durable ? phase() == ActorPhase.PLAIN : phase() == ActorPhase.IDLE) {
      durable = phase() == ActorPhase.IDLE;
    }
    if (phase() == ActorPhase.WRITING) {
      return;
    }
    if (tentative != null) {
      endTentative(tentative);
    }
    if (writes != null) {
      writes.end();
    }
    if (phase() != ActorPhase.IDLE) {
      writes = null;
    } else if (started != null && writes == null) {
      writes = new WriteAttribution(started);
    } else if (started != null && writes != null) {
      writes.onIdle(started);
    }
  }

  @Override
  protected void onStopped() {
    if (group != null && tentative != null) {
      // After failed writes, calls should fail in the recovery, which shows that they have not run.
      group.onCommand(false);
    }
    if (writes != null) {
      writes.end();
    }
  }

  @Override
  protected void defer(Object message) {
    if (deferred == null) {
      deferred = new ArrayDeque<>(2);
    }
    // Remove expired calls first. They do not count against keyed.calls-per-key, so the queue could
    // otherwise grow without bound.
    while (!deferred.isEmpty() && dropIfEnded(deferred.getFirst())) {
      deferred.removeFirst();
    }
    deferred.addLast(cast(message));
  }

  /** Returns the deferred calls, oldest first. */
  final Stream<Delivery<C>> deferred() {
    return deferred == null ? Stream.empty() : deferred.stream();
  }

  /** Defers a call ahead of all other deferred calls. */
  final void deferFirst(Delivery<C> delivery) {
    if (deferred == null) {
      deferred = new ArrayDeque<>(2);
    }
    deferred.addFirst(delivery);
  }

  @Override
  protected boolean hasDeferred() {
    return deferred != null || (group != null && group.isOpen());
  }

  @Override
  protected Behavior<C> runDeferred(TypedActorContext<?> context, ReceiveTarget<C> target) {
    ArrayDeque<Delivery<C>> waiting = deferred;
    // The calls for which a group has waited may have expired, or may have been repeats.
    if (waiting == null || (group != null && group.isFull())) {
      return request(GroupCommit.Request.COMMIT, context, target);
    }
    Delivery<C> oldest = waiting.removeFirst();
    if (waiting.isEmpty()) {
      deferred = null;
    }
    return runCall(oldest, context, target);
  }

  @SuppressWarnings("unchecked") // The context is this actor's, regardless of its type argument.
  private Behavior<C> request(
      GroupCommit.Request request, TypedActorContext<?> context, ReceiveTarget<C> target) {
    return receiveOther((TypedActorContext<Object>) context, request, target);
  }

  @Override
  protected void rejectDeferred(Refusal refusal) {
    if (deferred == null) {
      return;
    }
    for (Delivery<C> delivery : deferred) {
      if (!delivery.call().promised()) {
        delivery.fail(refusal);
      }
    }
    deferred.removeIf(KeyInterceptor::dropIfEnded);
    if (deferred.isEmpty()) {
      deferred = null;
    }
  }

  @Override
  public String key() {
    return key;
  }

  @Override
  public boolean isExclusive() {
    return true;
  }

  @Override
  protected String describe() {
    return instance.service() + " " + key;
  }

  /** Returns whether a call has already ended, and releases its permit if it is overdue. */
  private static boolean dropIfEnded(Delivery<?> delivery) {
    HostedCall<?> call = delivery.call();
    boolean ended = call.ended();
    if (ended) {
      call.releaseIfOverdue(Limiter.Outcome.DROPPED);
    }
    return ended;
  }

  @SuppressWarnings("unchecked") // Only KeyedActors<C> sends deliveries to this actor.
  private Delivery<C> cast(Object message) {
    return (Delivery<C>) message;
  }
}
