package io.actormesh.runtime.workflow;

import io.actormesh.runtime.replay.ActionEffects;
import io.actormesh.runtime.replay.CallEffect;
import io.actormesh.runtime.replay.DeliveryAttempt;
import io.actormesh.runtime.replay.EarlierAttempts;
import io.actormesh.runtime.replay.RetryState;

/**
 * The rules that determine the outcome of one attempt of a task. They have no side effects. A step
 * ends without a compensation of its own only with proof that no attempt has taken effect.
 *
 * @param first whether the action has certainly not been called before
 * @param effectCall the result of {@link ActionEffects#effectCall} for the failed attempts
 */
record AttemptRules(Action action, EarlierAttempts earlier, boolean first, long effectCall) {

  /** The ways in which a task can end without success. */
  enum Action {
    /**
     * A step with neither {@code undo} nor {@code giveUpAfter}, or one without a limit in format 1.
     */
    STEP,

    /** A step with {@code undo}, which therefore has an effect, and without {@code giveUpAfter}. */
    UNDOABLE_STEP,

    /** A step with {@code giveUpAfter}. */
    LIMITED_STEP,

    /**
     * A step with {@code giveUpAfter} that an event of format 1 has begun. That event proves
     * nothing about hidden attempts, so the answer to the repeat counts.
     */
    LIMITED_STEP_OF_FORMAT_1,

    /** An {@code undo} or a {@code giveUpAfter} action, which must succeed. */
    COMPENSATION;

    boolean canSettle() {
      return this == LIMITED_STEP || this == LIMITED_STEP_OF_FORMAT_1;
    }
  }

  enum Verdict {
    /** The action runs now, or again after the backoff. */
    RUN,

    /** The step ends without an attempt that can have taken effect. */
    NOT_STARTED,

    /** The step ends with a rejection, and without effect. */
    REJECTED,

    /** The step ends, and its {@code giveUpAfter} action runs. */
    SETTLE,

    /** The step cannot end. It runs again, and is reported to the operator. */
    STUCK
  }

  /**
   * Returns the rules of a delivery.
   *
   * @param tenure the tenure in which the task has begun
   */
  static AttemptRules of(Action action, DeliveryAttempt attempt, long tenure) {
    RetryState retry = attempt.retry();
    boolean allRecorded =
        tenure != RetryState.NO_TENURE
            && tenure == attempt.tenure()
            && (attempt.failures() == 0 || tenure == retry.tenure());
    EarlierAttempts earlier =
        retry.started()
            ? EarlierAttempts.STARTED
            : allRecorded ? EarlierAttempts.NONE : EarlierAttempts.UNRECORDED;
    return new AttemptRules(
        action,
        earlier,
        earlier == EarlierAttempts.NONE && attempt.failures() == 0,
        retry.effectCall());
  }

  /** Adds the attempts of the task's earlier turns. */
  AttemptRules after(FailedAttempts.Facts facts) {
    return new AttemptRules(
        action,
        earlier == EarlierAttempts.NONE || facts.earlier() == EarlierAttempts.STARTED
            ? facts.earlier()
            : earlier,
        false,
        ActionEffects.either(effectCall, facts.effectCall()));
  }

  /** Returns whether the action runs, or how the step ends without it. */
  Verdict beforeAction(boolean canceled, boolean limitReached) {
    if (action.canSettle() && (canceled || limitReached)) {
      return first ? Verdict.NOT_STARTED : Verdict.SETTLE;
    }
    return action != Action.COMPENSATION && canceled && earlier == EarlierAttempts.NONE
        ? Verdict.NOT_STARTED
        : Verdict.RUN;
  }

  /** Returns the verdict after a failure of the action. */
  Verdict afterFailure(ActionFailure failure, ActionEffects effects) {
    if (action == Action.COMPENSATION || !failure.isRejection()) {
      return Verdict.RUN;
    }
    if (!mayHaveEffect(failure, effects) && rulesOutEarlierEffects(effects)) {
      return Verdict.REJECTED;
    }
    return action.canSettle() ? Verdict.SETTLE : Verdict.STUCK;
  }

  /** Returns whether a failed attempt may itself have taken effect. */
  static boolean mayHaveEffect(ActionFailure failure, ActionEffects effects) {
    return failure == ActionFailure.OTHER
        || failure == ActionFailure.DOUBTFUL_REJECTION
        || effects.has(CallEffect.SUCCEEDED)
        || effects.has(CallEffect.UNKNOWN)
        || (effects.ownIo() && failure != ActionFailure.OWN_REJECTION);
  }

  private boolean rulesOutEarlierEffects(ActionEffects effects) {
    if (earlier == EarlierAttempts.NONE) {
      return true;
    }
    // A thrown rejection does not rule out an effect of the action's own I/O in an earlier attempt.
    if (effects.ownIo()) {
      return false;
    }
    if (earlier == EarlierAttempts.STARTED) {
      return effectCall == ActionEffects.NO_CALL
          ? isRejectedAtItsFirstEffect(effects)
          : effects.has(effectCall, CallEffect.REJECTED)
              || effects.has(effectCall, CallEffect.UNCHANGED);
    }
    // A hidden attempt had the same key, so the target's rejection is final unless the step has a
    // giveUpAfter action.
    return action != Action.LIMITED_STEP
        && (isRejectedAtItsFirstEffect(effects)
            || (action == Action.STEP && hasOnlyInvalidCalls(effects)));
  }

  /** A rejected read proves nothing, because an earlier attempt may have passed it. */
  private static boolean isRejectedAtItsFirstEffect(ActionEffects effects) {
    return effects.has(CallEffect.REJECTED) && !effects.has(CallEffect.UNCHANGED_NOW);
  }

  /**
   * Returns whether the rejection seems to follow from the state alone, which all attempts share.
   * That is not enough for a step with {@code undo}, because its action may also read the clock.
   */
  private static boolean hasOnlyInvalidCalls(ActionEffects effects) {
    return effects.calls().stream().allMatch(call -> call.effect() == CallEffect.INVALID);
  }
}
