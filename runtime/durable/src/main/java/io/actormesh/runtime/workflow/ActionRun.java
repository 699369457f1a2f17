package io.actormesh.runtime.workflow;

import static io.actormesh.runtime.workflow.RetrySchedule.MAX_PAUSE;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.context.WorkScope;
import io.actormesh.runtime.failure.RetryLater;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.failure.TooLarge;
import io.actormesh.runtime.replay.ActionEffects;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.replay.EarlierAttempts;
import io.actormesh.runtime.replay.EffectLog;
import io.actormesh.runtime.replay.HandlerOutcome;
import io.actormesh.runtime.time.LogThrottle;
import io.actormesh.runtime.tracing.MeshSpan;
import io.actormesh.runtime.workflow.AttemptRules.Action;
import io.actormesh.runtime.workflow.AttemptRules.Verdict;
import io.actormesh.runtime.workflow.PlannedStep.Call;
import io.actormesh.runtime.workflow.WorkflowInstance.Outcome;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;
import io.actormesh.runtime.workflow.WorkflowProtocol.Command;
import io.actormesh.runtime.workflow.WorkflowProtocol.Report;
import io.actormesh.runtime.workflow.WorkflowProtocol.ReportFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.japi.function.Function2;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one attempt of an action, and carries out the verdict of the {@link AttemptRules}. */
final class ActionRun {

  private static final Logger LOG = LoggerFactory.getLogger(WorkflowRunner.class);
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
  private final FailureReport failures;
  private final LogThrottle logThrottle;

  /** Whether the action has an outcome, after which a timeout is not its failure. */
  private volatile boolean returned;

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
    this.logThrottle = runner.logThrottle();
    this.failures = FailureReport.of(plan, delivery);
    AttemptRules ofTurn =
        AttemptRules.of(actionOf(delivery, step), scope.attempt(), delivery.move().tenure());
    this.rules = delivery.move().failures().map(it -> ofTurn.after(it.facts())).orElse(ofTurn);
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
      return end(
          outcomeOf(verdict), canceled ? "canceled" : "gave up after " + limit, lastFailure());
    }
    if (canceled
        && (failures.schedule().delays() != null || delivery.move().failures().isPresent())
        && plan.hasNothingToCompensate(instance.position())) {
      return end(Outcome.ABANDONED, "canceled", lastFailure());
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
    EffectLog log = delivery.beginAction(instance, rules);
    if (failures.schedule().delays() != null) {
      delivery.executor().onTimeout(this::onTimeout);
    }
    Object state = instance.state().orElseThrow().value();
    Object run =
        host.stepContext(
            context,
            delivery.id(),
            task.step(),
            log::readKey,
            instance.position().reason(),
            failures.number());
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
    returned = true;
    scope.retry().setEffectCall(ActionEffects.ANY_CALL);
    Optional<StateValue> state =
        Optional.ofNullable(value).filter(plan.stateType()::isInstance).map(StateValue::new);
    return report(Outcome.SUCCEEDED, "", "", state)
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
    returned = true;
    ActionFailure kind = ActionFailure.of(failure, log.isFailureOfCall(failure));
    boolean mayHaveEffect = AttemptRules.mayHaveEffect(kind, effects);
    if (!mayHaveEffect) {
      scope.retry().markUnstarted();
    }
    Verdict verdict = rules.afterFailure(kind, effects);
    if (verdict == Verdict.REJECTED || verdict == Verdict.SETTLE) {
      return end(outcomeOf(verdict), StepResults.reasonOf(failure), "");
    }
    Throwable described = verdict == Verdict.STUCK ? TaskFailure.inDoubt(name(), failure) : failure;
    if (!failures.schedule().stores(failure, scope.retryDelay())) {
      if (verdict == Verdict.STUCK) {
        scope.retry().markStuck();
      }
      return backOff(failure, described);
    }
    HandlerOutcome.attribute(scope, failure);
    return storeFailure(failure, described, mayHaveEffect)
        .exceptionallyCompose(unstored -> backOff(failure, unstored));
  }

  /** Leaves the next attempt to the consumer, after the delay that has been requested. */
  private CompletionStage<Done> backOff(Throwable failure, Throwable described) {
    Duration delay = RetrySchedule.requested(failure, scope.retryDelay());
    if (!delay.isZero()) {
      scope.retry().setNotBefore(host.clock().instant().plus(delay));
      scope.delayRedelivery(delay);
      scope.delayRedelivery(MAX_PAUSE);
    }
    return failedFuture(described);
  }

  /** If this report is lost, the consumer repeats the attempt, as after a crash. */
  private void onTimeout() {
    if (!returned) {
      TaskFailure late = TaskFailure.late(name());
      var unused = completedFuture(late).thenCompose(it -> storeFailure(it, it, true));
    }
  }

  private CompletionStage<Done> storeFailure(
      Throwable failure, Throwable described, boolean mayHaveEffect) {
    // After the timeout, another attempt of this turn may have started.
    EarlierAttempts earlier = mayHaveEffect || isOver() ? EarlierAttempts.STARTED : rules.earlier();
    FailedAttempts all = failures.after(failure, earlier, host.clock().instant());
    String detail = StepResults.printable(TaskFailure.of(name(), described).toString());
    if (span != null) {
      span.fail("step-failed", failure.getClass().getName());
    }
    long omitted =
        failure instanceof RetryLater ? -1 : logThrottle.tryAcquire(Ticker.system().nowNanos());
    if (omitted >= 0) {
      LOG.warn(
          "Attempt {} of the {} in workflow {} has failed ({} more failures since the last message)",
          all.count(),
          name(),
          plan.name(),
          omitted,
          failure);
    }
    return send(replyTo -> new ReportFailure(delivery.id(), turn(), all, detail, replyTo));
  }

  private static Outcome outcomeOf(Verdict verdict) {
    return switch (verdict) {
      case NOT_STARTED -> Outcome.NOT_STARTED;
      case REJECTED -> Outcome.REJECTED;
      case SETTLE, RUN, STUCK -> Outcome.UNKNOWN;
    };
  }

  /** Ends a step without success, unless a later attempt may have started in the meantime. */
  private CompletionStage<Done> end(Outcome outcome, String detail, String note) {
    return isOver()
        ? failedFuture(TaskFailure.late(name()))
        : report(outcome, detail, note, Optional.empty());
  }

  private CompletionStage<Done> report(
      Outcome outcome, String detail, String note, Optional<StateValue> state) {
    return send(
        replyTo -> new Report(delivery.id(), turn(), outcome, detail, note, state, replyTo));
  }

  private CompletionStage<Done> send(Function<ActorRef<Done>, Command> report) {
    // In another history of the database, the turn can belong to another task.
    return scope.isAbandoned()
        ? failedFuture(new IllegalStateException(DeliveryScope.ABANDONED))
        : host.client(context).ask(report);
  }

  private long turn() {
    return delivery.move().turn();
  }

  /** Returns whether the attempt has timed out, so that the consumer may start the next one. */
  private boolean isOver() {
    return Ticker.system().nowNanos() - context.deadlineNanos() >= 0;
  }

  /** Returns the previous attempt's error, or an empty string. */
  private String lastFailure() {
    String error = scope.attempt().lastError();
    return StepResults.printable(error.substring(0, Math.min(error.length(), MAX_QUOTED_LENGTH)));
  }

  private String name() {
    return plan.describe(task);
  }
}
