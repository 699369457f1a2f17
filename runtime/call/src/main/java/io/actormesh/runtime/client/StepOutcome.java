package io.actormesh.runtime.client;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.failure.Started;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/**
 * The final result of a step with a {@link StepLimit}, on which a saga can act.
 *
 * <p>The outcome is {@link #UNKNOWN} instead of {@link #NOT_STARTED} if an attempt may have left no
 * record:
 *
 * <ul>
 *   <li>A restore or a failover of the database may have lost the record.
 *   <li>An attempt may have run without the limit, because the event has failed before its first
 *       limited step, or has waited in the database, as after a crash. This is not detected if an
 *       earlier step already had a limit, so add limits while no events are pending.
 * </ul>
 *
 * <p>A limited step retries the status 409 until its limit. After any attempt that may have
 * started, another rejection abandons the step as {@link #UNKNOWN}, unless its target is
 * deduplicated.
 */
public enum StepOutcome {
  /** The step has taken effect. The future of its call contains the reply. */
  SUCCEEDED,

  /** The target has replied with an error. */
  REJECTED,

  /** The step was abandoned, and none of its calls has started or will start. */
  NOT_STARTED,

  /** The step was abandoned, but one of its calls may have taken effect, or may still do so. */
  UNKNOWN;

  /**
   * Returns the outcome of a step's call. The stage fails while the step has attempts left. Let
   * that failure end the handler, so that the event is delivered again.
   *
   * @param call the future that the client of a step with a limit has returned. Any other stage
   *     could combine several calls, and fails the result with an {@link IllegalArgumentException}
   */
  public static CompletionStage<StepOutcome> of(CompletionStage<?> call) {
    if (call instanceof MeshFuture<?> future && future.limitedStep) {
      return call.handle(StepOutcome::classify);
    }
    return call.handle(
        (reply, failure) -> {
          throw new IllegalArgumentException(
              "StepOutcome.of requires the future of one call through step(name, limit). Combine the outcomes instead of the calls",
              failure);
        });
  }

  private static StepOutcome classify(@Nullable Object reply, @Nullable Throwable thrown) {
    if (thrown == null) {
      return reply instanceof StatusReply<?> status && status.isError() ? REJECTED : SUCCEEDED;
    }
    Throwable cause = StageFailures.unwrap(thrown);
    if (cause instanceof Rejected) {
      return REJECTED;
    }
    if (cause instanceof MeshFailure failure && failure.code() == FailureCode.STEP_ABANDONED) {
      return failure.started() == Started.NO ? NOT_STARTED : UNKNOWN;
    }
    throw new CompletionException(cause);
  }
}
