package io.actormesh.runtime.workflow;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.context.WorkScope;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.replay.DeliveryExecutor;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.replay.EarlierAttempts;
import io.actormesh.runtime.tracing.MeshSpan;
import io.actormesh.runtime.tracing.Tracing;
import io.actormesh.runtime.workflow.PlannedStep.Call;
import io.actormesh.runtime.workflow.PlannedStep.Delay;
import io.actormesh.runtime.workflow.PlannedStep.Wait;
import io.actormesh.runtime.workflow.WorkflowInstance.Outcome;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;
import io.actormesh.runtime.workflow.WorkflowProtocol.BeginWait;
import io.actormesh.runtime.workflow.WorkflowProtocol.Report;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.SpanKind;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.japi.function.Function2;
import org.jspecify.annotations.Nullable;

/** One attempt of a workflow instance's current task. */
final class TaskRun {

  private static final CompletionStage<Done> DONE = completedFuture(Done.done());
  private static final AttributeKey<String> INSTANCE =
      AttributeKey.stringKey("mesh.workflow.instance");

  /** The longest time for which a partner's {@code Retry-After} hides a limit or a cancellation. */
  private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

  private final WorkflowPlan plan;
  private final WorkflowHost host;
  private final String id;
  private final String eventId;
  private final LoadedInstance instance;
  private final Task task;
  private final StepAttempt attempt;
  private final DeliveryScope scope;
  private final DeliveryExecutor executor;
  private final @Nullable MeshSpan span;
  private final CallContext context;

  TaskRun(
      WorkflowRunner runner,
      String id,
      String eventId,
      LoadedInstance instance,
      Task task,
      StepAttempt attempt,
      CallContext delivery,
      DeliveryScope scope,
      DeliveryExecutor executor) {
    this.executor = executor;
    this.plan = runner.plan();
    this.host = runner.host();
    this.id = id;
    this.eventId = eventId;
    this.instance = instance;
    this.task = task;
    this.attempt = attempt;
    this.scope = scope;
    // A signal or a reminder has its own trace and identity, but the steps continue those of the
    // start.
    LoadedInstance.Caller origin = instance.origin().orElseThrow();
    TraceContext trace =
        origin.traceparent().flatMap(text -> TraceContext.parse(text, "")).orElse(delivery.trace());
    Tracing tracing = host.tracing();
    span =
        tracing == null
            ? null
            : tracing.start(plan.name() + " " + plan.describe(task), SpanKind.INTERNAL, trace);
    context =
        new CallContext(
            delivery.service(),
            delivery.operation(),
            delivery.caller(),
            delivery.priority(),
            delivery.deadlineNanos(),
            delivery.attempt(),
            span == null ? trace : span.set(INSTANCE, id).trace(),
            origin.identity().orElse(null),
            delivery.baggage(),
            scope,
            delivery.inherited());
  }

  CompletionStage<Done> start() {
    MeshSpan started = span;
    if (started == null) {
      return run();
    }
    return DONE.thenCompose(done -> started.runInScope(this::run))
        .whenComplete(
            (done, failure) -> {
              if (failure != null) {
                started.fail("step-failed", StageFailures.unwrap(failure).getClass().getName());
              }
              started.end();
            });
  }

  private CompletionStage<Done> run() {
    PlannedStep.Work work = plan.workOf(task.step());
    if (task.kind() != Task.Kind.STEP) {
      return perform(
          !(work instanceof Call call)
              ? null
              : task.kind() == Task.Kind.UNDO ? call.undo() : call.settle());
    }
    long turn = instance.position().turn();
    Optional<Instant> deadline = instance.position().deadline();
    if (work != null && deadline.isPresent()) {
      return host.remind(context, id, turn, deadline.get());
    }
    if (work instanceof Wait || work instanceof Delay) {
      return host.client(context).askWithStatus(BeginWait::new, id, turn);
    }
    Instant since = instance.position().since();
    Duration limit = work instanceof Call call ? call.limit() : null;
    boolean canceled = instance.cancellation().isPresent();
    if (canceled && limit == null && attempt.earlier() == EarlierAttempts.NONE) {
      return report(Outcome.NOT_STARTED, "canceled", null);
    }
    if (limit != null && (canceled || !host.clock().instant().isBefore(since.plus(limit)))) {
      return giveUp(canceled ? "canceled" : "gave up after " + limit);
    }
    return perform(work instanceof Call call ? call.action() : null);
  }

  private Object state() {
    return instance.state().orElseThrow().value();
  }

  private CompletionStage<Done> giveUp(String cause) {
    return report(
        attempt.isFirst() ? Outcome.NOT_STARTED : Outcome.UNKNOWN,
        cause + attempt.lastFailure(),
        null);
  }

  private CompletionStage<Done> perform(
      @Nullable Function2<Object, Object, @Nullable Object> action) {
    if (action == null) {
      scope.retry().markStuck();
      throw new IllegalStateException(
          WorkflowProtocol.MISSING_STEP
              + plan.describe(task)
              + ". Declare it again, with retired() or formerName(...) if necessary, or run 'meshctl workflows resolve'");
    }
    Duration pause = attempt.pauseAt(host.clock().instant());
    if (!pause.isZero()) {
      scope.delayRedelivery(pause);
      scope.delayRedelivery(MAX_PAUSE);
      return CompletableFuture.failedFuture(attempt.stillPaused());
    }
    executor.admit(plan.describe(task));
    scope.runWorkflowStep(attempt.earlier(), eventId, task.step());
    Object run = host.stepContext(context, id, task.step(), eventId, instance.position().reason());
    CompletionStage<@Nullable Object> result =
        WorkScope.delivering(context, span)
            .call(() -> StepResults.of(() -> action.apply(state(), run)))
            .thenCompose(scope.tells()::await);
    return result
        .handle(
            (value, failure) ->
                failure == null ? onSuccess(value) : onFailure(StageFailures.unwrap(failure)))
        .thenCompose(stage -> stage);
  }

  private CompletionStage<Done> onSuccess(@Nullable Object value) {
    attempt.onStarted();
    return report(Outcome.SUCCEEDED, "", plan.stateType().isInstance(value) ? value : null);
  }

  private CompletionStage<Done> onFailure(Throwable failure) {
    Optional<String> rejection = StepResults.rejectionOf(failure, attempt.earlier());
    if (task.kind() == Task.Kind.STEP) {
      if (plan.workOf(task.step()) instanceof Call call
          && call.limit() != null
          && StepResults.isInDoubt(failure, attempt.earlier())) {
        return report(Outcome.UNKNOWN, StepResults.describe(failure), null);
      }
      if (rejection.isPresent()) {
        return report(Outcome.REJECTED, rejection.get(), null);
      }
    }
    if (rejection.isEmpty() && !StepResults.hasNotStarted(failure)) {
      attempt.onStarted();
    }
    if (!scope.retryDelay().isZero()) {
      attempt.pauseUntil(host.clock().instant().plus(scope.retryDelay()));
      scope.delayRedelivery(MAX_PAUSE);
    }
    return CompletableFuture.failedFuture(failure);
  }

  private CompletionStage<Done> report(Outcome outcome, String detail, @Nullable Object state) {
    long turn = instance.position().turn();
    Optional<StateValue> next = Optional.ofNullable(state).map(StateValue::new);
    return host.client(context)
        .ask(replyTo -> new Report(id, turn, outcome, detail, next, replyTo));
  }
}
