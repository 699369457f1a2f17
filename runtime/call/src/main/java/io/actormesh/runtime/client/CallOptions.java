package io.actormesh.runtime.client;

import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.IdempotencyKeys;
import io.actormesh.runtime.call.Identity;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.link.CallValues;
import java.time.Duration;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The options of a single call. An option that is null takes its default from the client, the call
 * context or the policy.
 *
 * <p>This record will not gain further components, because each would change its canonical
 * constructor. New options are methods of {@link ServiceClient}, like {@link ServiceClient#forKey}.
 *
 * @param deadline the maximum duration of the call
 * @param priority the priority class for load shedding
 * @param caller the caller name to use instead of the name of the calling service or node
 * @param trace the trace context of the call
 * @param identity the identity on whose behalf the call is made, in the format of {@link
 *     io.actormesh.runtime.call.CallContext#identity}, or null to inherit it from the call context
 * @param flow a hash that identifies the caller in per-caller limits, or 0 to use the hash of the
 *     identity or, if there is none, of the caller name
 * @param route the ingress route that received the call, such as {@code GET /orders/{id}}, or null
 *     if the call did not come through the ingress
 * @param baggage the baggage to propagate in addition to that of the call context
 * @param session the session that binds calls to one instance, or null
 * @param inline whether the future completes directly on the link's thread instead of on the mesh's
 *     executor. If true, callbacks must not block or run for a long time
 * @param report the report in which to record the call's attempts and timings, or null
 * @param messageBytes an estimate of the message's heap size, which counts against the memory
 *     budget of a service in the same process, or 0 if the size is unknown
 * @param entityKey the key of the target entity, or null to use the key of {@link
 *     ServiceClient#forKey} or of the message
 * @param idempotencyKey the idempotency key of a call to a deduplicated operation, or null to use
 *     the key of {@link ServiceClient#withIdempotencyKey} or a key that the mesh supplies
 * @param requestId the request ID for the logs of handlers, or null to inherit it from the call
 *     context
 * @param parent the parent of a call that enters the mesh through a client without a binding, or
 *     null
 * @hidden
 */
@ApiStatus.Internal
public record CallOptions(
    @Nullable Duration deadline,
    @Nullable Priority priority,
    @Nullable String caller,
    @Nullable TraceContext trace,
    @Nullable String identity,
    int flow,
    @Nullable String route,
    Baggage baggage,
    @Nullable Session session,
    boolean inline,
    @Nullable CallReport report,
    int messageBytes,
    @Nullable String entityKey,
    @Nullable String idempotencyKey,
    @Nullable String requestId,
    @Nullable CallContext parent) {

  public CallOptions {
    if (requestId != null && CallValues.loggable(requestId) == null) {
      throw new IllegalArgumentException(
          "requestId: invalid text (expected: at most 128 visible ASCII characters)");
    }
    if (identity != null) {
      Identity.require(identity);
    }
    if (idempotencyKey != null && !IdempotencyKeys.isForDelivery(idempotencyKey)) {
      IdempotencyKeys.require(idempotencyKey);
    }
  }

  /**
   * The default options, which do not override any value of the client, the call context or the
   * policy.
   */
  public static final CallOptions DEFAULT = of(null, null, null, Baggage.EMPTY);

  /**
   * Returns a copy of these options with the given deadline.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public CallOptions withDeadline(Duration newDeadline) {
    return copy(newDeadline, entityKey, idempotencyKey);
  }

  /** Returns a copy of these options with the given entity key. */
  public CallOptions withEntityKey(String key) {
    return copy(deadline, key, idempotencyKey);
  }

  /**
   * Returns a copy of these options with the given idempotency key.
   *
   * @throws IllegalArgumentException if the key is invalid; see {@link
   *     ServiceClient#withIdempotencyKey}
   */
  public CallOptions withIdempotencyKey(String key) {
    return copy(deadline, entityKey, IdempotencyKeys.require(key));
  }

  /** Returns a copy with the key of a reminder's occurrence, given its hash. */
  public CallOptions withReminderKey(String occurrenceHash) {
    return copy(deadline, entityKey, IdempotencyKeys.forReminder(occurrenceHash));
  }

  /** Returns the options of a call for which the caller sets only the given values. */
  public static CallOptions of(
      @Nullable Duration deadline,
      @Nullable Priority priority,
      @Nullable String caller,
      Baggage baggage) {
    return new CallOptions(
        deadline, priority, caller, null, null, 0, null, baggage, null, false, null, 0, null, null,
        null, null);
  }

  private CallOptions copy(
      @Nullable Duration newDeadline,
      @Nullable String newEntityKey,
      @Nullable String newIdempotencyKey) {
    return new CallOptions(
        newDeadline,
        priority,
        caller,
        trace,
        identity,
        flow,
        route,
        baggage,
        session,
        inline,
        report,
        messageBytes,
        newEntityKey,
        newIdempotencyKey,
        requestId,
        parent);
  }
}
