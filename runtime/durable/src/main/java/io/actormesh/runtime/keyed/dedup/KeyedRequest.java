package io.actormesh.runtime.keyed.dedup;

import io.actormesh.runtime.call.IdempotencyKeys;
import io.actormesh.runtime.host.instance.HostedCall;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.state.IdempotencyStore.KeyEntry;
import io.actormesh.runtime.state.IdempotencyStore.KeyId;
import io.actormesh.runtime.state.IdempotencyStore.Status;
import io.actormesh.runtime.telemetry.IdempotencyStats.Result;
import io.actormesh.throttle.Limiter;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A call with an idempotency key.
 *
 * @param entry the entry that represents the call if it is the first one with its key
 * @param pointer the entry that is stored only together with {@code entry}, or null; see {@link
 *     StepLookup}
 */
record KeyedRequest(
    HostedCall<?> call,
    DeduplicatedOperation operation,
    String key,
    KeyEntry entry,
    @Nullable KeyEntry pointer,
    Duration retention) {

  private static final int MAX_FAILURE_BYTES = 1024;

  /** Returns the ID of another key of the same operation and entity. */
  KeyId idOf(String scope, String otherKey) {
    return operation.id(entry.id().persistenceId(), scope, otherKey);
  }

  /** Returns the ID to use if another identity has the same key; see {@link KeyOwners}. */
  KeyId privateId() {
    return IdempotencyKeys.isSupplied(key) || !KeyOwners.scope(call.context()).isEmpty()
        ? entry.id()
        : idOf(KeyOwners.privateScope(call), key);
  }

  boolean sharesIdentityWith(KeyEntry stored) {
    return KeyOwners.mayBeSame(stored, entry);
  }

  /** Returns a copy whose entry has the given ID. */
  KeyedRequest at(KeyId id) {
    return new KeyedRequest(
        call,
        operation,
        key,
        new KeyEntry(id, entry.owner(), entry.fingerprint(), entry.status(), entry.reply()),
        pointer,
        retention);
  }

  KeyedRequest withPointer(KeyEntry newPointer) {
    return new KeyedRequest(call, operation, key, entry, newPointer, retention);
  }

  /** Returns the entries that the call may store. */
  List<KeyEntry> entries() {
    return pointer == null ? List.of(entry) : List.of(entry, pointer);
  }

  /** Fails the call if the first call had a different message. Returns whether it was failed. */
  boolean rejectIfDifferent(KeyEntry first) {
    ByteString hash = first.fingerprint().take(KeyEntry.HASH_BYTES);
    RecordedCall recorded = RecordedCall.in(first);
    if (IdempotencyKeys.isSupplied(key)
        || hash.isEmpty()
        || hash.equals(entry.fingerprint().take(KeyEntry.HASH_BYTES))
        || (recorded != null && recorded.belongsTo(call.delivery()))) {
      return false;
    }
    fail(
        Result.KEY_REUSED,
        RefusalReason.IDEMPOTENCY_KEY_REUSED,
        "the message differs from that of the first call with this idempotency key; the call did"
            + " not run");
    return true;
  }

  /** Returns the entry of this call if it fails although its events commit. */
  KeyEntry failedEntry(Refusal refusal) {
    return entry.with(
        Status.FAILED, ByteString.fromString(refusal.detail()).take(MAX_FAILURE_BYTES));
  }

  /** Completes the call with the outcome of the first call. */
  void answerFrom(KeyEntry first) {
    if (rejectIfDifferent(first)) {
      return;
    }
    Object reply = operation.reply(first);
    if (reply != null) {
      operation.counters().record(Result.REPLAYED);
      call.replay(reply);
    } else if (first.status() == Status.FAILED) {
      fail(
          Result.REPLAYED,
          RefusalReason.FAILED,
          "an earlier delivery of this call persisted its events and then failed; it was not run again. The failure was: "
              + (first.reply().isEmpty() ? "(erased)" : first.reply().utf8String()));
    } else if (first.isErased()) {
      fail(
          Result.REPLY_LOST,
          RefusalReason.REPLY_LOST,
          "the first call with this idempotency key succeeded, but its entity has been erased"
              + " together with the reply; it was not run again");
    } else if (first.status() == Status.POSSIBLY_APPLIED) {
      failInUse(
          "the entity persisted events while the first call with this idempotency key was"
              + " unanswered, so that call may have taken effect; it was not run again. If the"
              + " entity's events show that it has not, run 'meshctl entities release-keys'");
    } else {
      fail(
          Result.REPLY_LOST,
          RefusalReason.REPLY_LOST,
          first.status() == Status.APPLIED
              ? "the first call with this idempotency key persisted its events, but no reply was"
                  + " stored; it was not run again"
              : "the stored reply of the first call with this idempotency key is incompatible with"
                  + " the operation's current reply type; the call was not run again");
    }
  }

  void failInUse(String detail) {
    fail(Result.KEY_IN_USE, RefusalReason.IDEMPOTENCY_KEY_IN_USE, detail);
  }

  void fail(Result result, RefusalReason reason, String detail) {
    operation.counters().record(result);
    call.fail(Refusal.of(reason, detail), Limiter.Outcome.IGNORED);
  }
}
