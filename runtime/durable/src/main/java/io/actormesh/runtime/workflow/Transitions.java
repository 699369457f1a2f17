package io.actormesh.runtime.workflow;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.workflow.PlannedStep.Call;
import io.actormesh.runtime.workflow.PlannedStep.Delay;
import io.actormesh.runtime.workflow.PlannedStep.Wait;
import io.actormesh.runtime.workflow.WorkflowEvent.Advanced;
import io.actormesh.runtime.workflow.WorkflowEvent.Noted;
import io.actormesh.runtime.workflow.WorkflowEvent.Received;
import io.actormesh.runtime.workflow.WorkflowInstance.HistoryEntry;
import io.actormesh.runtime.workflow.WorkflowInstance.Origin;
import io.actormesh.runtime.workflow.WorkflowInstance.Outcome;
import io.actormesh.runtime.workflow.WorkflowInstance.Phase;
import io.actormesh.runtime.workflow.WorkflowInstance.Position;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;
import io.actormesh.runtime.workflow.WorkflowProtocol.Resolve;
import io.actormesh.runtime.workflow.WorkflowProtocol.SignalReply;
import io.actormesh.runtime.workflow.WorkflowProtocol.SignalValue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.util.ByteString;

/**
 * The decisions of one command to a workflow instance. Each returns the event to store, if any, and
 * has no side effects. A rejection is a {@link StatusReply.ErrorMessage}, and a value beyond the
 * {@link SizeLimit} fails with {@link io.actormesh.runtime.failure.TooLarge}.
 *
 * @param turn the sequence number of the event to store
 * @param tenure the consumer's current tenure for this instance
 */
public record Transitions(
    WorkflowPlan plan, String id, WorkflowInstance instance, Instant now, long turn, long tenure) {

  /** The accepted difference between this node's clock and the database's, which reminders use. */
  private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(1);

  /** The result of a signal. */
  public record Signaled(SignalReply reply, Optional<WorkflowEvent> event) {}

  public Optional<WorkflowEvent> start(Origin origin, Optional<String> lane) {
    if (lane.isPresent() && plan.lanes().isEmpty()) {
      throw new StatusReply.ErrorMessage(
          "The workflow " + plan.name() + " has no lanes. Omit the lane, or declare lanes(...)");
    }
    if (!instance.exists()) {
      return finish(move().start(origin, lane));
    }
    if (!plan.laneOf(lane).equals(plan.laneOf(instance.lane()))) {
      throw new StatusReply.ErrorMessage(
          ("This ID already belongs to an instance of " + plan.name() + " in another lane.")
              + " Repeat the first lane, or use a new ID");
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

  /**
   * Ends the task of a turn, unless the instance has moved on. A success also counts after its
   * attempt has been stored as failed.
   *
   * @param note an addition to {@code detail} that only operators see
   */
  public Optional<WorkflowEvent> report(
      long taskTurn, Outcome outcome, String detail, String note, Optional<StateValue> state) {
    if (!(outcome == Outcome.SUCCEEDED ? isAtTaskOf(taskTurn) : isCurrent(taskTurn))) {
      return Optional.empty();
    }
    Move move = move();
    state.ifPresent(move::setState);
    return finish(move.end(outcome, detail, note));
  }

  /**
   * Stores the failed attempt of a turn, unless the instance has moved on.
   *
   * @param detail the error as operators see it
   */
  public Optional<WorkflowEvent> fail(long taskTurn, FailedAttempts failures, String detail) {
    return isCurrent(taskTurn) ? finish(retries().fail(failures, detail)) : Optional.empty();
  }

  /** Restarts the schedule of a failed instance, or ends the wait for the next retry. */
  public Optional<WorkflowEvent> retry() {
    return instance.isBetweenAttempts() ? finish(retries().resume()) : Optional.empty();
  }

  /**
   * Stores the deadline of a wait or a delay whose move has none. That move is in format 1, has met
   * another kind of step or none, or has had an {@linkplain Move#obstacle obstacle}.
   */
  public Optional<WorkflowEvent> beginWait(long waitTurn) {
    if (!isCurrent(waitTurn)) {
      return Optional.empty();
    }
    PlannedStep.Work work = plan.workOf(current().step());
    if (!(work instanceof Wait || work instanceof Delay)) {
      throw new StatusReply.ErrorMessage(
          "The step is not a wait or a delay in the release of the instance's node");
    }
    if (instance.cancellation().isPresent()) {
      return finish(move().end(Outcome.NOT_STARTED, "canceled"));
    }
    Move move = instance.position().waiting() ? move() : move().restart();
    Advanced event = move.toEvent(id, turn, tenure);
    // Another event for the same task would make the consumer repeat this command without backoff.
    if (move.obstacle().isPresent() && event.task().equals(instance.position().task())) {
      throw new StatusReply.ErrorMessage(move.obstacle().orElseThrow().toString());
    }
    return Optional.of(event);
  }

  /**
   * Ends a wait, a delay or the time between two attempts. If this release has a call instead of a
   * wait, the consumer now runs it.
   *
   * @throws IllegalStateException if the deadline is ahead, so that the reminder is sent again
   */
  public Optional<WorkflowEvent> due(long dueTurn) {
    if (!isCurrent(dueTurn)) {
      return Optional.empty();
    }
    Optional<Instant> deadline = instance.position().deadline();
    if (deadline.filter(now.plus(CLOCK_TOLERANCE)::isBefore).isPresent()) {
      throw new IllegalStateException(
          ("The reminder of the " + plan.describe(current()) + " has arrived at " + now)
              + (", before the deadline " + deadline.orElseThrow() + ", and will be sent again.")
              + " Synchronize the clocks of the nodes and the database");
    }
    if (instance.isBetweenAttempts()) {
      return finish(retries().due(deadline.orElse(now)));
    }
    PlannedStep.Work work = plan.workOf(current().step());
    if (work instanceof Delay) {
      return finish(move().end(Outcome.SUCCEEDED, ""));
    }
    if (work instanceof Wait && !instance.signals().containsKey(current().step())) {
      return timeOut();
    }
    return finish(work instanceof Call ? move().restart() : move().overdue());
  }

  private Optional<WorkflowEvent> timeOut() {
    Position position = instance.position();
    String detail =
        position
            .deadline()
            .map(end -> "no signal within " + Duration.between(position.since(), end))
            .orElse("no signal before the deadline");
    boolean discarded =
        instance.history().stream()
            .anyMatch(it -> it.outcome() == Outcome.DISCARDED && it.task().equals(current()));
    String note = discarded ? ", except an early one that could not be merged" : "";
    return finish(move().end(Outcome.TIMED_OUT, detail + note));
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
    Task task = new Task(step, Task.Kind.STEP);
    boolean awaited =
        instance.cancellation().isEmpty() && instance.position().todo().contains(task);
    ByteString earlier = instance.signals().get(step);
    if (earlier != null) {
      if (plan.difference(
              plan.decodeSignal(step, earlier), plan.decodeSignal(step, received.value()))
          .isEmpty()) {
        return unchanged(new SignalReply.Accepted());
      }
      if (!awaited || !corrects(received, new Received(step, earlier))) {
        return unchanged(
            new SignalReply.Conflict(name + " has already been received with another value"));
      }
    }
    SignalReply tooLate = new SignalReply.TooLate(name + " is no longer awaited by this instance");
    if (!awaited) {
      return unchanged(tooLate);
    }
    if (!current().equals(task)) {
      return noteEarly(task, received, earlier != null);
    }
    // The reminder can be late, as after an outage.
    if (instance.position().deadline().filter(now::isAfter).isPresent()) {
      return new Signaled(tooLate, timeOut());
    }
    return new Signaled(new SignalReply.Accepted(), finish(move().receive(received)));
  }

  /**
   * Returns whether only the later of two values can be merged. If both fail, the function may need
   * the state that the remaining steps produce, so the earlier one may be valid.
   */
  private boolean corrects(Received later, Received earlier) {
    return mergeNow(earlier) instanceof Merge.Failed && !(mergeNow(later) instanceof Merge.Failed);
  }

  private Signaled noteEarly(Task task, Received received, boolean replaces) {
    SizeLimit.check(plan, instance, state(), Optional.of(received));
    List<Task> todo = instance.position().todo();
    boolean stateIsFinal =
        todo.subList(0, todo.indexOf(task)).stream()
            .allMatch(before -> plan.workOf(before.step()) instanceof Delay);
    if (stateIsFinal && mergeNow(received) instanceof Merge.Failed failed) {
      throw failed.cause();
    }
    String detail = replaces ? "It replaces an earlier value that could not be merged" : "";
    HistoryEntry entry = new HistoryEntry(task, Outcome.RECEIVED, now, now, detail);
    return new Signaled(
        new SignalReply.Accepted(),
        Optional.of(new Noted(Optional.of(received), Optional.empty(), entry)));
  }

  private Merge mergeNow(Received signal) {
    Wait wait = (Wait) requireNonNull(plan.workOf(signal.step()));
    Object value = plan.decodeSignal(signal.step(), signal.value());
    return Merge.attempt(plan, instance, wait, state(), value, Optional.of(signal));
  }

  private Object state() {
    return instance.state().orElseThrow().value();
  }

  private static Signaled unchanged(SignalReply reply) {
    return new Signaled(reply, Optional.empty());
  }

  /** Ends a wait immediately. A step that may have taken effect must have its outcome first. */
  public Optional<WorkflowEvent> cancel(String reason) {
    Phase phase = instance.position().phase();
    if (!instance.exists() || (phase != Phase.RUNNING && phase != Phase.FAILED)) {
      return Optional.empty();
    }
    String text = instance.cancellation().orElse(Move.shorten(reason));
    Optional<Move> ended =
        instance.isBetweenAttempts()
            ? retries().cancel(text)
            : Move.isWaiting(plan, instance) && instance.cancellation().isEmpty()
                ? Optional.of(move().cancel(Outcome.CANCELED, text))
                : Optional.empty();
    if (ended.isPresent() || instance.cancellation().isPresent()) {
      return ended.flatMap(this::finish);
    }
    HistoryEntry entry = new HistoryEntry(current(), Outcome.CANCELED, now, now, text);
    return Optional.of(new Noted(Optional.empty(), Optional.of(text), entry));
  }

  public Optional<WorkflowEvent> resolve(Resolve resolve) {
    if (!isAtTaskOf(resolve.turn())) {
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
    return finish(move().end(outcome, detail));
  }

  private boolean isCurrent(long otherTurn) {
    return instance.position().turn() == otherTurn && instance.position().task().isPresent();
  }

  /** Returns whether a turn belongs to the current task, which has a turn for each retry. */
  private boolean isAtTaskOf(long otherTurn) {
    return isCurrent(otherTurn)
        || instance
            .failures()
            .filter(it -> it.firstTurn() <= otherTurn && otherTurn < instance.position().turn())
            .isPresent();
  }

  private Task current() {
    return instance.position().task().orElseThrow();
  }

  private RetryMoves retries() {
    return new RetryMoves(plan, instance, now);
  }

  private Move move() {
    return new Move(plan, instance, now);
  }

  private Optional<WorkflowEvent> finish(Move move) {
    return Optional.of(move.toEvent(id, turn, tenure));
  }
}
