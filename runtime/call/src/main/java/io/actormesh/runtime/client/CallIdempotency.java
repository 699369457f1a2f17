package io.actormesh.runtime.client;

import io.actormesh.router.Endpoint;
import io.actormesh.router.keyed.DeduplicatedOperations;
import io.actormesh.runtime.call.IdempotencyKeys;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.Started;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The idempotency key of a call, and the rules for the endpoints that may receive it. Unless the
 * contract declares the operation deduplicated, only the label of an endpoint shows whether the key
 * has an effect. The attempts on such endpoints run sequentially, because calls to keyed services
 * are not hedged.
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

  /** Whether the endpoint of any attempt has deduplicated the operation. */
  private volatile boolean everHonored;

  CallIdempotency(Call<?> call, @Nullable String key) {
    this.call = call;
    this.key = key;
  }

  CallIdempotency copyFor(Call<?> other) {
    return new CallIdempotency(other, key);
  }

  /** Returns the key for the next attempt. A delivery's key is sent only to a host that uses it. */
  @Nullable String key() {
    return key == null && honored && call.delivery != null ? call.delivery.scoped().key() : key;
  }

  /** Returns whether the call can be retried even if its latest attempt has started. */
  public boolean protectsRetry() {
    return honored;
  }

  /** Returns whether the call may go to another cluster, which would not know its key. */
  boolean mayLeaveCluster() {
    return !isRequired() && !isHonoredBySomeEndpoint(call);
  }

  /**
   * Fails the call if its operation requires a key that it lacks. Returns whether it was failed.
   */
  public boolean rejectIfInvalid() {
    boolean missing =
        call.target.operation().requiresIdempotencyKey()
            && key != null
            && IdempotencyKeys.isForCall(key);
    if (missing) {
      call.fail(
          FailureCode.BAD_REQUEST,
          Started.NO,
          "The operation requires an idempotency key. Send a unique value in the"
              + " Idempotency-Key header, or use withIdempotencyKey.",
          null);
    }
    return missing;
  }

  /**
   * Returns whether the next attempt may be sent to the endpoint, and fails the call otherwise. An
   * endpoint that ignores keys may receive only a call whose caller does not rely on a key, and
   * whose retry does not depend on one.
   */
  public boolean admit(Endpoint endpoint) {
    honored = DeduplicatedOperations.contains(endpoint.info().labels(), call.operation());
    if (honored) {
      everHonored = true;
      return admitToDeduplicatingHost();
    }
    if (isRequired()) {
      failUnhonored(endpoint);
      return false;
    }
    AttemptFailure last = call.history.lastFailure();
    if (last == null
        || !(everHonored || call.target.operation().deduplicated())
        || call.policy.idempotent()
        || call.history.started(Started.NO) == Started.NO) {
      return true;
    }
    String reason = "endpoint " + endpoint.label() + " does not deduplicate the operation";
    call.fail(last.withNoRetryReason(reason).toFailure(call));
    return false;
  }

  private boolean admitToDeduplicatingHost() {
    if (call.delivery != null) {
      call.delivery.scoped().onDeduplicated();
    } else if (key == null) {
      call.fail(
          FailureCode.NOT_SERIALIZABLE,
          Started.NO,
          "A redelivery could not recognize the message, because it has a cycle or a subtype that"
              + " the contract does not know. Send a message that can be serialized.",
          null);
      return false;
    }
    return true;
  }

  /**
   * Returns whether the caller relies on the key. The repeat of an idempotent operation is
   * harmless, and a delivery to any other service is at least once.
   */
  private boolean isRequired() {
    boolean declared = call.target.operation().deduplicated();
    return key == null
        ? declared
        : !IdempotencyKeys.isSupplied(key) && (declared || !call.policy.idempotent());
  }

  private void failUnhonored(Endpoint endpoint) {
    if (call.target.operation().deduplicated() || isHonoredBySomeEndpoint(call)) {
      call.fail(
          FailureCode.INCOMPATIBLE,
          Started.NO,
          "The call has an idempotency key, but endpoint "
              + endpoint.label()
              + " does not deduplicate the operation. Update all nodes that host the service.",
          null);
    } else {
      call.fail(
          FailureCode.BAD_REQUEST,
          Started.NO,
          "The call has an idempotency key, but the operation is not deduplicated (expected: a"
              + " DurableEntity in a database that supports keys, or an operation that is declared"
              + " with deduplicated(retention), forwardIdempotencyKey() or idempotent()). Omit the"
              + " key, or change the service.",
          null);
    }
  }

  /** Returns whether any endpoint of this mesh deduplicates the operation of a call. */
  static boolean isHonoredBySomeEndpoint(Call<?> call) {
    return DeduplicatedOperations.isInAny(call.target.route().endpoints(), call.operation());
  }
}
