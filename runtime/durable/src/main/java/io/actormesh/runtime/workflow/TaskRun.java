package io.actormesh.runtime.workflow;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.tracing.MeshSpan;
import io.actormesh.runtime.tracing.Tracing;
import io.actormesh.runtime.workflow.PlannedStep.Delay;
import io.actormesh.runtime.workflow.PlannedStep.Wait;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;
import io.actormesh.runtime.workflow.WorkflowProtocol.BeginWait;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.SpanKind;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;

/** One attempt of a workflow instance's current task, with the identity and trace of its start. */
final class TaskRun {

  private static final CompletionStage<Done> DONE = completedFuture(Done.done());
  private static final AttributeKey<String> INSTANCE =
      AttributeKey.stringKey("mesh.workflow.instance");

  private final WorkflowRunner runner;
  private final TaskDelivery attempt;
  private final LoadedInstance instance;
  private final @Nullable MeshSpan span;
  private final CallContext context;

  TaskRun(
      WorkflowRunner runner, TaskDelivery attempt, LoadedInstance instance, CallContext delivery) {
    this.runner = runner;
    this.attempt = attempt;
    this.instance = instance;
    WorkflowPlan plan = runner.plan();
    // A signal or a reminder has its own trace and identity, but the steps continue those of the
    // start.
    LoadedInstance.Caller origin = instance.origin().orElseThrow();
    TraceContext trace =
        origin.traceparent().flatMap(text -> TraceContext.parse(text, "")).orElse(delivery.trace());
    Tracing tracing = runner.host().tracing();
    span =
        tracing == null
            ? null
            : tracing.start(
                plan.name() + " " + plan.describe(attempt.task()), SpanKind.INTERNAL, trace);
    context =
        new CallContext(
            delivery.service(),
            delivery.operation(),
            delivery.caller(),
            delivery.priority(),
            delivery.deadlineNanos(),
            delivery.attempt(),
            span == null ? trace : span.set(INSTANCE, attempt.id()).trace(),
            origin.identity().orElse(null),
            delivery.baggage(),
            attempt.scope(),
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
    Task task = attempt.task();
    PlannedStep.Work work =
        task.kind() == Task.Kind.STEP ? runner.plan().workOf(task.step()) : null;
    long turn = instance.position().turn();
    Optional<Instant> deadline = instance.position().deadline();
    if (work != null && deadline.isPresent()) {
      return runner
          .host()
          .remind(context, attempt.id(), turn, attempt.move().lane(), deadline.get());
    }
    if (work instanceof Wait || work instanceof Delay) {
      return runner.host().client(context).askWithStatus(BeginWait::new, attempt.id(), turn);
    }
    return new ActionRun(runner, attempt, instance, context, span).start();
  }
}
