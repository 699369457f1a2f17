package io.actormesh.runtime.workflow;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/** Unwraps the results of workflow actions, and describes their exceptions. */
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

  /** Returns the text of a rejection, as the status of an instance shows it. */
  static String reasonOf(Throwable rejection) {
    return rejection instanceof MeshFailure mesh && mesh.code() != FailureCode.STEP_ABANDONED
        ? mesh.detail().message()
        : describe(rejection);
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
