package io.actormesh.runtime.keyed.dedup;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.host.actor.PendingReplies;
import io.actormesh.runtime.host.instance.ReplyGuard;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.state.IdempotencyStore.KeyEntry;
import io.actormesh.runtime.state.IdempotencyStore.Status;
import io.actormesh.runtime.state.IdempotencyStore.Write;
import io.actormesh.throttle.Limiter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.typed.Behavior;
import org.jspecify.annotations.Nullable;

/**
 * The first call with an idempotency key, from its start until its reply is stored. The reply is
 * held back until the call's events have committed and the reply has been stored, so a repeat gets
 * any reply that a caller has seen. This class is thread-safe, and completes calls only outside its
 * lock.
 */
final class FirstCall implements ReplyGuard {

  private static final Refusal WRITE_FAILED =
      Refusal.of(RefusalReason.STATE_FAILED, "the events of the call could not be stored");

  /** The failures that are the outcome of the service's code, unlike a timeout or a stop. */
  private static final Set<RefusalReason> SERVICE_FAILURES =
      Set.of(
          RefusalReason.FAILED,
          RefusalReason.DENIED,
          RefusalReason.BAD_QUERY,
          RefusalReason.VIEW_BEHIND,
          RefusalReason.VIEW_UNAVAILABLE);

  private final Deduplication service;
  private final EntityCalls entity;
  private final KeyedRequest request;

  @GuardedBy("this") private final List<KeyedRequest> repeats = new ArrayList<>(0);

  /** Whether the behavior's current message, or a write that the journal has not taken, is ours. */
  @GuardedBy("this") private boolean handling;

  /** Whether the key is part of a write in flight. */
  @GuardedBy("this") private boolean writing;

  /** Whether a redelivery could succeed with the entry that has committed or is being written. */
  @GuardedBy("this") private boolean impliesSuccess;

  /** The entry with a failure that the behavior has sent before its write, or null. */
  @GuardedBy("this") private @Nullable KeyEntry earlyFailure;

  /** The entry that has committed with events, or null if there is none. */
  @GuardedBy("this") private @Nullable KeyEntry committed;

  /** The reply that the behavior will send after its write, or null. */
  @GuardedBy("this") private @Nullable HeldReply announced;

  @GuardedBy("this") private @Nullable HeldReply reply;

  @GuardedBy("this") private boolean storing;

  /** Whether the call belongs to a group of commands whose write has not begun. */
  @GuardedBy("this") private boolean staged;

  /** Whether the call is known to cause no event, although it waits for the write of its group. */
  @GuardedBy("this") private boolean withoutEvents;

  /** Whether the behavior has handled the call without a write or a reply. */
  @GuardedBy("this") private boolean deferred;

  /** Whether the call's own message or write has failed, so that a repeat may run. */
  @GuardedBy("this") private boolean failed;

  /** Whether repeats no longer wait for this call, and must look up the key instead. */
  @GuardedBy("this") private boolean forgotten;

  FirstCall(Deduplication service, EntityCalls entity, KeyedRequest request) {
    this.service = service;
    this.entity = entity;
    this.request = request;
  }

  /** Returns the entries that the call may store. */
  List<KeyEntry> entries() {
    return request.entries();
  }

  /**
   * Returns whether the reply commits with the events, because its loss would park a key, or
   * because it is constant.
   */
  boolean commitsReply() {
    return request.call().delivery() != null || request.operation().hasConstantReply();
  }

  /** Adds the reply to the pending write, if the behavior can compute it in advance. */
  void announceReply(Behavior<?> writing) {
    Object message =
        commitsReply() ? PendingReplies.compute(writing, request.call().replyRef()) : null;
    announce(message == null ? null : new HeldReply(service, request, message, false));
  }

  /**
   * Adds the reply of a staged command to the pending write, unless it is null, and returns its
   * size in bytes. The behavior will send this instance, and shares no mutable value with it.
   */
  int announceStaged(@Nullable Object message) {
    HeldReply held = message == null ? null : new HeldReply(service, request, message, true);
    announce(held);
    KeyEntry entry = held == null ? null : held.entry();
    return entry == null ? 0 : entry.reply().size();
  }

  private synchronized void announce(@Nullable HeldReply held) {
    announced = held;
  }

  /** Returns a reply in its stored form. The actor may modify it after it has been sent. */
  private HeldReply hold(Object message) {
    synchronized (this) {
      if (announced != null && announced.isFinalFormOf(message)) {
        return announced;
      }
    }
    return new HeldReply(service, request, message, false);
  }

  boolean belongsTo(EntityCalls calls) {
    return entity.equals(calls);
  }

  /** Attributes the next write to this call. Returns false if the call needs no further write. */
  synchronized boolean beginHandling() {
    handling =
        reply == null && (committed == null || committed.status() == Status.POSSIBLY_APPLIED);
    announced = null;
    return handling;
  }

  synchronized void markStaged() {
    staged = true;
  }

  void excludeFromWrites() {
    synchronized (this) {
      staged = false;
      handling = false;
      withoutEvents = true;
    }
    storeIfReady();
  }

  synchronized boolean isHandling() {
    return handling;
  }

  /** Records that the message caused no write. The reply of a failed behavior is discarded. */
  void endHandling(boolean behaviorFailed) {
    synchronized (this) {
      if (handling && behaviorFailed) {
        failed = true;
        reply = null;
      }
      deferred |= handling && reply == null;
      staged = false;
      handling = false;
    }
    storeIfReady();
  }

  /** Returns the entries to commit with the actor's next write. */
  synchronized List<Write> takeWrites() {
    Status status = handling ? Status.APPLIED : Status.POSSIBLY_APPLIED;
    if (withoutEvents || (!handling && !isUnwritten())) {
      return List.of();
    }
    handling = false;
    staged = false;
    writing = true;

    HeldReply held = reply == null ? announced : reply;
    KeyEntry replied = earlyFailure != null || held == null ? earlyFailure : held.entry();
    KeyEntry entry =
        status == Status.APPLIED && replied != null
            ? replied
            : request.entry().with(status, request.entry().reply());
    impliesSuccess = entry.status() == Status.APPLIED || entry.status() == Status.REPLIED;
    Write own = new Write(entry, request.retention(), success -> onWritten(entry, success));
    KeyEntry pointer = request.pointer();
    return pointer == null
        ? List.of(own)
        : List.of(own, new Write(pointer, request.retention(), success -> {}));
  }

  /** Returns whether the key is neither in the database nor on its way there. */
  synchronized boolean isUnwritten() {
    return committed == null && !writing && !storing;
  }

  private void onWritten(KeyEntry entry, boolean success) {
    boolean discarded;
    synchronized (this) {
      writing = false;
      discarded = !success && reply != null;
      if (success) {
        committed = entry;
      } else {
        impliesSuccess = false;
        failed |= entry.status() != Status.POSSIBLY_APPLIED;
        reply = null;
      }
    }
    if (discarded) {
      request.call().fail(WRITE_FAILED, Limiter.Outcome.IGNORED);
    }
    storeIfReady();
  }

  @Override
  public boolean onReply(Object message) {
    HeldReply held = hold(message);
    synchronized (this) {
      if (reply != null) {
        return reply.addDuplicate(message);
      }
      if (failed && !handling && isUnwritten()) {
        return false;
      }
      reply = held;
    }
    storeIfReady();
    return true;
  }

  private void storeIfReady() {
    HeldReply held;
    KeyEntry written;
    synchronized (this) {
      if (reply == null || handling || writing || storing) {
        return;
      }
      storing = true;
      held = reply;
      written = committed;
    }
    held.storeAndSend(written, this::onStored);
  }

  /** Answers the repeats. {@code outcome} is null if the call has left no trace. */
  private void onStored(@Nullable KeyEntry outcome) {
    entity.remove(this);
    for (KeyedRequest repeat : release()) {
      if (outcome == null) {
        repeat.failInUse("the first call with this idempotency key ended without a usable reply");
      } else {
        repeat.answerFrom(outcome);
      }
    }
  }

  @Override
  public boolean onFailure(Refusal refusal) {
    if (commitsReply() && SERVICE_FAILURES.contains(refusal.reason()) && holdFailure(refusal)) {
      storeIfReady();
      return true;
    }
    synchronized (this) {
      if (storing) {
        return !requireNonNull(reply).permitsFailure();
      }
      // The entity takes calls while a group is open, so a repeat must still find this call.
      if (staged && reply == null && !SERVICE_FAILURES.contains(refusal.reason())) {
        return false;
      }
      if (mayResume() && refusal.reason() != RefusalReason.UNHANDLED) {
        return false;
      }
      failed = true;
      reply = null;
    }
    release().forEach(repeat -> repeat.call().fail(refusal, Limiter.Outcome.IGNORED));
    return false;
  }

  /**
   * Records a failure, which a redelivery would otherwise mistake for a lost reply. Returns whether
   * the caller has to wait until it is stored.
   */
  private synchronized boolean holdFailure(Refusal refusal) {
    if (handling) {
      earlyFailure = request.failedEntry(refusal);
    }
    if (!impliesSuccess || storing) {
      return false;
    }
    reply = new HeldReply(service, request, refusal, false);
    return true;
  }

  /**
   * Returns whether the call can still take effect although its caller receives a failure. When
   * another message has failed, a stash or a pending {@code pipeToSelf} can outlive the restart.
   */
  private synchronized boolean mayResume() {
    return deferred && !failed && !handling && reply == null && committed == null;
  }

  /** Takes over a repeat. Returns false if the repeat has to look up the key instead. */
  boolean join(KeyedRequest repeat) {
    if (repeat.rejectIfDifferent(request.entry())) {
      return true;
    }
    synchronized (this) {
      if (forgotten) {
        return false;
      }
      if (!isAbandoned()) {
        repeats.removeIf(each -> each.call().isFinished());
        return repeats.add(repeat);
      }
    }
    repeat.failInUse(
        "the service has not replied to the first call with this idempotency key, and may still"
            + " process it");
    return true;
  }

  /** Returns whether the call has failed or has long exceeded its deadline, and has no reply. */
  synchronized boolean isAbandoned() {
    return reply == null && (failed || request.call().isFinished());
  }

  /**
   * Returns whether an abandoned call no longer needs to block repeats. A call that has only timed
   * out may be in the behavior's stash, where it can still take effect.
   */
  synchronized boolean canForget(long nowNanos) {
    return failed
        || committed != null
        || nowNanos - request.call().startedNanos() > request.retention().toNanos();
  }

  /** Stops blocking repeats, unless the reply is being stored. */
  void forget() {
    synchronized (this) {
      if (storing) {
        return;
      }
    }
    release()
        .forEach(
            repeat ->
                repeat.failInUse("the first call with this idempotency key ended without a reply"));
  }

  /** Removes this call from the calls in progress, and returns the repeats that wait for it. */
  private synchronized List<KeyedRequest> release() {
    forgotten = true;
    request.entries().forEach(entry -> service.inProgress().remove(entry.id(), this));
    List<KeyedRequest> waiting = List.copyOf(repeats);
    repeats.clear();
    return waiting;
  }
}
