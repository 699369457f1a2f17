package io.actormesh.runtime.keyed.dedup;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.host.actor.ActorPhase;
import io.actormesh.runtime.host.instance.ReplyRef;
import io.actormesh.runtime.state.IdempotencyStore;
import io.actormesh.runtime.state.IdempotencyStore.KeyEntry;
import io.actormesh.runtime.state.IdempotencyStore.KeyId;
import io.actormesh.runtime.state.IdempotencyStore.Status;
import io.actormesh.runtime.state.IdempotencyStore.Write;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.jspecify.annotations.Nullable;

/**
 * The unanswered first calls of one actor, whose keys the journal commits with the actor's events.
 *
 * <p>Pekko does not tell the journal which command caused a write, but an entity has at most one
 * write in flight and receives no call in the meantime. A write therefore belongs to the call that
 * the behavior has just handled, or whose reply reference was in the message that it has just
 * handled. The behavior may have stashed or remembered any other unanswered call, so the write
 * marks each of those as possibly applied.
 *
 * <p>A behavior that commits commands together reports the outcome of each. Its write belongs to
 * all calls that have staged events.
 *
 * <p>The public methods run on the entity's thread. This lock is taken before that of a call.
 */
public final class EntityCalls {

  /**
   * The number of abandoned calls at which the entity accepts no new keys. Such a call may be in
   * the behavior's stash, so forgetting it would let its repeat take effect a second time.
   */
  static final int MAX_ABANDONED = 1024;

  /** The time for which the journal can still receive the last write of a stopped actor. */
  private static final Duration LAST_WRITE_TIMEOUT = Duration.ofMinutes(10);

  private final ActorRef actor;
  private final boolean groups;
  private final IdempotencyStore store;
  private final Timers timers;
  private final KnownKeys knownKeys;

  /** The calls, oldest first. The actor is attached to the store while there are any. */
  @GuardedBy("this") private final Set<FirstCall> open = new LinkedHashSet<>(2);

  /** The calls to which the current message, or the write that it caused, belongs. */
  private final List<FirstCall> handled = new ArrayList<>(1);

  /** The call that a grouping behavior is deciding, or null if that call has no key. */
  private @Nullable FirstCall deciding;

  /** Whether a write may still be in the journal's mailbox. */
  private boolean writing;

  /** The number of abandoned calls that the last {@link #prune} had to keep. */
  private int abandoned;

  /**
   * The signal for which the journal waits, because it receives a write before the reply is known.
   */
  private volatile CompletableFuture<Boolean> handlerReturned =
      CompletableFuture.completedFuture(true);

  EntityCalls(ActorRef actor, boolean groups, IdempotencyStore store, Timers timers) {
    this.groups = groups;
    this.knownKeys = new KnownKeys(groups);
    this.actor = actor;
    this.store = store;
    this.timers = timers;
  }

  /** Attributes the next message of an idle behavior to a call. */
  synchronized void handle(FirstCall call) {
    if (!call.beginHandling()) {
      return;
    }
    handled.add(call);
    if (groups) {
      deciding = call;
      call.markStaged();
    }
    if ((groups || call.commitsReply()) && handlerReturned.isDone()) {
      handlerReturned = new CompletableFuture<>();
    }
    if (open.isEmpty()) {
      store.attach(actor, () -> handlerReturned.thenApply(done -> takeWrites()));
    }
    open.add(call);
  }

  /** Attributes the next message of an idle behavior to the calls whose references it contains. */
  public void continueWith(Set<ReplyRef> references) {
    for (ReplyRef reference : references) {
      if (reference.guard() instanceof FirstCall call && call.belongsTo(this)) {
        handle(call);
      }
    }
  }

  /**
   * Keeps the current call in the next write if it has events, and adds its reply to that write.
   *
   * @return the size of the added reply in bytes
   */
  public int onStaged(boolean hasEvents, @Nullable Object reply) {
    FirstCall call = deciding;
    deciding = null;
    if (call == null) {
      return 0;
    }
    if (hasEvents) {
      return call.announceStaged(reply);
    }
    handled.remove(call);
    call.excludeFromWrites();
    return 0;
  }

  /** Ends the attribution after a message, unless the message has caused a write. */
  public void afterBehavior(@Nullable Behavior<?> started, ActorPhase phase, boolean failed) {
    deciding = null;
    if (!handlerReturned.isDone()) {
      if (!groups && started != null && phase == ActorPhase.WRITING && !failed) {
        handled.forEach(call -> call.announceReply(started));
      }
      handlerReturned.complete(true);
    }
    // After a restart, the recovery passes through the journal's mailbox behind the last write.
    writing = phase == ActorPhase.WRITING || (writing && phase != ActorPhase.IDLE);
    if (phase != ActorPhase.WRITING || failed) {
      handled.forEach(call -> call.endHandling(failed));
      handled.clear();
    } else {
      handled.removeIf(call -> !call.isHandling());
    }
  }

  /** Forgets the calls that no later write can affect. The behavior must be idle. */
  public void prune(long nowNanos) {
    abandoned = 0;
    for (FirstCall call : snapshot()) {
      if (!call.isAbandoned()) {
        continue;
      }
      if (call.canForget(nowNanos)) {
        call.forget();
        remove(call);
      } else {
        abandoned++;
      }
    }
  }

  /** Returns the IDs of the entries that the actor may still store. */
  List<KeyId> pendingIds() {
    return snapshot().stream().flatMap(call -> call.entries().stream()).map(KeyEntry::id).toList();
  }

  KnownKeys knownKeys() {
    return knownKeys;
  }

  boolean isFull() {
    return abandoned >= MAX_ABANDONED;
  }

  /** Forgets all calls, except that a write in the journal's mailbox still gets their keys. */
  public void onStopped() {
    handlerReturned.complete(true);
    List<FirstCall> calls = snapshot();
    calls.forEach(FirstCall::forget);
    if (writing && calls.stream().anyMatch(FirstCall::isUnwritten)) {
      timers.schedule(LAST_WRITE_TIMEOUT, () -> calls.forEach(this::remove));
    } else {
      calls.forEach(this::remove);
    }
  }

  synchronized void remove(FirstCall call) {
    if (open.remove(call) && open.isEmpty()) {
      store.detach(actor);
    }
  }

  private synchronized List<FirstCall> snapshot() {
    return open.isEmpty() ? List.of() : new ArrayList<>(open);
  }

  private synchronized List<Write> takeWrites() {
    Map<KeyId, Write> writes = new LinkedHashMap<>();
    for (FirstCall call : open) {
      // A failed call that has resumed can share its key with its repeat. The row of either one
      // prevents further repeats.
      call.takeWrites()
          .forEach(write -> writes.merge(write.entry().id(), write, EntityCalls::prefer));
    }
    return List.copyOf(writes.values());
  }

  /** Keeps the write of the call that is known to be applied, and cancels the other one. */
  private static Write prefer(Write first, Write second) {
    boolean keepsFirst = first.entry().status() != Status.POSSIBLY_APPLIED;
    Write kept = keepsFirst ? first : second;
    Write dropped = keepsFirst ? second : first;
    return new Write(
        kept.entry(),
        kept.retention(),
        kept.onOutcome().andThen(any -> dropped.onOutcome().accept(false)));
  }
}
