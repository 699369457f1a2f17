package io.actormesh.runtime.keyed.dedup;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.IdempotencyKeys;
import io.actormesh.runtime.keyed.dedup.KeyLookup.Match;
import io.actormesh.runtime.replay.DeliveryTag;
import io.actormesh.runtime.replay.DerivedIds;
import io.actormesh.runtime.state.IdempotencyStore;
import io.actormesh.runtime.state.IdempotencyStore.KeyEntry;
import io.actormesh.runtime.state.IdempotencyStore.KeyId;
import io.actormesh.runtime.state.IdempotencyStore.Status;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Matches a call of a delivery with the calls of the earlier attempts.
 *
 * <p>An unnamed call is stored under its position. It is recognized by its content at any position,
 * so a changed order cannot apply it twice. Two kinds of auxiliary entries, whose value is in the
 * owner column, make that possible:
 *
 * <ul>
 *   <li>A pointer leads from a content to its position. It is stored together with the call. The
 *       first position needs none, because it is always looked up.
 *   <li>A claim records that a named step has taken over an unnamed call with the same content.
 * </ul>
 */
record StepLookup(
    KeyLookup entries, IdempotencyStore store, KeyedRequest request, DeliveryTag tag) {

  CompletionStage<Match> run() {
    return run(tag.occurrence())
        .thenCompose(
            IdempotencyKeys.isForDelivery(tag.unnamedId())
                ? this::unlessSentFirst
                : this::unlessSentUnnamed);
  }

  /**
   * Detects that a workflow's action made this call under its step's name in an earlier attempt.
   */
  private CompletionStage<Match> unlessSentFirst(Match match) {
    if (match.first() != null) {
      return CompletableFuture.completedFuture(match);
    }
    KeyId first = request.idOf("", tag.unnamedId());
    return entries
        .load(List.of(first))
        .thenCompose(
            done ->
                isEqualCall(recordAt(first), tag.occurrence())
                    ? conflict(
                        "an earlier attempt of the workflow's step sent this message first, and"
                            + " this attempt has sent another one before it. Send the messages to"
                            + " this operation and entity in the same order in each attempt")
                    : CompletableFuture.completedFuture(match));
  }

  private boolean isEqualCall(@Nullable RecordedCall recorded, int occurrence) {
    return recorded != null
        && recorded.occurrence() == occurrence
        && recorded.content().hash().equals(tag.content().hash());
  }

  /** Detects that the handler's call to the calling service had no name in an earlier attempt. */
  private CompletionStage<Match> unlessSentUnnamed(Match match) {
    if (match.first() != null
        || tag.unnamedId().isEmpty()
        || !IdempotencyKeys.isSupplied(request.key())) {
      return CompletableFuture.completedFuture(match);
    }
    KeyId unnamed = request.idOf("", request.key().replace(tag.deliveryId(), tag.unnamedId()));
    return entries
        .load(List.of(unnamed))
        .thenCompose(
            done -> {
              RecordedCall recorded = recordAt(unnamed);
              return recorded == null || recorded.token() == tag.attempt().token()
                  ? CompletableFuture.completedFuture(match)
                  : conflict(
                      "the handler sent the same message to the calling service without a step name"
                          + " in an earlier attempt. Remove the name until this event is"
                          + " delivered");
            });
  }

  private CompletionStage<Match> run(int occurrence) {
    KeyId own = request.entry().id();
    KeyId pointer = auxiliary("pointer", occurrence);
    return entries
        .load(candidates(pointer))
        .thenCompose(done -> entries.load(List.of(target(pointer))))
        .thenCompose(
            done -> {
              if (tag.named() && entries.get(own) != null) {
                return matchAt(own);
              }
              for (KeyId id : List.of(slot(tag.position()), slot(1), target(pointer))) {
                RecordedCall recorded = recordAt(id);
                if (recorded != null && isEqualCall(recorded, occurrence)) {
                  return tag.named() ? claim(id, recorded) : replay(id, recorded);
                }
              }
              return withoutEqualCall(pointer);
            });
  }

  /** Returns the IDs that the first query needs. */
  List<KeyId> candidates() {
    return candidates(auxiliary("pointer", tag.occurrence()));
  }

  private List<KeyId> candidates(KeyId pointer) {
    return List.of(request.entry().id(), slot(1), slot(tag.position()), pointer);
  }

  private CompletionStage<Match> withoutEqualCall(KeyId pointer) {
    KeyId slot = slot(tag.position());
    boolean occupied = entries.get(slot) != null;
    boolean unrecorded = occupied && recordAt(slot) == null;
    if (tag.named()) {
      return unrecorded && IdempotencyKeys.isSupplied(request.key())
          ? conflict(
              "an earlier delivery has made an unnamed call for this event without recording its"
                  + " message, so this step may be its repeat. If it is, name it "
                  + positionalStep()
                  + "; otherwise, make it after that call")
          : matchAt(request.entry().id());
    }
    if (occupied) {
      return unrecorded ? matchAt(slot) : differentMessage();
    }
    if (tag.position() == 1) {
      return matchAt(slot);
    }
    KeyEntry stale = entries.get(pointer);
    CompletionStage<?> cleared =
        stale == null ? CompletableFuture.completedFuture(true) : store.delete(stale);
    KeyedRequest first = request.at(slot).withPointer(auxiliaryEntry(pointer, tag.position()));
    return cleared.thenApply(done -> new Match(first, null, null));
  }

  private CompletionStage<Match> replay(KeyId id, RecordedCall recorded) {
    if (!tag.content().repeats(recorded.content())) {
      return differentMessage();
    }
    KeyId claim = auxiliary("claim", recorded.occurrence());
    return entries
        .load(List.of(claim))
        .thenCompose(done -> renew(auxiliary("pointer", recorded.occurrence())))
        .thenCompose(
            done ->
                entries.get(claim) == null
                    ? matchAt(id)
                    : conflict(
                        "a step with the same message has taken over the outcome of this unnamed"
                            + " call. Name this call with step(...) too"));
  }

  private CompletionStage<Match> claim(KeyId id, RecordedCall recorded) {
    int occurrence = recorded.occurrence();
    if (recorded.token() == tag.attempt().token() || !tag.content().repeats(recorded.content())) {
      return run(occurrence + 1);
    }
    KeyId claim = auxiliary("claim", occurrence);
    long step = DerivedIds.of(request.key()).getLeastSignificantBits();
    return entries
        .insert(auxiliaryEntry(claim, step))
        .thenCompose(done -> entries.load(List.of(claim)))
        .thenCompose(done -> renew(claim))
        .thenCompose(done -> renew(auxiliary("pointer", occurrence)))
        .thenCompose(
            done ->
                requireNonNull(entries.get(claim)).owner() == step
                    ? matchAt(id)
                    : run(occurrence + 1));
  }

  private CompletionStage<Match> differentMessage() {
    return conflict(
        "an earlier run for this event or request sent a different message as unnamed call "
            + tag.position()
            + " to this operation and entity. If this is another call, name it with step(...). If"
            + " it is the same call with a changed message, name it "
            + positionalStep());
  }

  private String positionalStep() {
    return "step(\"#" + tag.position() + "\")";
  }

  private CompletionStage<Match> conflict(String reason) {
    return CompletableFuture.completedFuture(
        new Match(request, null, "the call did not run, because " + reason));
  }

  private CompletionStage<Match> matchAt(KeyId id) {
    return CompletableFuture.completedFuture(entries.matchAt(id));
  }

  private static KeyEntry auxiliaryEntry(KeyId id, long value) {
    ByteString empty = ByteString.emptyByteString();
    return new KeyEntry(id, value, empty, Status.APPLIED, empty);
  }

  private CompletionStage<?> renew(KeyId id) {
    return entries.get(id) == null
        ? CompletableFuture.completedFuture(true)
        : store.renew(id, request.retention());
  }

  private @Nullable RecordedCall recordAt(KeyId id) {
    KeyEntry entry = entries.get(id);
    return entry == null ? null : RecordedCall.in(entry);
  }

  private KeyId target(KeyId pointer) {
    KeyEntry entry = entries.get(pointer);
    return slot(entry == null ? 1 : (int) entry.owner());
  }

  private KeyId slot(int position) {
    return !tag.named() && position == tag.position()
        ? request.entry().id()
        : request.idOf("", IdempotencyKeys.forDelivery(tag.deliveryId(), position));
  }

  /** Returns the ID of an auxiliary entry. The content hash is salted with the delivery's ID. */
  private KeyId auxiliary(String kind, int occurrence) {
    return request.idOf("\0" + kind, tag.content().hashText() + " " + occurrence);
  }
}
