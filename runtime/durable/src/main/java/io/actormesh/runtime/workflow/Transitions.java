package io.actormesh.runtime.workflow;

import io.actormesh.runtime.workflow.PlannedStep.Delay;
import io.actormesh.runtime.workflow.PlannedStep.Wait;
import io.actormesh.runtime.workflow.WorkflowEvent.Noted;
import io.actormesh.runtime.workflow.WorkflowEvent.Received;
import io.actormesh.runtime.workflow.WorkflowInstance.HistoryEntry;
import io.actormesh.runtime.workflow.WorkflowInstance.Origin;
import io.actormesh.runtime.workflow.WorkflowInstance.Outcome;
import io.actormesh.runtime.workflow.WorkflowInstance.Phase;
import io.actormesh.runtime.workflow.WorkflowInstance.Position;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;
import io.actormesh.runtime.workflow.WorkflowProtocol.Report;
import io.actormesh.runtime.workflow.WorkflowProtocol.Resolve;
import io.actormesh.runtime.workflow.WorkflowProtocol.SignalReply;
import io.actormesh.runtime.workflow.WorkflowProtocol.SignalValue;
import java.time.Instant;
import java.util.Optional;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.util.ByteString;

/**
 * The decisions of one command to a workflow instance. Each returns the event to store, if any, and
 * has no side effects. A rejection is a {@link StatusReply.ErrorMessage}.
 *
 * @param turn the sequence number of the event to store
 * @param process the number of the node's process
 */
public record Transitions(
    WorkflowPlan plan, WorkflowInstance instance, Instant now, long turn, long process) {

  /** The result of a signal. */
  public record Signaled(SignalReply reply, Optional<WorkflowEvent> event) {}

  public Optional<WorkflowEvent> start(Origin origin) {
    if (!instance.exists()) {
      return finish(move().start(origin));
    }
    Object input = instance.origin().orElseThrow().input().value();
    plan.difference(plan.asStored(input), plan.asStored(origin.input().value()))
        .ifPresent(
            difference -> {
              throw new StatusReply.ErrorMessage(
                  "This ID already belongs to an instance of "
                      + plan.name()
                      + " that started with another state: "
                      + difference
                      + ". Repeat the first state, or use a new ID");
            });
    return Optional.empty();
  }

  public Optional<WorkflowEvent> report(Report report) {
    return isCurrent(report.turn())
        ? finish(move().end(report.outcome(), report.detail(), report.state()))
        : Optional.empty();
  }

  /** Ends a wait or a delay. If this release has neither, the consumer runs the step again. */
  public Optional<WorkflowEvent> due(long dueTurn) {
    if (!isCurrent(dueTurn)) {
      return Optional.empty();
    }
    PlannedStep.Work work = plan.workOf(current().step());
    if (work instanceof Wait wait && !instance.signals().containsKey(current().step())) {
      return timeOut(wait);
    }
    return finish(
        work instanceof Delay ? move().end(Outcome.SUCCEEDED, "", Optional.empty()) : move());
  }

  private Optional<WorkflowEvent> timeOut(Wait wait) {
    return finish(
        move().end(Outcome.TIMED_OUT, "no signal within " + wait.timeout(), Optional.empty()));
  }

  public Signaled signal(SignalValue signal) {
    String step = signal.step();
    String name = "The signal " + plan.nameOf(step);
    if (!instance.exists()) {
      return unchanged(
          new SignalReply.NotStarted(
              "No instance of " + plan.name() + " has this ID. Start it before you send a signal"));
    }
    Received received = new Received(step, plan.encodeSignal(step, signal.value()));
    ByteString earlier = instance.signals().get(step);
    if (earlier != null) {
      return unchanged(
          plan.difference(
                      plan.decodeSignal(step, earlier), plan.decodeSignal(step, received.value()))
                  .isEmpty()
              ? new SignalReply.Accepted()
              : new SignalReply.Conflict(name + " has already been received with another value"));
    }
    SignalReply tooLate = new SignalReply.TooLate(name + " is no longer awaited by this instance");
    Position position = instance.position();
    Task task = new Task(step, Task.Kind.STEP);
    if (instance.cancellation().isPresent() || !position.todo().contains(task)) {
      return unchanged(tooLate);
    }
    if (!current().equals(task)) {
      HistoryEntry entry = new HistoryEntry(task, Outcome.RECEIVED, now, now, "");
      return new Signaled(
          new SignalReply.Accepted(),
          Optional.of(new Noted(Optional.of(received), Optional.empty(), entry)));
    }
    // The reminder can be late, as after an outage.
    return plan.workOf(step) instanceof Wait wait
            && now.isAfter(position.since().plus(wait.timeout()))
        ? new Signaled(tooLate, timeOut(wait))
        : new Signaled(new SignalReply.Accepted(), finish(move().receive(received)));
  }

  private static Signaled unchanged(SignalReply reply) {
    return new Signaled(reply, Optional.empty());
  }

  /** Ends a wait immediately. Any other step must have its outcome first. */
  public Optional<WorkflowEvent> cancel(String reason) {
    if (!instance.exists()
        || instance.position().phase() != Phase.RUNNING
        || instance.cancellation().isPresent()) {
      return Optional.empty();
    }
    String text = Move.shorten(reason);
    if (Move.isWaiting(plan, instance)) {
      return finish(move().end(Outcome.CANCELED, text, Optional.empty()));
    }
    HistoryEntry entry = new HistoryEntry(current(), Outcome.CANCELED, now, now, text);
    return Optional.of(new Noted(Optional.empty(), Optional.of(text), entry));
  }

  public Optional<WorkflowEvent> resolve(Resolve resolve) {
    if (!isCurrent(resolve.turn())) {
      throw new StatusReply.ErrorMessage(
          "The instance is no longer at that step. Inspect it again before you resolve a step");
    }
    if (!resolve.succeeded() && current().kind() != Task.Kind.STEP) {
      throw new StatusReply.ErrorMessage(
          "A compensation cannot be rejected. Perform it in another way, and resolve it as succeeded");
    }
    Outcome outcome = resolve.succeeded() ? Outcome.SUCCEEDED : Outcome.REJECTED;
    String detail =
        "resolved by an operator" + (resolve.reason().isEmpty() ? "" : ": " + resolve.reason());
    return finish(move().end(outcome, detail, Optional.empty()));
  }

  private boolean isCurrent(long otherTurn) {
    return instance.position().turn() == otherTurn && instance.position().task().isPresent();
  }

  private Task current() {
    return instance.position().task().orElseThrow();
  }

  private Move move() {
    return new Move(plan, instance, now);
  }

  private Optional<WorkflowEvent> finish(Move move) {
    return Optional.of(move.toEvent(turn, process));
  }
}
