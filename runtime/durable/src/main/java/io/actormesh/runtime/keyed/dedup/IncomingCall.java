package io.actormesh.runtime.keyed.dedup;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.IdempotencyKeys;
import io.actormesh.runtime.host.instance.HostedCall;
import io.actormesh.runtime.keyed.dedup.KeyLookup.Match;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.state.IdempotencyStore.KeyEntry;
import io.actormesh.runtime.telemetry.IdempotencyStats.Result;
import io.actormesh.throttle.Limiter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A call with an idempotency key, until it is known to be either the first call or a repeat. Its
 * methods run on the entity's thread.
 */
public final class IncomingCall {

  private final Deduplication service;
  private final KeyedRequest original;
  private KeyedRequest request;
  private @Nullable KeyLookup entries;

  /** The lookup, which has completed whenever the entity's thread reads it, or null. */
  private @Nullable CompletableFuture<Match> lookup;

  IncomingCall(Deduplication service, KeyedRequest request) {
    this.service = service;
    this.original = request;
    this.request = request;
  }

  @SuppressWarnings("ReferenceEquality") // Calls have no equality other than their identity.
  public boolean isFor(HostedCall<?> call) {
    return request.call() == call;
  }

  /**
   * Takes over the call if it is known to be a repeat, or if its lookup has failed. Returns false
   * if the call has to be looked up or run.
   */
  public boolean answerIfRepeat() {
    if (lookup == null) {
      return IdempotencyKeys.isForCall(request.key()) && joinFirstCall();
    }
    try {
      return answer(requireNonNull(lookup.getNow(null)));
    } catch (CompletionException e) {
      service.warn("look up an idempotency key", requireNonNull(e.getCause()));
      request.fail(
          Result.LOOKUP_FAILED,
          RefusalReason.STATE_UNAVAILABLE,
          "the idempotency key could not be looked up; see the serving node's log for details");
      return true;
    }
  }

  private boolean answer(Match match) {
    request = match.request();
    if (match.conflict() != null) {
      request.fail(Result.KEY_REUSED, RefusalReason.IDEMPOTENCY_KEY_REUSED, match.conflict());
      return true;
    }
    if (match.first() == null) {
      return joinFirstCall();
    }
    renew(match.first());
    if (!requireNonNull(entries).wasInProgress(request.entry().id())) {
      request.answerFrom(match.first());
      return true;
    }
    // If the first call has ended since the lookup, only the database shows its outcome.
    lookup = null;
    return joinFirstCall();
  }

  private boolean joinFirstCall() {
    FirstCall first = service.inProgress().get(request.entry().id());
    return first != null && first.join(request);
  }

  /** Keeps the key of a consumer's call for as long as its event is redelivered. */
  private void renew(KeyEntry first) {
    RecordedCall recorded = RecordedCall.in(first);
    if (IdempotencyKeys.isForDelivery(request.key())
        || (recorded != null && recorded.belongsTo(request.call().delivery()))) {
      var unused =
          service
              .store()
              .renew(request.entry().id(), request.retention())
              .whenComplete(
                  (renewed, failure) -> {
                    if (failure != null) {
                      service.warn("renew an idempotency key", failure);
                    }
                  });
    }
  }

  /**
   * Returns whether the database may contain the key. The first attempt of a call with a random key
   * skips the lookup. If its retry has overtaken it, the primary key rejects its write.
   */
  public boolean needsLookup() {
    boolean isNew =
        IdempotencyKeys.isForCall(request.key()) && request.call().context().attempt() == 1;
    return lookup == null && !(isNew && service.store().isReady());
  }

  /**
   * Starts the lookup, and returns its end. It ends immediately if it needs no query.
   *
   * @param following returns the calls that wait behind this one, whose keys share its query
   */
  public CompletableFuture<?> lookUp(EntityCalls entity, Supplier<List<IncomingCall>> following) {
    entries =
        new KeyLookup(
            service,
            entity,
            original,
            () -> following.get().stream().map(call -> call.original).toList());
    lookup = entries.run().toCompletableFuture();
    return lookup;
  }

  /**
   * Registers the call as the first one with its key. The behavior must receive it next, unless
   * this method has failed the call and returns false.
   */
  public boolean begin(EntityCalls entity) {
    if (entity.isFull()) {
      String detail =
          "the entity has neither replied nor persisted events for "
              + EntityCalls.MAX_ABANDONED
              + " deduplicated calls that have timed out; the call did not run. Make the entity"
              + " reply to every command, or passivate it";
      request.call().fail(Refusal.of(RefusalReason.QUEUE_FULL, detail), Limiter.Outcome.IGNORED);
      return false;
    }
    FirstCall first = new FirstCall(service, entity, request);
    request.operation().counters().record(Result.EXECUTED);
    request.call().setGuard(first);
    for (KeyEntry entry : request.entries()) {
      service.inProgress().put(entry.id(), first);
      entity.knownKeys().add(entry.id());
    }
    entity.handle(first);
    return true;
  }
}
