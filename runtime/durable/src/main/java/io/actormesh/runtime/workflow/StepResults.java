package io.actormesh.runtime.workflow;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.failure.RetryLater;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/** Unwraps the results of workflow actions, and describes their exceptions. */
public final class StepResults {

  private static final int MAX_ERROR_LENGTH = 1_000;
  private static final Pattern RESPONSE_STATUS = Pattern.compile("(HTTP|gRPC) status \\w+");
  private static final Pattern CLASS_NAME =
      Pattern.compile("\\b[a-z]\\w*\\.[a-z]\\w*\\.[A-Z][a-z]");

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

  /** Returns the error of an attempt as callers see it, without advice and names of classes. */
  static String errorOf(Throwable failure) {
    if (failure instanceof MeshFailure mesh && !(mesh instanceof Rejected)) {
      // Only an external service's status is of use to a caller. The rest describes the mesh.
      Matcher status = RESPONSE_STATUS.matcher(mesh.detail().message());
      return mesh.code().code() + (status.find() ? ": " + status.group() : "");
    }
    String text = failure instanceof Rejected ? reasonOf(failure) : failure.getMessage();
    if (failure.getCause() != null && failure.getCause().toString().equals(text)) {
      return errorOf(failure.getCause());
    }
    return text == null
            || text.isBlank()
            || failure instanceof Error
            || failure instanceof NullPointerException
            || CLASS_NAME.matcher(printable(text)).find()
        ? "The attempt has failed with an internal error"
        : printable(text);
  }

  /** Returns a line of limited length that every codec and database accepts. */
  static String printable(String text) {
    StringBuilder line = new StringBuilder();
    text.codePoints()
        .limit(MAX_ERROR_LENGTH)
        .map(
            c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE ? ' ' : c)
        .forEach(line::appendCodePoint);
    return line.toString();
  }

  /** Describes a failure without the advice of its code, which is meant for a caller. */
  public static String describe(Throwable failure) {
    if (failure instanceof MeshFailure mesh) {
      String code = mesh.code() == FailureCode.STEP_ABANDONED ? "" : mesh.code().code() + ": ";
      return code
          + (mesh.service().isEmpty() ? "" : mesh.service() + ": ")
          + mesh.detail().message();
    }
    return failure instanceof StatusReply.ErrorMessage || failure instanceof RetryLater
        ? String.valueOf(failure.getMessage())
        : failure.toString();
  }
}
