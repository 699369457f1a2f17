package io.actormesh.runtime.client;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.grpc.DeclaredErrors;
import io.actormesh.runtime.policy.OperationPolicy;
import io.actormesh.runtime.replay.DeliveryAttempt;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.replay.DeliveryTag;
import io.actormesh.runtime.replay.StepRecord;
import io.actormesh.runtime.replay.StepRecord.State;
import io.actormesh.runtime.replay.StepRow;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * One call of a step whose outcome the calling node stores. The handler learns a final outcome only
 * after it has been stored. With a limit, an attempt is stored as possibly started before it is
 * sent, so a crash can make the outcome unknown, but never wrong.
 *
 * @param call the handler's call, of which only a copy is sent
 */
record StoredStep<C>(
    StoredSteps steps,
    Call<C> call,
    DeliveryStep step,
    StepReplies replies,
    StepRow row,
    Executor executor) {
  private static final int MAX_FAILURE_CHARS = 300;

  /** The longest delay that a target can request, which is the retention of a step's record. */
  private static final Duration MAX_DELAY = Duration.ofDays(7);

  /**
   * Runs the step after any concurrent call with the same ID, whose outcome it then finds.
   *
   * @param conflict completes with the reason why the ID belongs to another request, if any
   */
  void start(String id, CompletionStage<Optional<String>> conflict) {
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    CompletionStage<Boolean> turn = delivery().scope().enqueueStep(id, ended);
    CompletionStage<Outcome> outcome =
        conflict.thenCompose(
            reason ->
                reason.isPresent()
                    ? completedFuture(
                        failure(FailureCode.IDEMPOTENCY_KEY_REUSED, Started.NO, reason.get()))
                    : turn.thenCompose(ready -> row.read())
                        .thenComposeAsync(this::resume, executor));
    var unused =
        outcome
            .whenComplete(
                (done, failure) -> {
                  var unusedEnd = turn.thenRun(() -> ended.complete(true));
                })
            .whenCompleteAsync(this::complete, executor);
  }

  private DeliveryCall delivery() {
    return requireNonNull(call.delivery);
  }

  private CompletionStage<Outcome> resume(Optional<StepRecord> found) {
    DeliveryScope scope = delivery().scope();
    StepRecord stored =
        found.orElseGet(() -> StepRecord.initial(step.limit() != null && scope.isAlwaysLimited()));
    if (stored.complete()) {
      scope.markAlwaysLimited();
    }
    if (stored.state() != State.OPEN && !runsAgain(stored)) {
      return completedFuture(replay(stored));
    }
    if (isExhausted(stored)) {
      return abandon(stored);
    }
    Duration wait = Duration.between(steps.node.clock().instant(), stored.notBefore());
    if (!wait.isNegative() && !wait.isZero() && !delivery().scope().attempt().forced()) {
      return completedFuture(postpone(stored, wait));
    }
    CompletionStage<?> announced =
        step.limit() == null
            ? completedFuture(true)
            : row.write(stored.afterAttempt(true, "The delivery ended before the call."));
    return announced
        .thenComposeAsync(done -> send(), executor)
        .thenComposeAsync(sent -> store(stored, sent), executor);
  }

  /** Fails the call without an attempt, because its target has asked for a delay. */
  private Outcome postpone(StepRecord stored, Duration wait) {
    delayRedelivery(wait);
    String message =
        "The step '"
            + step.name()
            + "' waits until "
            + stored.notBefore()
            + ", as its target has requested. "
            + stored.payload().utf8String();
    return Outcome.failed(
        MeshFailure.of(
            call.detail(
                FailureCode.OVERLOADED,
                stored.mayHaveRun() ? Started.MAYBE : Started.NO,
                message,
                wait)));
  }

  /** Delays the next delivery, but not beyond the time at which the step is abandoned. */
  private void delayRedelivery(Duration wait) {
    long nanos =
        step.limit() == null
            ? wait.toNanos()
            : step.limit().capNanos(wait.toNanos(), steps.node.clock().instant());
    delivery().scope().delayRedelivery(Duration.ofNanos(Math.max(1, nanos)));
  }

  private boolean isExhausted(StepRecord stored) {
    return step.limit() != null
        && step.limit().isReached(stored.attempts(), steps.node.clock().instant());
  }

  /**
   * Returns whether the step must be repeated, because its stored outcome made the handler fail or
   * an operator has discarded that outcome.
   */
  private boolean runsAgain(StepRecord stored) {
    DeliveryAttempt attempt = delivery().scope().attempt();
    boolean revocable =
        (stored.state() == State.REJECTED && (step.limit() == null || attempt.forced()))
            || (stored.state() == State.SUCCEEDED && attempt.forced() && step.limit() == null);
    String text =
        delivery().scope().parent() == null
            ? ""
            : DeclaredErrors.messageOf(stored.payload().utf8String());
    // A topic host of an earlier release does not report why a delivery has failed.
    return revocable
        && !isExhausted(stored)
        && (attempt.failures() < 0
            ? step.limit() == null
            : stored.failures() < attempt.failures()
                && attempt.failedBecauseOf(stored.call(), text));
  }

  private CompletionStage<Call<C>> send() {
    long now = steps.node.timers().nowNanos();
    long left = call.isCompleted() ? 0 : call.deadlineNanos - now;
    long nanos =
        step.limit() == null ? left : step.limit().capNanos(left, steps.node.clock().instant());
    CompletableFuture<Call<C>> result = new CompletableFuture<>();
    call.copy(
            call.message,
            call.given,
            now,
            now + nanos,
            policy(),
            (sent, outcome) -> result.complete(sent))
        .start();
    return result;
  }

  /**
   * Returns a policy under which each execution counts toward the limit, even that of an idempotent
   * operation.
   */
  private OperationPolicy policy() {
    OperationPolicy usual = call.policy;
    return step.limit() == null
        ? usual
        : new OperationPolicy(
            usual.deadline(),
            usual.priority(),
            false,
            usual.maxAttempts(),
            usual.retry(),
            usual.hedgePercentile());
  }

  private CompletionStage<Outcome> store(StepRecord before, Call<C> sent) {
    Outcome outcome =
        replies.classify(sent, requireNonNull(sent.outcome()), steps.node.clock().instant());
    MeshFailure failure = outcome.failure();
    if (failure == null) {
      return storeReply(before, outcome);
    }
    if (failure instanceof Rejected) {
      boolean deduplicated = call.idempotency != null && call.target.operation().deduplicated();
      boolean repeated =
          before.mayHaveRun()
              || sent.history.failed().stream()
                  .anyMatch(
                      each -> each.started() != Started.NO && each.code() != FailureCode.REJECTED);
      // The target may have rejected this call because an earlier one has taken effect.
      return step.limit() != null && repeated && !deduplicated
          ? abandon(before.afterAttempt(true, describe(failure)))
          : row.write(
                  answer(before, State.REJECTED, ByteString.fromString(failure.detail().message())))
              .thenApply(done -> outcome);
    }
    Duration delay = failure.detail().retryAfter().orElse(null);
    if (step.limit() == null && before.state() == State.OPEN && delay == null) {
      return completedFuture(outcome);
    }
    // A service also passes this conflict on after it has started.
    boolean conflict = failure.code() == FailureCode.IDEMPOTENCY_KEY_REUSED;
    StepRecord next =
        before.afterAttempt(conflict || failure.started() != Started.NO, describe(failure));
    if (isExhausted(next)) {
      return abandon(next);
    }
    if (delay != null) {
      Duration wait = delay.compareTo(MAX_DELAY) < 0 ? delay : MAX_DELAY;
      delayRedelivery(wait);
      next = next.waitingUntil(steps.node.clock().instant().plus(wait));
    }
    return row.write(next).thenApply(done -> outcome);
  }

  private CompletionStage<Outcome> storeReply(StepRecord before, Outcome outcome) {
    CompletionStage<Outcome> stored =
        completedFuture(requireNonNull(outcome.reply()))
            .thenApply(
                reply ->
                    answer(
                        before, State.SUCCEEDED, ByteString.fromArrayUnsafe(replies.encode(reply))))
            .thenCompose(row::write)
            .thenApply(done -> outcome);
    // Without a limit, a failure would only make the repeat certain.
    return step.limit() != null
        ? stored
        : stored.exceptionally(
            failure -> {
              steps.warn(
                  call.target.key().service(),
                  "writing the reply failed with "
                      + StageFailures.unwrap(failure).getClass().getName());
              return outcome;
            });
  }

  private StepRecord answer(StepRecord before, State state, ByteString content) {
    DeliveryScope scope = delivery().scope();
    DeliveryTag parent = scope.parent();
    int id =
        Objects.requireNonNullElse(
            delivery().scoped().id(),
            parent == null
                ? Objects.hash(
                    call.target.path(), step.name(), delivery().scoped().content().hashText())
                : parent.call());
    delivery().scoped().setStoredId(id);
    return before.afterAnswer(state, id, scope.attempt().failures(), content);
  }

  private CompletionStage<Outcome> abandon(StepRecord stored) {
    StepRecord abandoned = stored.abandoned();
    return row.write(abandoned).thenApply(done -> replay(abandoned));
  }

  private Outcome replay(StepRecord stored) {
    if (stored.state() == State.ABANDONED) {
      return failure(
          FailureCode.STEP_ABANDONED,
          stored.mayHaveRun() ? Started.MAYBE : Started.NO,
          "The step '"
              + step.name()
              + "' was abandoned after "
              + stored.attempts()
              + " attempts, and "
              + (stored.mayHaveRun() ? "may have taken effect. " : "has not started. ")
              + stored.payload().utf8String());
    }
    delivery().scoped().setStoredId(stored.call());
    if (stored.state() == State.REJECTED) {
      return failure(FailureCode.REJECTED, Started.YES, stored.payload().utf8String());
    }
    try {
      return Outcome.replied(replies.decode(stored.payload().toArray()));
    } catch (CodecException e) {
      return failure(
          FailureCode.REPLY_LOST,
          Started.YES,
          "The stored reply of the step '"
              + step.name()
              + "' does not match the current reply type: "
              + e.getMessage());
    }
  }

  private Outcome failure(FailureCode code, Started started, String message) {
    return Outcome.failed(MeshFailure.of(call.detail(code, started, message, null)));
  }

  private static String describe(MeshFailure failure) {
    String text =
        "The last failure was " + failure.code().code() + ": " + failure.detail().message();
    return text.substring(0, Math.min(text.length(), MAX_FAILURE_CHARS));
  }

  private void complete(@Nullable Outcome outcome, @Nullable Throwable thrown) {
    if (outcome != null && outcome.reply() != null) {
      call.succeed(outcome.reply());
    } else if (outcome != null) {
      call.fail(requireNonNull(outcome.failure()));
    } else if (StageFailures.unwrap(requireNonNull(thrown))
        instanceof StepRow.Unsupported unsupported) {
      steps.startUnstored(
          call, step, "the database cannot store steps. " + unsupported.getMessage());
    } else {
      delivery().scoped().onRecordFailed();
      call.fail(
          FailureCode.STATE_UNAVAILABLE,
          Started.MAYBE,
          "Failed to read or store the outcome of the step '"
              + step.name()
              + "': "
              + StageFailures.unwrap(thrown),
          null);
    }
  }
}
