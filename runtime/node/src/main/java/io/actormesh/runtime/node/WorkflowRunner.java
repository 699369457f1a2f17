package io.actormesh.runtime.node;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.workflow.RecentMoves;
import io.actormesh.runtime.workflow.StepAttempt;
import io.actormesh.runtime.workflow.WorkflowEvent.Moved;
import io.actormesh.runtime.workflow.WorkflowInstance;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;
import io.actormesh.runtime.workflow.WorkflowProtocol;
import io.actormesh.runtime.workflow.WorkflowProtocol.Load;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.Done;

/**
 * The consumer of a workflow. It runs the task of each move, and reports its outcome, which becomes
 * the next move. A failure parks the instance, so the consumer's backoff repeats the task.
 */
record WorkflowRunner(Workflow<?> workflow, NodeClients node, long process, RecentMoves recent)
    implements HandlerProcessor.Handler<Moved> {

  private static final CompletionStage<Done> DONE = completedFuture(Done.done());

  @Override
  public CompletionStage<?> handle(
      Event<Moved> event, ServiceClients clients, CallContext delivery, Executor executor) {
    DeliveryScope scope = requireNonNull(DeliveryScope.forCallFrom(delivery));
    Moved moved = event.value();
    StepAttempt attempt = new StepAttempt(scope.attempt(), moved.process() == process);
    CompletionStage<Done> ready =
        moved.endsWait()
            ? clients.reminders(workflow.contract()).cancel(event.key(), WorkflowProtocol.REMINDER)
            : DONE;
    if (moved.position().task().isEmpty()) {
      return ready;
    }
    Task task = moved.position().task().orElseThrow();
    return ready
        .thenCompose(done -> load(event, attempt, clients))
        // The consumer's threads may block, and it repeats no task whose thread is still blocked.
        .thenComposeAsync(
            instance ->
                instance.position().turn() == moved.position().turn()
                    ? new TaskRun(this, event, instance, task, attempt, delivery, scope).start()
                    : DONE,
            executor)
        .exceptionally(
            failure -> {
              throw attempt.failure(workflow.plan().describe(task), StageFailures.unwrap(failure));
            });
  }

  private CompletionStage<WorkflowInstance> load(
      Event<Moved> event, StepAttempt attempt, ServiceClients clients) {
    Optional<WorkflowInstance> known =
        attempt.isFirst()
            ? recent.take(event.key(), event.value().position().turn())
            : Optional.empty();
    return known.isPresent()
        ? completedFuture(known.get())
        : clients.client(workflow.contract()).ask(Load::new, event.key());
  }
}
