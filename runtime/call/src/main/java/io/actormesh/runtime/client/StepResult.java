package io.actormesh.runtime.client;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.replay.EarlierAttempts;
import java.time.Instant;
import java.util.Set;

/**
 * The classification of a completed call of a named step or of a workflow's step. A target may
 * reject a call because an earlier attempt has taken effect, so the result depends on those
 * attempts.
 */
record StepResult(Kind kind, Outcome outcome) {
  /** The statuses that ask for a later attempt, and show that the request was not processed. */
  private static final Set<Integer> RETRY_LATER = Set.of(408, 425, 429);

  private static final Set<Integer> UNAUTHENTICATED = Set.of(401, 407);

  /** The statuses that reject the form of a request, so no attempt can have been processed. */
  private static final Set<Integer> MALFORMED = Set.of(411, 414, 415, 431);

  /** The status for a request whose {@code Idempotency-Key} is still being processed. */
  private static final int CONFLICT = 409;

  enum Kind {
    SUCCEEDED,

    /** The target has rejected the step, and no attempt has taken effect. */
    REJECTED,

    /** The target has rejected this call, but an earlier attempt may have taken effect. */
    UNKNOWN,

    /** The target has reported a conflict, possibly with an earlier attempt that is in progress. */
    CONFLICT,

    FAILED
  }

  /**
   * The inputs of the classification other than the call.
   *
   * @param earlier the attempts before the call, whose own retries are in its history
   * @param limited whether the step has a limit
   * @param inWorkflow whether the call belongs to a workflow's step
   */
  record Rules(EarlierAttempts earlier, boolean limited, boolean inWorkflow) {}

  static StepResult of(Call<?> sent, StepReplies replies, Rules rules, Instant now) {
    boolean retried =
        sent.history.failed().stream()
            .anyMatch(each -> each.started() != Started.NO && each.code() != FailureCode.REJECTED);
    EarlierAttempts earlier = retried ? EarlierAttempts.STARTED : rules.earlier();
    Outcome outcome = replies.outcomeOf(requireNonNull(sent.outcome()));
    StepReplies.ErrorStatus error =
        outcome.reply() == null ? null : replies.errorOf(outcome.reply(), now);
    if (error != null) {
      FailureCode code = codeOf(error, earlier);
      outcome =
          Outcome.failed(
              sent.failure(sent.detail(code, code.started(), error.text(), error.retryAfter())));
      if (code == FailureCode.IDEMPOTENCY_KEY_IN_USE) {
        return new StepResult(Kind.CONFLICT, outcome);
      }
    }
    if (!(outcome.failure() instanceof Rejected)) {
      return new StepResult(outcome.failure() == null ? Kind.SUCCEEDED : Kind.FAILED, outcome);
    }
    boolean malformed = error != null && MALFORMED.contains(error.status());
    boolean conclusive =
        earlier == EarlierAttempts.NONE
            || (sent.idempotency != null && sent.idempotency.protectsRetry())
            || (malformed && !rules.limited() && !rules.inWorkflow())
            || (!rules.limited()
                && (earlier == EarlierAttempts.UNRECORDED || replies.isIdempotent(sent)));
    return new StepResult(conclusive ? Kind.REJECTED : Kind.UNKNOWN, outcome);
  }

  private static FailureCode codeOf(StepReplies.ErrorStatus error, EarlierAttempts earlier) {
    int status = error.status();
    if (status / 100 != 4) {
      return FailureCode.SERVICE_FAILED;
    }
    if (status == CONFLICT && earlier != EarlierAttempts.NONE) {
      return FailureCode.IDEMPOTENCY_KEY_IN_USE;
    }
    if (RETRY_LATER.contains(status) || error.retryAfter() != null) {
      return FailureCode.OVERLOADED;
    }
    return UNAUTHENTICATED.contains(status) ? FailureCode.BAD_CREDENTIALS : FailureCode.REJECTED;
  }

  /** Returns the failure of a result that is not a success. */
  MeshFailure failure() {
    return requireNonNull(outcome.failure());
  }
}
