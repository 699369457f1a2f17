package io.actormesh.runtime.client;

import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.context.Continuation;
import io.actormesh.runtime.link.CallValues;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The defaults that a client applies to each of its calls.
 *
 * @param deadline the maximum duration of a call, or null to use the policy's deadline
 * @param priority the priority, or null to use that of the call context or the policy
 * @param binding the source of the parent call
 * @param baggage the baggage to propagate in addition to that of the call context
 * @param session the session that binds calls to one instance, or null
 * @param detached whether calls may outlive the parent call
 * @param owner the name of the calling service for calls without a parent, or null to use the
 *     node's name
 * @param values the values that reach the serving node unchanged
 * @param idempotencyKey the idempotency key of the calls, or null
 * @param step the identity of the calls within a delivery
 * @param identity the authenticated user of the calls, or null to use that of the call context
 */
record CallDefaults(
    @Nullable Duration deadline,
    @Nullable Priority priority,
    RequestBinding binding,
    Baggage baggage,
    @Nullable Session session,
    boolean detached,
    @Nullable String owner,
    CallValues values,
    @Nullable String idempotencyKey,
    DeliveryStep step,
    @Nullable String identity) {

  static final CallDefaults DEFAULT =
      new CallDefaults(
          null,
          null,
          RequestBinding.INTERNAL,
          Baggage.EMPTY,
          null,
          false,
          null,
          CallValues.NONE,
          null,
          DeliveryStep.UNNAMED,
          null);

  static CallDefaults of(@Nullable String owner, RequestBinding binding) {
    return DEFAULT.with(
        copy -> {
          copy.owner = owner;
          copy.binding = binding;
        });
  }

  CallDefaults withDeadline(Duration newDeadline) {
    return with(copy -> copy.deadline = requirePositive(newDeadline));
  }

  CallDefaults withPriority(Priority newPriority) {
    return with(copy -> copy.priority = newPriority);
  }

  CallDefaults withBinding(RequestBinding newBinding) {
    return with(copy -> copy.binding = newBinding);
  }

  CallDefaults detachedFor(Duration newDeadline) {
    return with(copy -> copy.detached = true).withDeadline(newDeadline);
  }

  /** Returns defaults that keep only the parent call, the owner, the identity and the key. */
  CallDefaults forBookkeeping() {
    return DEFAULT.with(
        copy -> {
          copy.priority = Priority.CRITICAL;
          copy.binding = binding;
          copy.detached = true;
          copy.owner = owner;
          copy.values = values.withBookkeeping(true);
          copy.identity = identity;
        });
  }

  CallDefaults withHeader(String name, String value) {
    return with(copy -> copy.baggage = baggage.with(name, value));
  }

  CallDefaults withSession(Session newSession) {
    return with(copy -> copy.session = newSession);
  }

  CallDefaults withOwner(String service) {
    return with(copy -> copy.owner = service);
  }

  CallDefaults withValues(CallValues newValues) {
    return with(copy -> copy.values = newValues);
  }

  CallDefaults withIdempotencyKey(String key) {
    return with(copy -> copy.idempotencyKey = key);
  }

  CallDefaults withStep(DeliveryStep newStep) {
    return with(copy -> copy.step = newStep);
  }

  CallDefaults withIdentity(@Nullable String user) {
    return with(copy -> copy.identity = user);
  }

  /** Returns the continuation of a call that the current thread makes. */
  Continuation continuation() {
    return binding.continuation();
  }

  private static Duration requirePositive(Duration deadline) {
    if (deadline.isNegative() || deadline.isZero()) {
      throw new IllegalArgumentException("deadline: " + deadline + " (expected: > 0)");
    }
    return deadline;
  }

  private CallDefaults with(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return copy.build();
  }

  /** A mutable copy, so that a new component leaves the other methods unchanged. */
  private final class Copy {
    @Nullable Duration deadline = deadline();
    @Nullable Priority priority = priority();
    RequestBinding binding = binding();
    Baggage baggage = baggage();
    @Nullable Session session = session();
    boolean detached = detached();
    @Nullable String owner = owner();
    CallValues values = values();
    @Nullable String idempotencyKey = idempotencyKey();
    DeliveryStep step = step();
    @Nullable String identity = identity();

    CallDefaults build() {
      return new CallDefaults(
          deadline,
          priority,
          binding,
          baggage,
          session,
          detached,
          owner,
          values,
          idempotencyKey,
          step,
          identity);
    }
  }
}
