package io.actormesh.runtime.client;

import io.actormesh.router.Endpoint;
import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.replay.CallContent;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.replay.MessageFingerprint;
import io.actormesh.runtime.replay.ScopedCall;
import io.actormesh.runtime.replay.StepRequest;
import java.util.List;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The membership of a call in the delivery of an event.
 *
 * @param entity the entity key under which the step has been looked up, or null if its ID has no
 *     key
 * @hidden
 */
@ApiStatus.Internal
public record DeliveryCall(DeliveryScope scope, ScopedCall scoped, @Nullable String entity) {

  /** Adds a call to a scope. */
  static DeliveryCall join(
      DeliveryScope scope,
      Call<?> call,
      MessageFingerprint type,
      DeliveryStep step,
      @Nullable String key,
      long nowMillis) {
    boolean deduplicated = call.target.operation().deduplicated();
    CallContent content =
        CallContent.of(
            Objects.requireNonNullElse(step.type(), type),
            step.content() == null ? call.message : step.content(),
            scope.id(),
            nowMillis);
    ScopedCall scoped =
        new ScopedCall(
            call.target.path(),
            deduplicated,
            step.name(),
            key,
            content,
            field ->
                String.valueOf(
                    field.isEmpty() || field.equals(HeldPartitions.NO_FIELD)
                        ? call.entityKey()
                        : call.argument(field)));
    if (step.implicit() && key == null) {
      scoped.markImplicit(call.target.operation().idempotent() && !deduplicated);
    }
    scope.add(scoped);
    return new DeliveryCall(scope, scoped, null);
  }

  /** Adds a step that calls an external service to a scope. */
  static DeliveryCall joinExternal(DeliveryScope scope, Call<?> call, DeliveryStep step) {
    StepRequest request = (StepRequest) Objects.requireNonNull(step.content());
    CallContent content =
        new CallContent(MessageFingerprint.ofText(request.summary()), 0, List.of());
    ScopedCall scoped =
        new ScopedCall(call.target.path(), false, step.name(), null, content, field -> "");
    scoped.setStreamedBody(request.streamedBody());
    scope.add(scoped);
    return new DeliveryCall(scope, scoped, null);
  }

  /** Returns whether the step was looked up before its service had shown its key field. */
  boolean lacksEntity(Call<?> call) {
    return entity != null && entity.isEmpty() && call.resolveEntityKey() != null;
  }

  /** Identifies the call. Returns whether it may be sent, and fails it otherwise. */
  public boolean admit(Call<?> call, Endpoint endpoint) {
    if (scope.isAbandoned()) {
      call.fail(FailureCode.STATE_UNAVAILABLE, Started.NO, DeliveryScope.ABANDONED, null);
      return false;
    }
    if (lacksEntity(call)) {
      call.fail(
          FailureCode.NO_ROUTE,
          Started.NO,
          "The step is looked up again, because its keyed service had no endpoints.",
          null);
      return false;
    }
    String partitions = endpoint.info().labels().getOrDefault(HeldPartitions.LABEL, "");
    String problem =
        scope.identify(scoped, partitions.substring(0, Math.max(0, partitions.indexOf(';'))));
    if (problem != null) {
      call.fail(FailureCode.IDEMPOTENCY_KEY_REUSED, Started.NO, problem, null);
    }
    return problem == null;
  }
}
