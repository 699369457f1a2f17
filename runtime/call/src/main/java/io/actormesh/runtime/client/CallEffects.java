package io.actormesh.runtime.client;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.replay.CallEffect;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.replay.EffectLog;
import io.actormesh.runtime.replay.WorkflowStepScope;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reports the calls of a workflow's action to its {@link EffectLog}, and ignores all others. */
final class CallEffects {

  private CallEffects() {}

  /** Records the start of a call within the mesh, or makes it invalid if it comes too late. */
  static void begin(Call<?> call, Object handle, CallDefaults defaults) {
    EffectLog log = logOf(call);
    if (log == null) {
      return;
    }
    log.onContent(
        text ->
            Objects.toString(defaults.idempotencyKey(), "").contains(text)
                || call.message.toString().contains(text));
    String entity = call.invalid == null ? Objects.toString(call.resolveEntityKey(), "") : "";
    if (!log.tryBegin(handle, idOf(call, entity, defaults.step()), false)) {
      call.invalid = refusal(call);
    }
  }

  /** Records the start of an external request. Fails it and returns false if it comes too late. */
  static boolean tryBeginExternal(Call<?> call, Object handle, DeliveryStep step, boolean read) {
    EffectLog log = logOf(call);
    if (log == null || log.tryBegin(handle, idOf(call, "", step), read)) {
      return true;
    }
    call.fail(refusal(call));
    return false;
  }

  static void end(Call<?> call, Object handle, Outcome outcome) {
    EffectLog log = logOf(call);
    if (log != null) {
      log.onEnded(handle, effectOf(call, outcome.failure()), outcome.failure());
    }
  }

  /** Returns the effect of a call that has been sent and has a reply. */
  static CallEffect ofReply(Call<?> sent) {
    CallAttempt<?> last = sent.current;
    if (last == null || !last.isUnchanged()) {
      return CallEffect.SUCCEEDED;
    }
    // An entity runs an operation again if it is only declared idempotent.
    boolean recognizesRepeats =
        sent.idempotency != null
            && sent.idempotency.protectsRetry()
            && (sent.target.operation().deduplicated() || !sent.target.operation().idempotent());
    if (recognizesRepeats) {
      return CallEffect.UNCHANGED;
    }
    return sent.history.started(Started.NO) == Started.NO
        ? CallEffect.UNCHANGED_NOW
        : CallEffect.UNKNOWN;
  }

  private static CallEffect effectOf(Call<?> call, @Nullable MeshFailure failure) {
    if (failure == null) {
      CallEffect ofCopy = call.delivery == null ? null : call.delivery.scoped().replyEffect();
      return ofCopy == null ? ofReply(call) : ofCopy;
    }
    if (failure instanceof Rejected) {
      return CallEffect.REJECTED;
    }
    // A service also passes this conflict on after it has started.
    if (failure.started() != Started.NO || failure.code() == FailureCode.IDEMPOTENCY_KEY_REUSED) {
      return CallEffect.UNKNOWN;
    }
    return failure.code() == FailureCode.BAD_REQUEST ? CallEffect.INVALID : CallEffect.NONE;
  }

  /** The ID is stored, and the hash of a string is the same in every JVM. */
  private static long idOf(Call<?> call, String entity, DeliveryStep step) {
    return Integer.toUnsignedLong(Objects.hash(call.target.path(), entity, step.name())) + 1;
  }

  private static MeshFailure refusal(Call<?> call) {
    return call.failure(
        call.detail(FailureCode.STEP_ABANDONED, Started.NO, EffectLog.CLOSED, null));
  }

  private static @Nullable EffectLog logOf(Call<?> call) {
    DeliveryScope scope = DeliveryScope.forCallFrom(call.parentContext);
    WorkflowStepScope step = scope == null ? null : scope.workflowStep();
    return step == null || call.given.bookkeeping() ? null : step.effects();
  }
}
