package io.actormesh.runtime.workflow;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.context.WorkScope;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.failure.TooLarge;
import io.actormesh.runtime.replay.ActionEffects;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.replay.EffectLog;
import io.actormesh.runtime.tracing.MeshSpan;
import io.actormesh.runtime.workflow.AttemptRules.Action;
import io.actormesh.runtime.workflow.AttemptRules.Verdict;
import io.actormesh.runtime.workflow.PlannedStep.Call;
import io.actormesh.runtime.workflow.WorkflowInstance.Outcome;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;
import io.actormesh.runtime.workflow.WorkflowProtocol.Report;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.japi.function.Function2;
import org.jspecify.annotations.Nullable;

/** Runs one attempt of an action, and carries out the verdict of the {@link AttemptRules}. */
final class ActionRun {

  /** The longest time for which a pause between attempts hides a limit or a cancellation. */
  private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

  private static final int MAX_QUOTED_LENGTH = 300;

  private final WorkflowPlan plan;
  private final WorkflowHost host;
  private final TaskDelivery delivery;
  private final LoadedInstance instance;
  private final CallContext context;
  private final @Nullable MeshSpan span;
  private final DeliveryScope scope;
  private final Task task;

  /** The step of the task, or null if this release lacks it. */
  private final @Nullable Call step;

  private final AttemptRules rules;

  ActionRun(
      WorkflowRunner runner,
      TaskDelivery delivery,
      LoadedInstance instance,
      CallContext context,
      @Nullable MeshSpan span) {
    this.plan = runner.plan();
    this.host = runner.host();
    this.delivery = delivery;
    this.instance = instance;
    this.context = context;
    this.span = span;
    this.scope = delivery.scope();
    this.task = delivery.task();
    this.step = plan.workOf(task.step()) instanceof Call call ? call : null;
    this.rules =
        AttemptRules.of(actionOf(delivery, step), scope.attempt(), delivery.move().tenure());
  }

  private static Action actionOf(TaskDelivery delivery, @Nullable Call step) {
    if (delivery.task().kind() != Task.Kind.STEP) {
      return Action.COMPENSATION;
    }
    if (step == null) {
      return Action.STEP;
    }
    if (step.limit() == null) {
      return step.undo() == null || delivery.isFormat1() ? Action.STEP : Action.UNDOABLE_STEP;
    }
    return delivery.isFormat1() ? Action.LIMITED_STEP_OF_FORMAT_1 : Action.LIMITED_STEP;
  }

  CompletionStage<Done> start() {
    Instant now = host.clock().instant();
    Duration limit = step == null ? null : step.limit();
    boolean canceled = instance.cancellation().isPresent();
    boolean limitReached = limit != null && !now.isBefore(instance.position().since().plus(limit));
    Verdict verdict = rules.beforeAction(canceled, limitReached);
    if (verdict != Verdict.RUN) {
      return end(verdict, (canceled ? "canceled" : "gave up after " + limit) + lastFailure());
    }
    Function2<Object, Object, @Nullable Object> action = action();
    if (action == null) {
      scope.retry().markStuck();
      return failedFuture(TaskFailure.missing(name()));
    }
    Instant notBefore = scope.attempt().retry().notBefore();
    if (now.isBefore(notBefore) && !scope.attempt().forced()) {
      scope.delayRedelivery(Duration.between(now, notBefore));
      scope.delayRedelivery(MAX_PAUSE);
      return failedFuture(TaskFailure.repeating(scope.attempt().lastError()));
    }
    scope.retry().setNotBefore(Instant.EPOCH);
    return isOver() ? failedFuture(TaskFailure.late(name())) : perform(action);
  }

  private @Nullable Function2<Object, Object, @Nullable Object> action() {
    if (step == null) {
      return null;
    }
    return switch (task.kind()) {
      case STEP -> step.action();
      case UNDO -> step.undo();
      case SETTLE -> step.settle();
    };
  }

  private CompletionStage<Done> perform(Function2<Object, Object, @Nullable Object> action) {
    delivery.executor().admit(name());
    EffectLog log = delivery.beginAction(instance, rules.earlier());
    Object state = instance.state().orElseThrow().value();
    Object run =
        host.stepContext(
            context, delivery.id(), task.step(), log::readKey, instance.position().reason());
    CompletionStage<@Nullable Object> result =
        WorkScope.delivering(context, span)
            .call(() -> StepResults.of(() -> action.apply(state, run)))
            .thenCompose(scope.tells()::await);
    return result
        .handle(
            (value, thrown) ->
                thrown == null
                    ? onSuccess(value)
                    : log.close()
                        .thenCompose(
                            effects -> onFailure(StageFailures.unwrap(thrown), log, effects)))
        .thenCompose(stage -> stage);
  }

  /** Stores a success at any time, because the entity ignores the outcome of an earlier turn. */
  private CompletionStage<Done> onSuccess(@Nullable Object value) {
    scope.retry().setEffectCall(ActionEffects.ANY_CALL);
    Optional<StateValue> state =
        Optional.ofNullable(value).filter(plan.stateType()::isInstance).map(StateValue::new);
    return report(Outcome.SUCCEEDED, "", state)
        .exceptionallyCompose(
            thrown -> {
              if (!(StageFailures.unwrap(thrown) instanceof TooLarge refusal)) {
                return failedFuture(thrown);
              }
              scope.retry().markStuck();
              scope.delayRedelivery(MAX_PAUSE);
              return failedFuture(TaskFailure.tooLarge(name(), refusal));
            });
  }

  private CompletionStage<Done> onFailure(Throwable failure, EffectLog log, ActionEffects effects) {
    ActionFailure kind = ActionFailure.of(failure, log.isFailureOfCall(failure));
    if (!AttemptRules.mayHaveEffect(kind, effects)) {
      scope.retry().markUnstarted();
    }
    Verdict verdict = rules.afterFailure(kind, effects);
    if (verdict == Verdict.REJECTED || verdict == Verdict.SETTLE) {
      return end(verdict, StepResults.reasonOf(failure));
    }
    if (!scope.retryDelay().isZero()) {
      scope.retry().setNotBefore(host.clock().instant().plus(scope.retryDelay()));
      scope.delayRedelivery(MAX_PAUSE);
    }
    if (verdict == Verdict.STUCK) {
      scope.retry().markStuck();
      return failedFuture(TaskFailure.inDoubt(name(), failure));
    }
    return failedFuture(failure);
  }

  /** Ends a step without success, unless a later attempt may have started in the meantime. */
  private CompletionStage<Done> end(Verdict verdict, String detail) {
    Outcome outcome =
        switch (verdict) {
          case NOT_STARTED -> Outcome.NOT_STARTED;
          case REJECTED -> Outcome.REJECTED;
          case SETTLE, RUN, STUCK -> Outcome.UNKNOWN;
        };
    return isOver()
        ? failedFuture(TaskFailure.late(name()))
        : report(outcome, detail, Optional.empty());
  }

  private CompletionStage<Done> report(Outcome outcome, String detail, Optional<StateValue> state) {
    // In another history of the database, the turn can belong to another task.
    if (scope.isAbandoned()) {
      return failedFuture(new IllegalStateException(DeliveryScope.ABANDONED));
    }
    long turn = delivery.move().turn();
    return host.client(context)
        .ask(replyTo -> new Report(delivery.id(), turn, outcome, detail, state, replyTo));
  }

  /** Returns whether the attempt has timed out, so that the consumer may start the next one. */
  private boolean isOver() {
    return Ticker.system().nowNanos() - context.deadlineNanos() >= 0;
  }

  /** Returns a sentence with the previous attempt's error, or an empty string. */
  private String lastFailure() {
    String error = scope.attempt().lastError();
    return error.isEmpty()
        ? ""
        : ". " + error.substring(0, Math.min(error.length(), MAX_QUOTED_LENGTH));
  }

  private String name() {
    return plan.describe(task);
  }
}
