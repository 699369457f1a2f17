package io.actormesh.runtime.workflow;

import io.actormesh.runtime.replay.EarlierAttempts;
import io.actormesh.runtime.workflow.PlannedStep.Delay;
import io.actormesh.runtime.workflow.PlannedStep.Wait;
import io.actormesh.runtime.workflow.WorkflowInstance.Outcome;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The moves of an instance between two attempts of its task. They have no side effects. */
record RetryMoves(WorkflowPlan plan, WorkflowInstance instance, Instant now) {

  /** Returns the move after a failed attempt, which also applies an earlier cancellation. */
  Move fail(FailedAttempts failures, String detail) {
    Move move = move();
    move.noteFailure(detail);
    return instance
        .cancellation()
        .flatMap(text -> endCanceled(move, failures, text))
        .orElseGet(() -> move.awaitRetry(failures));
  }

  /** Ends the step, or returns empty if it must have its outcome first. */
  Optional<Move> cancel(String text) {
    return endCanceled(move(), instance.failures().orElseThrow(), text);
  }

  private Optional<Move> endCanceled(Move move, FailedAttempts failures, String text) {
    if (current().kind() != Task.Kind.STEP) {
      return Optional.empty();
    }
    if (plan.limitOf(current()).isPresent()) {
      return Optional.of(move.cancel(Outcome.UNKNOWN, text));
    }
    if (failures.facts().earlier() == EarlierAttempts.NONE) {
      return Optional.of(move.cancel(Outcome.CANCELED, text));
    }
    return plan.hasNothingToCompensate(instance.position())
        ? Optional.of(move.cancel(Outcome.ABANDONED, text))
        : Optional.empty();
  }

  /** Makes the next attempt due, unless this release has turned the step into a wait. */
  Move resume() {
    PlannedStep.Work work = plan.workOf(current().step());
    return current().kind() == Task.Kind.STEP && (work instanceof Wait || work instanceof Delay)
        ? move().restart()
        : move().resume();
  }

  /** Uses the limit of this release, which may differ from the one that has set the deadline. */
  Move due(Instant deadline) {
    FailedAttempts failures = instance.failures().orElseThrow();
    Instant time = now.isAfter(deadline) ? now : deadline;
    Optional<Duration> reached =
        plan.limitOf(current())
            .filter(limit -> !time.isBefore(instance.position().since().plus(limit)));
    if (reached.isPresent()) {
      return move().end(Outcome.UNKNOWN, "gave up after " + reached.get());
    }
    return failures.next().filter(next -> !next.isAfter(time)).isPresent()
        ? resume()
        : move().awaitRetry(failures);
  }

  private Task current() {
    return instance.position().task().orElseThrow();
  }

  private Move move() {
    return new Move(plan, instance, now);
  }
}
