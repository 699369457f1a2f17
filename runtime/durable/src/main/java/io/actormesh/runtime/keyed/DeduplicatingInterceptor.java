package io.actormesh.runtime.keyed;

import io.actormesh.runtime.host.actor.ActorPhase;
import io.actormesh.runtime.host.actor.PersistenceSetup;
import io.actormesh.runtime.host.actor.ReplyRefs;
import io.actormesh.runtime.host.instance.HostedCall;
import io.actormesh.runtime.host.instance.Instance;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.keyed.dedup.Deduplication;
import io.actormesh.runtime.keyed.dedup.EntityCalls;
import io.actormesh.runtime.keyed.dedup.IncomingCall;
import io.actormesh.throttle.Limiter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * Runs calls in an entity of a service that has deduplicated operations.
 *
 * <p>A key is looked up when its call is next in line and the behavior has recovered. All earlier
 * writes of the entity have then ended, so the lookup sees their keys. Later calls wait for the
 * lookup, which preserves their order.
 */
final class DeduplicatingInterceptor<C> extends KeyInterceptor<C> {

  /** The message that ends a pause. */
  private enum Lookup {
    COMPLETED
  }

  /** The maximum number of deferred calls whose keys share the lookup of an earlier call. */
  private static final int MAX_READ_AHEAD = 128;

  private final Deduplication deduplication;

  /** The persistence ID, or null unless the behavior writes events to the mesh's journal. */
  private @Nullable String persistenceId;

  /** The first calls of this actor, or null if it has not run one. */
  private @Nullable EntityCalls calls;

  /** The call whose lookup has started. It is the first of the deferred calls, unless it ended. */
  private @Nullable IncomingCall lookedUp;

  private boolean paused;

  DeduplicatingInterceptor(Instance<C> instance, String key, Deduplication deduplication) {
    super(instance, key);
    this.deduplication = deduplication;
  }

  /** A key commits with the events of its call, so its call is decided only once. */
  @Override
  boolean canRunTwice(HostedCall<C> call) {
    return super.canRunTwice(call) && !deduplication.appliesTo(call);
  }

  @Override
  Behavior<C> start(Delivery<C> delivery, TypedActorContext<?> context, ReceiveTarget<C> target) {
    IncomingCall incoming = lookedUp != null && lookedUp.isFor(delivery.call()) ? lookedUp : null;
    lookedUp = null;
    if (calls != null) {
      calls.prune(instance.nowNanos());
    }
    if (!deduplication.appliesTo(delivery.call())) {
      return super.start(delivery, context, target);
    }
    if (incoming == null) {
      incoming = identify(delivery);
    }
    if (incoming == null || incoming.answerIfRepeat()) {
      return skip(delivery);
    }
    ActorRef<Object> self = context.asJava().getSelf().unsafeUpcast();
    if (calls == null) {
      calls = deduplication.newEntity(Adapter.toClassic(self), group != null);
    }
    while (incoming.needsLookup()) {
      CompletableFuture<?> lookup = incoming.lookUp(calls, this::identifyDeferred);
      if (!lookup.isDone()) {
        lookedUp = incoming;
        paused = true;
        if (group != null) {
          group.onLookup();
        }
        deferFirst(delivery);
        var unused = lookup.whenComplete((found, failure) -> self.tell(Lookup.COMPLETED));
        return Behaviors.same();
      }
      if (incoming.answerIfRepeat()) {
        return skip(delivery);
      }
    }
    return incoming.begin(calls) ? super.start(delivery, context, target) : skip(delivery);
  }

  /** Returns the identities of the next deferred calls that are deduplicated. */
  private List<IncomingCall> identifyDeferred() {
    List<IncomingCall> identified = new ArrayList<>();
    for (Delivery<C> next : deferred().limit(MAX_READ_AHEAD).toList()) {
      IncomingCall incoming = deduplication.appliesTo(next.call()) ? identify(next) : null;
      if (incoming != null) {
        identified.add(incoming);
      }
    }
    return identified;
  }

  /** Ends the delivery of a call that the behavior does not receive. */
  private Behavior<C> skip(Delivery<C> delivery) {
    // The call may wait for the reply of the first call, so it must not be redelivered.
    delivery.markStarted();
    delivery.onHandlerReturned();
    return Behaviors.same();
  }

  /** Returns the identity of a call, or fails the call and returns null. */
  private @Nullable IncomingCall identify(Delivery<C> delivery) {
    try {
      if (persistenceId == null) {
        throw new IllegalStateException(Deduplication.notEventSourced(describe()));
      }
      return deduplication.identify(
          delivery.call(), delivery.message(), persistenceId, instance.nowNanos());
    } catch (RuntimeException | StackOverflowError e) {
      delivery.call().fail(RefusalMessages.failed(e), Limiter.Outcome.IGNORED);
      return null;
    }
  }

  @Override
  protected boolean isPaused() {
    return paused || super.isPaused();
  }

  @Override
  protected Behavior<C> receiveOther(
      TypedActorContext<Object> context, Object message, ReceiveTarget<C> target) {
    if (message == Lookup.COMPLETED) {
      paused = false;
      return resumePaused(context, target);
    }
    if (calls != null && phase() == ActorPhase.IDLE) {
      calls.prune(instance.nowNanos());
      calls.continueWith(ReplyRefs.in(message));
    }
    return super.receiveOther(context, message, target);
  }

  @Override
  protected void afterBehavior(@Nullable Behavior<C> started, boolean failed) {
    super.afterBehavior(started, failed);
    if (started != null && phase() != ActorPhase.IDLE && phase() != ActorPhase.WRITING) {
      persistenceId =
          PersistenceSetup.of(started)
              .filter(deduplication::supports)
              .map(PersistenceSetup::persistenceId)
              .orElse(null);
    }
    if (calls == null) {
      return;
    }
    GroupCommit.Staged staged = group == null ? null : group.takeStaged();
    if (group != null && staged != null) {
      group.onReplyStaged(calls.onStaged(staged.hasEvents(), staged.reply()));
    }
    if (group == null || !group.isOpen() || failed) {
      calls.afterBehavior(started, phase(), failed);
    }
  }

  @Override
  protected void onStopped() {
    super.onStopped();
    if (calls != null) {
      calls.onStopped();
    }
  }
}
