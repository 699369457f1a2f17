package io.actormesh.runtime.client;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.grpc.DeclaredErrors;
import io.actormesh.runtime.policy.OperationPolicy;
import io.actormesh.runtime.replay.DeliveryAttempt;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.replay.DeliveryTag;
import io.actormesh.runtime.replay.EarlierAttempts;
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
 * after it has been stored. A call with a limit, and an unsafe external request, is stored as
 * possibly started before it is sent, so that the next attempt can detect a crash.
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

  /** Runs a call that takes over the outcome of no other call. */
  void start() {
    var unused = row.read().thenCompose(this::resume).whenComplete(this::complete);
  }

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
        withLostAttempts(
            found.orElseGet(
                () -> StepRecord.initial(step.limit() != null && scope.isAlwaysLimited())));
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
        isAnnounced() ? row.write(counted(stored).beforeCall()) : completedFuture(true);
    StepRecord before =
        found.isEmpty() && ranWithoutRecord() ? stored.with(EarlierAttempts.UNRECORDED) : stored;
    return announced
        .thenComposeAsync(done -> send(), executor)
        .thenComposeAsync(
            sent ->
                delivery().lacksEntity(call) && sent.history.attempts() == 0
                    ? restart()
                    : store(before, sent),
            executor);
  }

  /**
   * Runs the step under the ID that includes its entity, which has become known in the meantime.
   */
  private CompletionStage<Outcome> restart() {
    CompletableFuture<Outcome> result = new CompletableFuture<>();
    Call<C> again =
        call.copy(
            call.message,
            call.given,
            call.startedNanos,
            call.deadlineNanos,
            (completed, outcome) -> result.complete(outcome));
    steps.start(again, step, replies, executor);
    return result;
  }

  /** Adds the attempts that a missing or outdated record may hide after a restore or a failover. */
  private StepRecord withLostAttempts(StepRecord found) {
    boolean unproven =
        found.state() == State.OPEN
            && !found.mayHaveRun()
            && !isInWorkflow()
            && delivery().scope().attempt().mayHaveLostRecords();
    return unproven ? found.with(EarlierAttempts.UNRECORDED) : found;
  }

  private boolean isAnnounced() {
    return step.limit() != null || replies.isUnsafeRequest();
  }

  private boolean isInWorkflow() {
    return delivery().scope().workflowStep() != null;
  }

  /** Counts a call only under a limit, so that a limit that is added later starts from zero. */
  private StepRecord counted(StepRecord stored) {
    return step.limit() == null ? stored : stored.counted();
  }

  /**
   * Returns whether a step without a record has run. Stored data can lack the records of failed
   * attempts.
   */
  private boolean ranWithoutRecord() {
    return replies.isUnsafeRequest() && failedLastDelivery();
  }

  /** Returns whether the last delivery's error names this call, which must have been sent. */
  private boolean failedLastDelivery() {
    Integer id = delivery().scoped().id();
    return id != null && delivery().scope().attempt().failedAt(id);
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
    return revocable
        && !isExhausted(stored)
        && stored.failures() < attempt.failures()
        && attempt.failedBecauseOf(stored.call(), text);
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
    // The operator has seen the rejection, and declares that no earlier attempt has taken effect.
    boolean accepted =
        before.inDoubt()
            && step.limit() == null
            && delivery().scope().attempt().forced()
            && failedLastDelivery();
    StepRecord known = accepted ? before.with(EarlierAttempts.NONE) : before;
    var rules = new StepResult.Rules(known.earlier(), step.limit() != null, isInWorkflow());

    delivery().scoped().setReplyEffect(CallEffects.ofReply(sent));
    StepResult result = StepResult.of(sent, replies, rules, steps.node.clock().instant());
    return switch (result.kind()) {
      case SUCCEEDED -> storeReply(before, result.outcome());
      case REJECTED ->
          row.write(
                  answer(
                      known,
                      State.REJECTED,
                      ByteString.fromString(result.failure().detail().message())))
              .thenApply(done -> result.outcome());
      case UNKNOWN, CONFLICT -> storeDoubt(before, sent, result);
      case FAILED -> storeFailure(before, result.failure());
    };
  }

  private CompletionStage<Outcome> storeDoubt(StepRecord before, Call<C> sent, StepResult result) {
    MeshFailure response = result.failure();
    StepRecord next = counted(before).afterDoubtfulRejection(describe(response));
    boolean rejected = result.kind() == StepResult.Kind.UNKNOWN;
    if (rejected && step.limit() != null) {
      return abandon(next);
    }
    boolean reevaluable =
        step.limit() == null && !isInWorkflow() && !delivery().scope().attempt().isRequest();
    String message =
        "The outcome of the step '"
            + step.name()
            + "' is unknown, because an earlier attempt may have taken effect and caused this rejection. "
            + (reevaluable
                ? "If the target shows that none has, accept the rejection with 'meshctl consumers reevaluate'. "
                : "")
            + "The response was: "
            + DeclaredErrors.messageOf(response.detail().message());
    FailureCode code =
        !rejected
            ? response.code()
            : isInWorkflow() ? FailureCode.STEP_ABANDONED : FailureCode.SERVICE_FAILED;
    return retryLater(
        next,
        sent.failure(
            sent.detail(code, Started.MAYBE, message, response.retryAfter().orElse(null))));
  }

  private CompletionStage<Outcome> storeFailure(StepRecord before, MeshFailure failure) {
    // A service also passes this conflict on after it has started.
    boolean started =
        failure.started() != Started.NO || failure.code() == FailureCode.IDEMPOTENCY_KEY_REUSED;
    StepRecord next = counted(before).afterFailure(started, describe(failure));
    boolean unchanged =
        !isAnnounced()
            && before.state() == State.OPEN
            && next.earlier() == before.earlier()
            && !before.inDoubt()
            && failure.retryAfter().isEmpty();
    return unchanged ? completedFuture(Outcome.failed(failure)) : retryLater(next, failure);
  }

  /** Stores a failed attempt, or abandons the step if that attempt was its last. */
  private CompletionStage<Outcome> retryLater(StepRecord failed, MeshFailure failure) {
    if (isExhausted(failed)) {
      return abandon(failed);
    }
    StepRecord next = failed;
    Duration delay = failure.retryAfter().orElse(null);
    if (delay != null) {
      Duration wait = delay.compareTo(MAX_DELAY) < 0 ? delay : MAX_DELAY;
      delayRedelivery(wait);
      next = next.waitingUntil(steps.node.clock().instant().plus(wait));
    }
    return row.write(next).thenApply(done -> Outcome.failed(failure));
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
                  call,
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
    return Outcome.failed(call.failure(call.detail(code, started, message, null)));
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
