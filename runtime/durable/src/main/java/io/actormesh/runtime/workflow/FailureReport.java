package io.actormesh.runtime.workflow;

import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.runtime.replay.EarlierAttempts;
import io.actormesh.runtime.replay.RetryState;
import io.actormesh.runtime.workflow.PlannedStep.Call;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;
import java.time.Instant;
import java.util.Optional;

/**
 * Derives the stored form of an attempt's failure.
 *
 * @param number the number of the attempt, from 1
 */
record FailureReport(TaskDelivery delivery, RetrySchedule schedule, int number) {

  static FailureReport of(WorkflowPlan plan, TaskDelivery delivery) {
    Task task = delivery.task();
    Optional<FailedAttempts> earlier = delivery.move().failures();
    int used = earlier.map(FailedAttempts::scheduled).orElse(0);
    // The keys of a task in format 1 depend on its event, so it must not move.
    RetrySchedule schedule =
        delivery.isFormat1()
            ? new RetrySchedule(null, RetrySchedule.MAX_RETRIES)
            : new RetrySchedule(
                task.kind() == Task.Kind.STEP && plan.workOf(task.step()) instanceof Call call
                    ? call.retries()
                    : null,
                used);
    // With a schedule, the failures that only the consumer has recorded are not the action's.
    int unstored = schedule.delays() == null ? delivery.scope().attempt().failures() : 0;
    return new FailureReport(
        delivery, schedule, earlier.map(FailedAttempts::count).orElse(0) + unstored + 1);
  }

  /**
   * Returns the task's failures including this one.
   *
   * @param earlier the knowledge that the next attempt has about this one and all before it
   */
  FailedAttempts after(Throwable failure, EarlierAttempts earlier, Instant now) {
    DeliveryScope scope = delivery.scope();
    RetryState state = scope.retry().state();
    return new FailedAttempts(
        delivery.move().failures().map(FailedAttempts::firstTurn).orElse(delivery.move().turn()),
        number,
        schedule.used() + 1,
        StepResults.errorOf(failure),
        schedule.delayAfter(failure, scope.retryDelay()).map(now::plus),
        new FailedAttempts.Facts(
            earlier,
            state.effectCall(),
            scope.attempt().failures() + 1,
            Optional.ofNullable(state.call()),
            state.reuses()));
  }
}
