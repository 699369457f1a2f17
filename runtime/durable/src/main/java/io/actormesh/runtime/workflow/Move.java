package io.actormesh.runtime.workflow;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.workflow.PlannedStep.Call;
import io.actormesh.runtime.workflow.PlannedStep.Wait;
import io.actormesh.runtime.workflow.WorkflowEvent.Moved;
import io.actormesh.runtime.workflow.WorkflowEvent.Received;
import io.actormesh.runtime.workflow.WorkflowInstance.HistoryEntry;
import io.actormesh.runtime.workflow.WorkflowInstance.Origin;
import io.actormesh.runtime.workflow.WorkflowInstance.Outcome;
import io.actormesh.runtime.workflow.WorkflowInstance.Phase;
import io.actormesh.runtime.workflow.WorkflowInstance.Position;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.util.ByteString;

/** Computes the event with which an instance moves on. It has no side effects. Not thread-safe. */
final class Move {

  private static final int MAX_DETAIL_LENGTH = 1_000;

  private final WorkflowPlan plan;
  private final WorkflowInstance from;
  private final Instant now;
  private final Deque<Task> undo;
  private final List<HistoryEntry> history = new ArrayList<>();
  private Deque<Task> todo;
  private Optional<Origin> origin = Optional.empty();
  private Optional<StateValue> newState = Optional.empty();
  private Optional<Received> signal = Optional.empty();
  private boolean compensating;
  private String reason;
  private Instant since;

  Move(WorkflowPlan plan, WorkflowInstance from, Instant now) {
    this.plan = plan;
    this.from = from;
    this.now = now;
    this.todo = new ArrayDeque<>(from.position().todo());
    this.undo = new ArrayDeque<>(from.position().undo());
    this.compensating = from.position().phase() == Phase.COMPENSATING;
    this.reason = from.position().reason();
    this.since = from.position().since();
  }

  static String shorten(String detail) {
    return detail.length() <= MAX_DETAIL_LENGTH ? detail : detail.substring(0, MAX_DETAIL_LENGTH);
  }

  @CanIgnoreReturnValue
  Move start(Origin start) {
    origin = Optional.of(start);
    todo = new ArrayDeque<>(plan.tasks());
    since = now;
    return this;
  }

  /** Adds the signal of the current step. */
  @CanIgnoreReturnValue
  Move receive(Received received) {
    signal = Optional.of(received);
    return this;
  }

  /** Ends the current task. */
  @CanIgnoreReturnValue
  Move end(Outcome outcome, String detail, Optional<StateValue> state) {
    Task task = todo.removeFirst();
    history.add(new HistoryEntry(task, outcome, since, now, shorten(detail)));
    since = now;
    newState = state.or(() -> newState);
    if (compensating) {
      return this;
    }
    if (outcome == Outcome.UNKNOWN) {
      undo.addFirst(new Task(task.step(), Task.Kind.SETTLE));
    } else if (outcome == Outcome.SUCCEEDED
        && plan.workOf(task.step()) instanceof Call call
        && call.undo() != null) {
      undo.addFirst(new Task(task.step(), Task.Kind.UNDO));
    }
    // After its last step, an instance has completed, and a cancellation has come too late.
    if (outcome != Outcome.SUCCEEDED || (from.cancellation().isPresent() && !todo.isEmpty())) {
      compensate(
          from.cancellation()
              .map(text -> "canceled: " + text)
              .orElse(
                  (outcome == Outcome.CANCELED ? "canceled" : plan.nameOf(task.step()))
                      + ": "
                      + detail));
    }
    return this;
  }

  private void compensate(String cause) {
    compensating = true;
    reason = shorten(cause);
    todo = new ArrayDeque<>(undo);
    undo.clear();
  }

  /** Returns the event, after passing all waits whose signals have arrived. */
  Moved toEvent(long turn, long process) {
    boolean passed = true;
    while (passed && !compensating && !todo.isEmpty()) {
      passed = passIfSignaled(todo.getFirst().step());
    }
    Phase phase =
        compensating
            ? (todo.isEmpty() ? Phase.COMPENSATED : Phase.COMPENSATING)
            : (todo.isEmpty() ? Phase.COMPLETED : Phase.RUNNING);
    boolean waiting = phase == Phase.RUNNING && isWait(plan, todo.getFirst());
    Position position =
        new Position(turn, phase, List.copyOf(todo), List.copyOf(undo), waiting, since, reason);
    return new Moved(
        position, origin, newState, signal, List.copyOf(history), isWaiting(plan, from), process);
  }

  static boolean isWaiting(WorkflowPlan plan, WorkflowInstance instance) {
    Position position = instance.position();
    return position
        .task()
        .filter(task -> plan.workOf(task.step()) == null ? position.waiting() : isWait(plan, task))
        .isPresent();
  }

  private static boolean isWait(WorkflowPlan plan, Task task) {
    PlannedStep.Work work = plan.workOf(task.step());
    return task.kind() == Task.Kind.STEP && work != null && !(work instanceof Call);
  }

  private boolean passIfSignaled(String step) {
    ByteString value =
        signal
            .filter(it -> it.step().equals(step))
            .map(Received::value)
            .orElse(from.signals().get(step));
    if (value == null || !(plan.workOf(step) instanceof Wait wait)) {
      return false;
    }
    Object state =
        newState.or(() -> origin.map(Origin::input)).or(from::state).orElseThrow().value();
    try {
      Object merged = wait.merge().apply(plan.copy(state), plan.decodeSignal(step, value));
      end(Outcome.SUCCEEDED, "", Optional.of(new StateValue(merged)));
    } catch (StatusReply.ErrorMessage rejection) {
      end(Outcome.REJECTED, String.valueOf(rejection.getMessage()), Optional.empty());
    } catch (RuntimeException | LinkageError | AssertionError failure) {
      if (signal.filter(it -> it.step().equals(step)).isPresent()) {
        // The sender can still correct the value.
        throw failure;
      }
      // The previous outcome must be stored. The consumer repeats the merge, and reports its
      // failure.
      return false;
    }
    return true;
  }
}
