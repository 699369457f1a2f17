package io.actormesh.runtime.replay;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.StageFailures;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/**
 * Runs the handler of a consumer or subscription, and decides whether the delivery has succeeded.
 */
public final class HandlerOutcome {
  private static final int MAX_CAUSES = 16;

  /**
   * The length of a description that leaves room for the note and the marks in the stored error.
   */
  private static final int MAX_DESCRIPTION_LENGTH = 650;

  /** The number of marks of reused names that fit into the stored error. */
  private static final int MAX_MARKS = 5;

  /** A failure whose text names the call that caused or preceded it. */
  private static final class AttributedFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Duration retryDelay;

    AttributedFailure(String message, Throwable cause, Duration retryDelay) {
      super(message, cause, false, false);
      this.retryDelay = retryDelay;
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
                    conflict != null
                        ? annotate(scope, conflict, "", Duration.ZERO)
                        : attribute(scope, thrown));
              }
              return Done.getInstance();
            });
  }

  /** Returns the time for which the steps of a failed delivery must wait, or zero. */
  public static Duration retryDelay(Throwable failure) {
    return StageFailures.unwrap(failure) instanceof AttributedFailure attributed
        ? attributed.retryDelay
        : Duration.ZERO;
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

  private static Throwable attribute(DeliveryScope scope, Throwable thrown) {
    if (thrown instanceof CompletionException && thrown.getCause() != null) {
      return attribute(scope, thrown.getCause());
    }
    return annotate(scope, thrown, note(scope, thrown), scope.retryDelay());
  }

  /**
   * Returns a failure whose stored text has the note and the marks, however long its message is.
   */
  private static Throwable annotate(
      DeliveryScope scope, Throwable thrown, String note, Duration retryDelay) {
    List<String> marks = marksOf(scope);
    if (note.isEmpty() && marks.isEmpty() && retryDelay.isZero()) {
      return thrown;
    }
    String text = thrown.toString();
    String start = text.substring(0, Math.min(text.length(), MAX_DESCRIPTION_LENGTH));
    String missing =
        marks.stream().filter(mark -> !start.contains(mark)).collect(Collectors.joining());
    return new AttributedFailure(start + missing + note, thrown, retryDelay);
  }

  /**
   * Returns the marks of the requests that this attempt has refused, and then those of the last
   * error, because this attempt may have failed before it reached their step.
   */
  private static List<String> marksOf(DeliveryScope scope) {
    return Stream.concat(
            scope.failed().stream().map(call -> String.valueOf(call.error)),
            Stream.of(scope.attempt().lastError()))
        .flatMap(ReuseMark::tokensIn)
        .distinct()
        .limit(MAX_MARKS)
        .toList();
  }

  private static String note(DeliveryScope scope, Throwable thrown) {
    List<Throwable> causes =
        Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES).toList();
    for (ScopedCall call : scope.failed()) {
      Integer id = call.id();
      if (id != null && causes.contains(call.error) && !isInconclusive(call)) {
        return scope.hasActedOn(call) ? replayed(id) : DeliveryAttempt.causedBy(id);
      }
    }
    ScopedCall last = scope.last();
    Integer id = last == null ? null : last.id();
    if (last == null
        || id == null
        || isInconclusive(last)
        || (last.deduplicated && last.error == null)) {
      return "";
    }
    if (last.error == null) {
      return DeliveryAttempt.after(id);
    }
    String text =
        last.error instanceof MeshFailure mesh ? mesh.detail().message() : last.error.getMessage();
    return text != null && !text.isBlank() && thrown.toString().contains(text)
        ? DeliveryAttempt.causedBy(id)
        : replayed(id);
  }

  private static String replayed(int id) {
    return DeliveryAttempt.after(id)
        + " A rejection of that call is replayed, because the handler may have acted on it. To run"
        + " the call again, use 'meshctl consumers reevaluate'.";
  }

  /**
   * Returns whether a call has failed without revealing its outcome, as in a timeout. Such a
   * failure must not discard a rejection from which an earlier attempt has recovered.
   */
  private static boolean isInconclusive(ScopedCall call) {
    return call.recordFailed || ((call.deduplicated || call.honored) && call.unanswered);
  }
}
