package io.actormesh.runtime.workflow;

import static java.util.Comparator.naturalOrder;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.replay.DerivedIds;
import io.actormesh.runtime.replay.RetryState;
import io.actormesh.runtime.workflow.PlannedStep.Call;
import io.actormesh.runtime.workflow.PlannedStep.Delay;
import io.actormesh.runtime.workflow.PlannedStep.Wait;
import io.actormesh.runtime.workflow.WorkflowEvent.Advanced;
import io.actormesh.runtime.workflow.WorkflowEvent.Beginning;
import io.actormesh.runtime.workflow.WorkflowEvent.Received;
import io.actormesh.runtime.workflow.WorkflowInstance.HistoryEntry;
import io.actormesh.runtime.workflow.WorkflowInstance.Origin;
import io.actormesh.runtime.workflow.WorkflowInstance.Outcome;
import io.actormesh.runtime.workflow.WorkflowInstance.Phase;
import io.actormesh.runtime.workflow.WorkflowInstance.Position;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** Computes the event with which an instance moves on. It has no side effects. Not thread-safe. */
final class Move {

  private static final int MAX_DETAIL_LENGTH = 1_000;
  private static final Duration MAX_DELAY = Duration.ofDays(36_500);

  private final WorkflowPlan plan;
  private final WorkflowInstance from;
  private final Instant now;
  private final List<Task> addedUndo = new ArrayList<>();
  private final List<HistoryEntry> history = new ArrayList<>();
  private List<Task> todo;
  private Optional<Beginning> beginning = Optional.empty();
  private Optional<StateValue> newState = Optional.empty();
  private Optional<Received> signal = Optional.empty();
  private Optional<String> reason = Optional.empty();
  private Optional<Instant> deadline;
  private Optional<String> cancellation;
  private Optional<String> lane;
  private Optional<FailedAttempts> failures;
  private Instant since;
  private int stateBytes;
  private boolean compensating;
  private boolean failed;
  private boolean abandoned;

  /**
   * Whether {@link #failures} lists all earlier attempts of the task, so that a tenure can begin.
   */
  private boolean knowsAllAttempts;

  private @Nullable Throwable obstacle;

  Move(WorkflowPlan plan, WorkflowInstance from, Instant now) {
    this.plan = plan;
    this.from = from;
    this.now = now;
    this.todo = from.position().todo();
    this.compensating = from.position().phase() == Phase.COMPENSATING;
    this.deadline = from.position().deadline();
    this.cancellation = from.cancellation();
    this.lane = from.lane();
    this.failures = from.failures();
    this.failed = from.position().phase() == Phase.FAILED;
    this.since = from.position().since();
    this.stateBytes = from.stateBytes();
  }

  static String shorten(String detail) {
    if (detail.length() <= MAX_DETAIL_LENGTH) {
      return detail;
    }
    // Half of a surrogate pair cannot be encoded.
    boolean splitsPair = Character.isHighSurrogate(detail.charAt(MAX_DETAIL_LENGTH - 1));
    return detail.substring(0, MAX_DETAIL_LENGTH - (splitsPair ? 1 : 0));
  }

  @CanIgnoreReturnValue
  Move start(Origin origin, Optional<String> named) {
    lane = named;
    stateBytes = SizeLimit.check(plan, from, origin.input().value(), Optional.empty());
    List<String> steps = plan.stepsOfNewInstance();
    beginning = Optional.of(new Beginning(origin, steps));
    todo = Task.ofSteps(steps);
    knowsAllAttempts = true;
    return restart();
  }

  /** Resets the start time of the current task, and removes its deadline and its failures. */
  @CanIgnoreReturnValue
  Move restart() {
    since = now;
    deadline = Optional.empty();
    failures = Optional.empty();
    failed = false;
    return this;
  }

  /** Adds a failed attempt to the history. */
  void noteFailure(String detail) {
    history.add(new HistoryEntry(todo.get(0), Outcome.FAILED, now, now, shorten(detail)));
  }

  /** Waits for the next attempt. Without one, the instance has failed. */
  @CanIgnoreReturnValue
  Move awaitRetry(FailedAttempts attempts) {
    failures = Optional.of(attempts);
    failed = attempts.next().isEmpty();
    Optional<Instant> limit = plan.limitOf(todo.get(0)).map(since::plus);
    deadline = Stream.concat(attempts.next().stream(), limit.stream()).min(naturalOrder());
    return this;
  }

  /** Makes the next attempt due. The schedule of a failed instance starts again. */
  @CanIgnoreReturnValue
  Move resume() {
    failures = Optional.of(failures.orElseThrow().due(failed));
    failed = false;
    deadline = Optional.empty();
    knowsAllAttempts = true;
    return this;
  }

  /** Sets the deadline of the current task to now, unless it has one. */
  @CanIgnoreReturnValue
  Move overdue() {
    deadline = deadline.or(() -> Optional.of(now));
    return this;
  }

  /** Adds the signal of the current step. */
  @CanIgnoreReturnValue
  Move receive(Received received) {
    signal = Optional.of(received);
    return this;
  }

  /** Replaces the state with the result of an action, unless it has the same stored form. */
  void setState(StateValue state) {
    byte[] stored = plan.encode(state.value());
    SizeLimit.checkSize(plan, from, stored.length, Optional.empty());
    if (stored.length != stateBytes || !Arrays.equals(stored, plan.encode(state()))) {
      newState = Optional.of(state);
      stateBytes = stored.length;
    }
  }

  /** Ends the current step because of a cancellation. */
  @CanIgnoreReturnValue
  Move cancel(Outcome outcome, String text) {
    cancellation = Optional.of(text);
    return end(outcome, text);
  }

  /** Ends the current task. */
  @CanIgnoreReturnValue
  Move end(Outcome outcome, String detail) {
    return end(outcome, detail, "");
  }

  /**
   * Ends the current task.
   *
   * @param note an addition for operators, which the reason omits, or an empty string
   */
  @CanIgnoreReturnValue
  Move end(Outcome outcome, String detail, String note) {
    Task task = todo.get(0);
    todo = todo.subList(1, todo.size());
    String entry = note.isEmpty() ? detail : detail + ". " + note;
    history.add(new HistoryEntry(task, outcome, since, now, shorten(entry)));
    abandoned = outcome == Outcome.ABANDONED;
    knowsAllAttempts = true;
    restart();
    if (compensating) {
      return this;
    }
    if (outcome == Outcome.UNKNOWN) {
      addedUndo.add(0, new Task(task.step(), Task.Kind.SETTLE));
    } else if (outcome == Outcome.SUCCEEDED
        && plan.workOf(task.step()) instanceof Call call
        && call.undo() != null) {
      addedUndo.add(0, new Task(task.step(), Task.Kind.UNDO));
    }
    // After its last step, an instance has completed, and a cancellation has come too late.
    if (outcome != Outcome.SUCCEEDED || (cancellation.isPresent() && !todo.isEmpty())) {
      compensate(
          cancellation
              .map(text -> "canceled: " + text)
              .orElse(plan.nameOf(task.step()) + ": " + detail));
    }
    return this;
  }

  private void compensate(String cause) {
    compensating = true;
    reason = Optional.of(shorten(cause));
    todo = new ArrayList<>(addedUndo);
    todo.addAll(from.position().undo());
  }

  /**
   * Returns the event, after passing all waits whose signals have arrived.
   *
   * @param tenure the current tenure of the consumer
   */
  Advanced toEvent(String id, long turn, long tenure) {
    boolean passed = true;
    while (passed && !compensating && !todo.isEmpty()) {
      passed = passIfSignaled(todo.get(0));
    }
    if (obstacle != null) {
      deadline = Optional.empty();
    } else if (deadline.isEmpty() && failures.isEmpty() && !compensating && !todo.isEmpty()) {
      deadline = deadlineOf(plan.workOf(todo.get(0).step()));
    }
    boolean runsInLane = plan.lanes().isPresent() && runsAction();
    return new Advanced(
        turn,
        beginning,
        from.seed().isPresent() ? Optional.empty() : Optional.of(seedOf(id, turn)),
        phase(),
        todo.isEmpty() ? Optional.empty() : Optional.of(todo.get(0)),
        since,
        deadline,
        reason,
        List.copyOf(addedUndo),
        newState,
        stateBytes == 0 ? plan.sizeOf(state()) : stateBytes,
        signal,
        List.copyOf(history),
        from.position().waiting() || from.failures().isPresent() || isWaiting(plan, from),
        // A task that stays current may have had attempts under its earlier event.
        !knowsAllAttempts ? WorkflowEvent.NO_TENURE : runsInLane ? RetryState.LANE_TENURE : tenure,
        plan.laneOf(lane).or(() -> lane),
        runsInLane,
        failures);
  }

  /** A step that this release lacks can be an action in the release of the lane's node. */
  private boolean runsAction() {
    if (todo.isEmpty() || failed || deadline.isPresent()) {
      return false;
    }
    PlannedStep.Work work = plan.workOf(todo.get(0).step());
    return compensating || work == null || work instanceof Call;
  }

  private Phase phase() {
    if (abandoned) {
      return Phase.ABANDONED;
    }
    if (compensating) {
      return todo.isEmpty() ? Phase.COMPENSATED : Phase.COMPENSATING;
    }
    return todo.isEmpty() ? Phase.COMPLETED : failed ? Phase.FAILED : Phase.RUNNING;
  }

  /**
   * Returns the exception that has kept the last {@link #toEvent} from beginning a wait or a delay.
   * The outcome of the previous task must be stored anyway, so the event then has no deadline.
   */
  Optional<Throwable> obstacle() {
    return Optional.ofNullable(obstacle);
  }

  /** Uses no time and no random number, so that the repeat of a lost start has the same keys. */
  private UUID seedOf(String id, long turn) {
    Origin origin = beginning.map(Beginning::origin).or(from::origin).orElseThrow();
    return DerivedIds.of(
        plan.name(),
        id,
        Long.toString(beginning.isPresent() ? turn : from.firstTurn()),
        plan.digestOf(origin.input().value()));
  }

  private Optional<Instant> deadlineOf(PlannedStep.@Nullable Work work) {
    if (work instanceof Wait wait) {
      return Optional.of(since.plus(wait.timeout()));
    }
    if (!(work instanceof Delay delay)) {
      return Optional.empty();
    }
    try {
      Instant end = delay.end().apply(plan.copy(state()), since);
      Instant latest = since.plus(MAX_DELAY);
      return Optional.of(end.isBefore(since) ? since : end.isAfter(latest) ? latest : end);
    } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError failure) {
      obstacle = failure;
      return Optional.empty();
    }
  }

  /** Returns whether the current task only waits, so that no attempt of it can be running. */
  static boolean isWaiting(WorkflowPlan plan, WorkflowInstance instance) {
    Position position = instance.position();
    if (position.phase() != Phase.RUNNING || position.task().isEmpty()) {
      return false;
    }
    PlannedStep.Work work = plan.workOf(position.task().orElseThrow().step());
    return position.deadline().isPresent()
        || (work == null ? position.waiting() : !(work instanceof Call));
  }

  private Object state() {
    return newState
        .or(() -> beginning.map(it -> it.origin().input()))
        .or(from::state)
        .orElseThrow()
        .value();
  }

  private boolean passIfSignaled(Task task) {
    String step = task.step();
    Optional<Received> sentNow = signal.filter(it -> it.step().equals(step));
    ByteString stored = sentNow.map(Received::value).orElse(from.signals().get(step));
    if (stored == null || !(plan.workOf(step) instanceof Wait wait)) {
      return false;
    }
    Object value;
    try {
      value = plan.decodeSignal(step, stored);
    } catch (CodecException unreadable) {
      if (sentNow.isPresent()) {
        throw unreadable;
      }
      // The release that has stored the signal can still merge it.
      obstacle = unreadable;
      return false;
    }
    Merge merge = Merge.attempt(plan, from, wait, state(), value, signal);
    if (merge instanceof Merge.Merged merged) {
      newState = Optional.of(merged.state());
      stateBytes = merged.bytes();
      end(Outcome.SUCCEEDED, "");
    } else if (merge instanceof Merge.Rejected rejected) {
      end(Outcome.REJECTED, rejected.reason());
    } else if (merge instanceof Merge.Failed failed) {
      if (sentNow.isPresent()) {
        throw failed.cause();
      }
      String detail = shorten("The merge has failed: " + failed.cause());
      history.add(new HistoryEntry(task, Outcome.DISCARDED, now, now, detail));
      return false;
    }
    return true;
  }
}
