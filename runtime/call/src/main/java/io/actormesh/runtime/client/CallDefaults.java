package io.actormesh.runtime.client;

import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.Priority;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The defaults that a client applies to each of its calls.
 *
 * @param deadline the maximum duration of a call, or null to use the policy's deadline
 * @param priority the priority, or null to use that of the call context or the policy
 * @param context the parent call, or null to use the inbound call that is being handled, if any
 * @param baggage the baggage to propagate in addition to that of the call context
 * @param session the session that binds calls to one instance, or null
 * @param detached whether calls may outlive the parent call
 * @param owner the name of the calling service for calls without a parent, or null to use the
 *     node's name
 * @param entityKey the key of the target entity, or null if the client has none
 * @param idempotencyKey the idempotency key of the calls, or null
 * @param step the identity of the calls within a delivery
 */
record CallDefaults(
    @Nullable Duration deadline,
    @Nullable Priority priority,
    @Nullable CallContext context,
    Baggage baggage,
    @Nullable Session session,
    boolean detached,
    @Nullable String owner,
    @Nullable String entityKey,
    @Nullable String idempotencyKey,
    DeliveryStep step) {

  static final CallDefaults DEFAULT =
      new CallDefaults(
          null, null, null, Baggage.EMPTY, null, false, null, null, null, DeliveryStep.UNNAMED);

  CallDefaults withDeadline(Duration newDeadline) {
    return new CallDefaults(
        requirePositive(newDeadline),
        priority,
        context,
        baggage,
        session,
        detached,
        owner,
        entityKey,
        idempotencyKey,
        step);
  }

  CallDefaults withPriority(Priority newPriority) {
    return new CallDefaults(
        deadline,
        newPriority,
        context,
        baggage,
        session,
        detached,
        owner,
        entityKey,
        idempotencyKey,
        step);
  }

  CallDefaults onBehalfOf(CallContext parent) {
    return new CallDefaults(
        deadline,
        priority,
        parent,
        baggage,
        session,
        detached,
        owner,
        entityKey,
        idempotencyKey,
        step);
  }

  CallDefaults detachedFor(Duration newDeadline) {
    return new CallDefaults(
        requirePositive(newDeadline),
        priority,
        context,
        baggage,
        session,
        true,
        owner,
        entityKey,
        idempotencyKey,
        step);
  }

  CallDefaults withHeader(String name, String value) {
    return new CallDefaults(
        deadline,
        priority,
        context,
        baggage.with(name, value),
        session,
        detached,
        owner,
        entityKey,
        idempotencyKey,
        step);
  }

  CallDefaults withSession(Session newSession) {
    return new CallDefaults(
        deadline,
        priority,
        context,
        baggage,
        newSession,
        detached,
        owner,
        entityKey,
        idempotencyKey,
        step);
  }

  CallDefaults withOwner(String service) {
    return new CallDefaults(
        deadline,
        priority,
        context,
        baggage,
        session,
        detached,
        service,
        entityKey,
        idempotencyKey,
        step);
  }

  CallDefaults withEntityKey(String key) {
    return new CallDefaults(
        deadline, priority, context, baggage, session, detached, owner, key, idempotencyKey, step);
  }

  CallDefaults withIdempotencyKey(String key) {
    return new CallDefaults(
        deadline, priority, context, baggage, session, detached, owner, entityKey, key, step);
  }

  CallDefaults withStep(DeliveryStep newStep) {
    return new CallDefaults(
        deadline,
        priority,
        context,
        baggage,
        session,
        detached,
        owner,
        entityKey,
        idempotencyKey,
        newStep);
  }

  private static Duration requirePositive(Duration deadline) {
    if (deadline.isNegative() || deadline.isZero()) {
      throw new IllegalArgumentException("deadline: " + deadline + " (expected: > 0)");
    }
    return deadline;
  }
}
