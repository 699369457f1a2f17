package io.actormesh.runtime.workflow;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.workflow.WorkflowEvent.Moved;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;
import io.actormesh.runtime.workflow.WorkflowProtocol.Load;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.Done;

/**
 * The consumer of a workflow. It runs the task of each move, and reports its outcome, which becomes
 * the next move. A failure parks the instance, so the consumer's backoff repeats the task.
 */
public record WorkflowRunner(
    WorkflowPlan plan, WorkflowHost host, long process, RecentMoves recent) {

  private static final CompletionStage<Done> DONE = completedFuture(Done.done());

  /** Runs one attempt of the task to which an instance has moved. */
  public CompletionStage<?> handle(
      String id, String eventId, Moved moved, CallContext delivery, Executor executor) {
    DeliveryScope scope = requireNonNull(DeliveryScope.forCallFrom(delivery));

    StepAttempt attempt = new StepAttempt(scope.retry(), moved.process() == process);
    CompletionStage<Done> ready = moved.endsWait() ? host.cancelReminder(delivery, id) : DONE;
    if (moved.position().task().isEmpty()) {
      return ready;
    }
    Task task = moved.position().task().orElseThrow();
    return ready
        .thenCompose(done -> load(id, moved, attempt, delivery))
        // The consumer's threads may block, and it repeats no task whose thread is still blocked.
        .thenComposeAsync(
            instance ->
                instance.position().turn() == moved.position().turn()
                    ? new TaskRun(this, id, eventId, instance, task, attempt, delivery, scope)
                        .start()
                    : DONE,
            executor)
        .exceptionally(
            failure -> {
              throw attempt.failure(plan.describe(task), StageFailures.unwrap(failure));
            });
  }

  private CompletionStage<WorkflowInstance> load(
      String id, Moved moved, StepAttempt attempt, CallContext delivery) {
    Optional<WorkflowInstance> known =
        attempt.isFirst() ? recent.take(id, moved.position().turn()) : Optional.empty();
    return known.isPresent()
        ? completedFuture(known.get())
        : host.client(delivery).ask(Load::new, id);
  }
}
