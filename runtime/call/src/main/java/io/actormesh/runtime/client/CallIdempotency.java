package io.actormesh.runtime.client;

import io.actormesh.router.Endpoint;
import io.actormesh.router.keyed.DeduplicatedOperations;
import io.actormesh.runtime.call.IdempotencyKeys;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.Started;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The idempotency key of a call, and the rules for the endpoints that may receive it. Attempts run
 * sequentially, because calls to keyed services are not hedged.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class CallIdempotency {

  private final Call<?> call;

  /** The key, or null if the call's delivery assigns it. */
  private final @Nullable String key;

  /** Whether the endpoint of the latest attempt deduplicates the operation. */
  private volatile boolean honored;

  CallIdempotency(Call<?> call, @Nullable String key) {
    this.call = call;
    this.key = key;
  }

  CallIdempotency copyFor(Call<?> other) {
    return new CallIdempotency(other, key);
  }

  @Nullable String key() {
    return key == null && call.delivery != null ? call.delivery.scoped().key() : key;
  }

  /** Returns whether the call can be retried even if its latest attempt has started. */
  public boolean protectsRetry() {
    return honored;
  }

  /**
   * Fails the call if its operation accepts no key or requires one. Returns whether it was failed.
   */
  public boolean rejectIfInvalid() {
    if (call.target.operation().requiresIdempotencyKey()
        && key != null
        && IdempotencyKeys.isForCall(key)) {
      call.fail(
          FailureCode.BAD_REQUEST,
          Started.NO,
          "The operation requires an idempotency key. Send a unique value in the"
              + " Idempotency-Key header, or use withIdempotencyKey.",
          null);
      return true;
    }
    if (call.target.operation().deduplicated()) {
      return false;
    }
    call.fail(
        FailureCode.BAD_REQUEST,
        Started.NO,
        "The call has an idempotency key, but the operation is not deduplicated (expected: an"
            + " operation that the contract declares with deduplicated(retention) or, in a stateless service, forwardIdempotencyKey(); or a call"
            + " without a key).",
        null);
    return true;
  }

  /**
   * Returns whether the next attempt may be sent to the endpoint, and fails the call otherwise. An
   * endpoint that ignores keys may receive only a call whose caller does not rely on a key, and
   * that has not started anywhere.
   */
  public boolean admit(Endpoint endpoint) {
    Map<String, String> labels = endpoint.info().labels();
    honored = DeduplicatedOperations.contains(labels, call.operation());
    if (honored) {
      return true;
    }
    String current = key;
    if (current == null || !IdempotencyKeys.isForCall(current)) {
      call.fail(
          FailureCode.INCOMPATIBLE,
          Started.NO,
          "The call has an idempotency key, but endpoint "
              + endpoint.label()
              + " does not deduplicate the operation. Update all nodes that host the service to"
              + " the contract that declares the operation deduplicated.",
          null);
      return false;
    }
    AttemptFailure last = call.history.lastFailure();
    if (last == null
        || call.policy.idempotent()
        || call.history.started(Started.NO) == Started.NO) {
      return true;
    }
    String reason = "endpoint " + endpoint.label() + " does not deduplicate the operation";
    call.fail(last.withNoRetryReason(reason).toFailure(call));
    return false;
  }
}
