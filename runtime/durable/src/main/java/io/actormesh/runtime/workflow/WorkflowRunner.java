package io.actormesh.runtime.workflow;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.replay.DeliveryExecutor;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.workflow.WorkflowEvent.Movement;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;
import io.actormesh.runtime.workflow.WorkflowProtocol.Load;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * The consumer of a workflow. It runs the task of each move, and reports its outcome, which becomes
 * the next move. A failure parks the instance, so the consumer's backoff repeats the task.
 */
public record WorkflowRunner(WorkflowPlan plan, WorkflowHost host) {

  private static final CompletionStage<Done> DONE = completedFuture(Done.done());

  /** Runs one attempt of the task to which an instance has moved. */
  public CompletionStage<?> handle(
      String id, String eventId, Movement moved, CallContext delivery, DeliveryExecutor executor) {
    DeliveryScope scope = requireNonNull(DeliveryScope.forCallFrom(delivery));

    if (moved.task().isEmpty()) {
      // The last move has removed the reminder, unless the wait was still scheduling it.
      return moved.endsWait() ? host.cancelReminder(delivery, id) : DONE;
    }
    Task task = moved.task().orElseThrow();
    TaskDelivery attempt = new TaskDelivery(id, eventId, moved, task, scope, executor);
    return DONE.thenCompose(done -> executor.reserve(plan.describe(task), moved.stateBytes()))
        .thenCompose(done -> host.client(delivery).ask(Load::new, id))
        // The consumer's threads may block.
        .thenComposeAsync(
            instance ->
                instance.position().turn() == moved.turn()
                    ? new TaskRun(this, attempt, instance, delivery).start()
                    : DONE,
            executor)
        .exceptionally(
            failure -> {
              if (scope.workflowStep() == null) {
                scope.retry().markUnstarted();
              }
              throw TaskFailure.of(plan.describe(task), StageFailures.unwrap(failure));
            });
  }
}
