package io.actormesh.runtime.workflow;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.replay.DeliveryExecutor;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.time.LogThrottle;
import io.actormesh.runtime.time.Timers;
import io.actormesh.runtime.workflow.WorkflowEvent.Advanced;
import io.actormesh.runtime.workflow.WorkflowEvent.Movement;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;
import io.actormesh.runtime.workflow.WorkflowProtocol.Due;
import io.actormesh.runtime.workflow.WorkflowProtocol.Load;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * The consumer of a workflow. It runs the task of each move, and reports its outcome, which becomes
 * the next move. So does a failure that the {@link RetrySchedule} stores. Any other parks the
 * instance, and the consumer's backoff repeats the task.
 *
 * @param logThrottle the limit on the log messages about stored failures
 */
public record WorkflowRunner(WorkflowPlan plan, WorkflowHost host, LogThrottle logThrottle) {

  private static final CompletionStage<Done> DONE = completedFuture(Done.done());

  /** The delay up to which a timer ends the wait for a retry, because reminders are polled. */
  private static final Duration SHORT_DELAY = Duration.ofSeconds(2);

  public WorkflowRunner(WorkflowPlan plan, WorkflowHost host) {
    this(plan, host, new LogThrottle(Duration.ofSeconds(10), Ticker.system().nowNanos()));
  }

  /** Runs one attempt of the task to which an instance has moved. */
  public CompletionStage<?> handle(
      String id, String eventId, Movement moved, CallContext delivery, DeliveryExecutor executor) {
    DeliveryScope scope = requireNonNull(DeliveryScope.forCallFrom(delivery));

    if (moved.task().isEmpty()) {
      // The last move has removed the reminder, unless the wait was still scheduling it.
      return moved.endsWait() ? host.cancelReminder(delivery, id) : DONE;
    }
    if (moved instanceof Advanced move && move.isBetweenAttempts()) {
      return move.deadline()
          .map(time -> awaitRetry(id, move, time, delivery))
          .orElseGet(() -> host.cancelReminder(delivery, id));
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

  private CompletionStage<Done> awaitRetry(
      String id, Advanced move, Instant time, CallContext delivery) {
    long turn = move.turn();
    Duration delay = Duration.between(host.clock().instant(), time);
    if (delay.abs().compareTo(SHORT_DELAY) < 0) {
      // The reminder covers a crash or a failed call, and the entity ignores the second message.
      Timers.system()
          .schedule(
              delay, () -> DONE.thenCompose(done -> host.client(delivery).ask(Due::new, id, turn)));
    }
    return host.remind(delivery, id, turn, move.lane(), time);
  }
}
