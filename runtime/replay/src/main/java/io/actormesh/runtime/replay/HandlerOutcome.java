package io.actormesh.runtime.replay;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.failure.MeshFailure;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/**
 * Runs the handler of a consumer or subscription, and decides whether the delivery has succeeded.
 */
public final class HandlerOutcome {
  private static final int MAX_CAUSES = 16;

  /** The length of a description that leaves room for the advice in the stored error. */
  private static final int MAX_DESCRIPTION_LENGTH = 650;

  private static final String REPLAY_ADVICE =
      " The rejection of a call is replayed, because the handler may have acted on it. To run the call again, use 'meshctl consumers reevaluate'.";

  /** A failure with the description that an operator sees. */
  private static final class DescribedFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DescribedFailure(String message, Throwable cause) {
      super(message, cause, false, false);
    }

    @Override
    @SuppressWarnings(
        "OverrideThrowableToString") // The message starts with the class of the cause.
    public String toString() {
      return String.valueOf(getMessage());
    }
  }

  private HandlerOutcome() {}

  /** Runs a handler in a context that {@link DeliveryScope#bind} has returned. Does not throw. */
  public static CompletionStage<Done> of(
      CallContext context, Callable<@Nullable CompletionStage<?>> handler) {
    DeliveryScope scope = requireNonNull(DeliveryScope.forCallFrom(context));
    CompletionStage<?> result = start(handler);
    return result
        .thenCompose(HandlerOutcome::requireSuccess)
        .thenCompose(scope.tells()::await)
        .handle(
            (done, thrown) -> {
              // A handler that recovers from every failure must not hide a call that did not run.
              Throwable conflict = scope.conflict();
              // A handler that returns the future of a call does not need the value of its reply.
              if (conflict != null || (thrown != null && !scope.isApplied(result))) {
                throw new CompletionException(
                    conflict != null ? describe(scope, conflict, "") : attribute(scope, thrown));
              }
              return Done.getInstance();
            });
  }

  private static CompletionStage<?> start(Callable<@Nullable CompletionStage<?>> handler) {

    try {
      CompletionStage<?> stage = handler.call();
      return stage != null
          ? stage
          : CompletableFuture.failedFuture(
              new IllegalStateException("The handler returned null (expected: a CompletionStage)"));
    } catch (Throwable e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private static CompletionStage<Done> requireSuccess(@Nullable Object result) {
    if (result instanceof CompletionStage<?> nested) {
      return nested.thenCompose(HandlerOutcome::requireSuccess);
    }
    for (Object each : result instanceof Collection<?> all ? all : Collections.singleton(result)) {
      if (each instanceof StatusReply<?> status && status.isError()) {
        return CompletableFuture.failedFuture(status.getError());
      }
    }
    return CompletableFuture.completedFuture(Done.getInstance());
  }

  /** Records the call that has caused or preceded a failure, and returns the failure to report. */
  @CanIgnoreReturnValue
  public static Throwable attribute(DeliveryScope scope, Throwable thrown) {
    if (thrown instanceof CompletionException && thrown.getCause() != null) {
      return attribute(scope, thrown.getCause());
    }
    scope.retry().setDelay(scope.retryDelay());
    scope.retry().setGroup(failedTarget(thrown));
    ScopedCall cause = causeOf(scope, thrown);
    ScopedCall call = cause != null ? cause : scope.last();
    Integer id = call == null ? null : call.id();
    if (call == null
        || id == null
        || isInconclusive(call)
        || (call.deduplicated && call.error == null)) {
      return describe(scope, thrown, "");
    }
    String rejection = call.error == null ? "" : messageOf(call.error);
    boolean caused = cause != null ? !scope.hasActedOn(cause) : quotes(thrown, rejection);
    scope.retry().setCall(caused ? FailedCall.causing(id, rejection) : FailedCall.preceding(id));
    // A workflow stores no outcomes of calls, so only a deduplicating target can replay one.
    boolean replayed =
        call.error != null && !caused && (scope.workflowStep() == null || call.deduplicated);
    return describe(scope, thrown, replayed ? REPLAY_ADVICE : "");
  }

  /** Returns the call whose failure is among the causes of an exception, or null. */
  private static @Nullable ScopedCall causeOf(DeliveryScope scope, Throwable thrown) {
    List<Throwable> causes = causesOf(thrown);
    return scope.failed().stream()
        .filter(call -> call.id() != null && causes.contains(call.error) && !isInconclusive(call))
        .findFirst()
        .orElse(null);
  }

  private static List<Throwable> causesOf(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES).toList();
  }

  /** Returns the service whose failure is among the causes of an exception, or an empty string. */
  private static String failedTarget(Throwable thrown) {
    for (Throwable cause : causesOf(thrown)) {
      if (cause instanceof MeshFailure failure) {
        return failure.service();
      }
    }
    return "";
  }

  private static String messageOf(Throwable error) {
    return error instanceof MeshFailure mesh
        ? mesh.detail().message()
        : Objects.toString(error.getMessage(), "");
  }

  /** Returns whether a handler has passed a rejection on in an exception without a cause. */
  private static boolean quotes(Throwable thrown, String rejection) {
    return !rejection.isBlank() && thrown.toString().contains(rejection);
  }

  /** Returns a failure whose description has the advice, however long its message is. */
  private static Throwable describe(DeliveryScope scope, Throwable thrown, String advice) {
    if (advice.isEmpty() && scope.retry().state().reuses().isEmpty()) {
      return thrown;
    }
    String text = RetryMarks.descriptionOf(thrown.toString());
    return new DescribedFailure(
        text.substring(0, Math.min(text.length(), MAX_DESCRIPTION_LENGTH)) + advice, thrown);
  }

  /**
   * Returns whether a call has failed without revealing its outcome, as in a timeout. Such a
   * failure must not discard a rejection from which an earlier attempt has recovered.
   */
  private static boolean isInconclusive(ScopedCall call) {
    return call.recordFailed || ((call.deduplicated || call.honored) && call.unanswered);
  }
}
