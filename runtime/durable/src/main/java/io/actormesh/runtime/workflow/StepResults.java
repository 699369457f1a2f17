package io.actormesh.runtime.workflow;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.replay.EarlierAttempts;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/** Classifies the results and exceptions of workflow actions. */
public final class StepResults {

  private StepResults() {}

  /**
   * Runs an action, and returns its value. An error reply fails the stage, also within a
   * collection.
   */
  public static CompletionStage<@Nullable Object> of(Callable<@Nullable Object> action) {
    try {
      return valueOf(action.call());
    } catch (Throwable failure) {
      return CompletableFuture.failedFuture(failure);
    }
  }

  private static CompletionStage<@Nullable Object> valueOf(@Nullable Object result) {
    if (result instanceof CompletionStage<?> stage) {
      return stage.thenCompose(StepResults::valueOf);
    }
    if (result instanceof StatusReply<?> reply) {
      return reply.isSuccess()
          ? valueOf(reply.getValue())
          : CompletableFuture.failedFuture(asRejection(reply.getError()));
    }
    CompletionStage<@Nullable Object> value = CompletableFuture.completedFuture(result);
    for (Object each : result instanceof Collection<?> all ? all : List.of()) {
      if (each instanceof CompletionStage || each instanceof StatusReply) {
        value = value.thenCompose(collection -> valueOf(each).thenApply(element -> collection));
      }
    }
    return value;
  }

  private static Throwable asRejection(Throwable error) {
    return MeshFailure.of(
        FailureDetail.of(FailureCode.REJECTED, "", "", String.valueOf(error.getMessage())));
  }

  /**
   * Returns the text of a rejection, or empty for another failure. An invalid message is a
   * rejection.
   */
  public static Optional<String> rejectionOf(Throwable failure, EarlierAttempts earlier) {
    if (failure instanceof StatusReply.ErrorMessage) {
      return Optional.of(String.valueOf(failure.getMessage()))
          .filter(text -> earlier != EarlierAttempts.STARTED);
    }
    return failure instanceof MeshFailure mesh
            && (mesh instanceof Rejected
                || (mesh.code() == FailureCode.BAD_REQUEST
                    && hasNotStarted(mesh)
                    && earlier != EarlierAttempts.STARTED))
        ? Optional.of(mesh.detail().message())
        : Optional.empty();
  }

  public static boolean hasNotStarted(Throwable failure) {
    return failure instanceof MeshFailure mesh && mesh.started() == Started.NO;
  }

  /**
   * Returns whether a rejection may result from an earlier attempt that took effect. The mesh knows
   * that for its own calls, but not for a rejection that the action throws.
   */
  public static boolean isInDoubt(Throwable failure, EarlierAttempts earlier) {
    return failure instanceof MeshFailure mesh
        ? mesh.code() == FailureCode.STEP_ABANDONED
        : failure instanceof StatusReply.ErrorMessage && earlier != EarlierAttempts.NONE;
  }

  /** Describes a failure without the advice of its code, which is meant for a caller. */
  public static String describe(Throwable failure) {
    if (failure instanceof MeshFailure mesh) {
      String code = mesh.code() == FailureCode.STEP_ABANDONED ? "" : mesh.code().code() + ": ";
      return code
          + (mesh.service().isEmpty() ? "" : mesh.service() + ": ")
          + mesh.detail().message();
    }
    return failure instanceof StatusReply.ErrorMessage
        ? String.valueOf(failure.getMessage())
        : failure.toString();
  }
}
