package io.actormesh.runtime.workflow;

import io.actormesh.runtime.failure.TooLarge;
import org.jspecify.annotations.Nullable;

/** The failure that parks an instance. Its text is stored for the operator. */
final class TaskFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Leaves room for the advice in the stored error. */
  private static final int MAX_QUOTED_LENGTH = 300;

  private TaskFailure(String message, @Nullable Throwable cause) {
    super(message, cause, false, false);
  }

  /**
   * Describes any failure of a task.
   *
   * @param task the result of {@link WorkflowPlan#describe}
   */
  static TaskFailure of(String task, Throwable cause) {
    return cause instanceof TaskFailure described
        ? described
        : new TaskFailure("The " + task + " has failed: " + StepResults.describe(cause), cause);
  }

  /** Returns the failure of an attempt that only waits for a partner's {@code Retry-After}. */
  static TaskFailure repeating(String lastError) {
    return new TaskFailure(lastError, null);
  }

  static TaskFailure missing(String task) {
    return new TaskFailure(
        WorkflowProtocol.MISSING_STEP
            + task
            + ". Declare it again, with retired() or formerName(...) if necessary, or run 'meshctl"
            + " workflows resolve'",
        null);
  }

  static TaskFailure late(String task) {
    return new TaskFailure("The " + task + " has exceeded its stepTimeout", null);
  }

  static TaskFailure inDoubt(String task, Throwable rejection) {
    String text = StepResults.describe(rejection);
    return new TaskFailure(
        "The "
            + task
            + " has failed: "
            + text.substring(0, Math.min(text.length(), MAX_QUOTED_LENGTH))
            + ". It is rejected, but may have taken effect, and has no giveUpAfter action. Pause"
            + " the workflow's consumer, and look up the effect at the target. Then run 'meshctl"
            + " workflows resolve' with 'succeeded' to keep the effect, or with 'rejected' once no"
            + " effect remains. Every successful call counts as an effect, except GET, HEAD and a"
            + " read of a DurableEntity, and so does reading run.idempotencyKey(). Make other reads"
            + " through run.asService().",
        rejection);
  }

  static TaskFailure tooLarge(String task, TooLarge refusal) {
    return new TaskFailure(
        "The "
            + task
            + " has taken effect, but its result cannot be stored: "
            + refusal.detail().message()
            + ". Release an action that returns a smaller state, or run 'meshctl workflows resolve'"
            + " with 'succeeded' to continue with the previous state.",
        refusal);
  }

  @Override
  @SuppressWarnings("OverrideThrowableToString") // The class is of no use to an operator.
  public String toString() {
    return String.valueOf(getMessage());
  }
}
