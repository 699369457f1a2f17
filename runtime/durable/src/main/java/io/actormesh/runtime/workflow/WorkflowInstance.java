package io.actormesh.runtime.workflow;

import io.actormesh.runtime.lane.FailedInstance;
import io.actormesh.runtime.lane.LaneNames;
import io.actormesh.runtime.state.FailedIndex;
import io.actormesh.runtime.workflow.WorkflowEvent.Advanced;
import io.actormesh.runtime.workflow.WorkflowEvent.Beginning;
import io.actormesh.runtime.workflow.WorkflowEvent.Moved;
import io.actormesh.runtime.workflow.WorkflowEvent.Noted;
import io.actormesh.runtime.workflow.WorkflowEvent.Received;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.pekko.util.ByteString;

/**
 * The state of one run of a workflow. It holds names instead of a position in the code, so it does
 * not depend on a release. The names of all components and constants are stored.
 *
 * @param origin the start, or empty if the ID has no instance
 * @param firstTurn the sequence number of the start
 * @param seed the source of the actions' keys, or empty if all moves are in format 1
 * @param stateBytes the stored size of the state, or 0 if all moves are in format 1
 * @param signals the accepted signals in their stored form, by the ID of their step
 * @param cancellation the reason of a cancellation that waits for the outcome of the current step
 * @param lane the lane, or empty if no move has had one
 * @param failures the stored failures of the current task, if any
 */
public record WorkflowInstance(
    Optional<Origin> origin,
    long firstTurn,
    Optional<UUID> seed,
    Position position,
    Optional<StateValue> state,
    int stateBytes,
    Map<String, ByteString> signals,
    Optional<String> cancellation,
    List<HistoryEntry> history,
    Optional<String> lane,
    Optional<FailedAttempts> failures)
    implements FailedIndex.Indexed {

  /** The number of failed attempts that the history keeps. */
  private static final int MAX_FAILURE_ENTRIES = 20;

  public static final WorkflowInstance NONE =
      new WorkflowInstance(
          Optional.empty(),
          0,
          Optional.empty(),
          new Position(
              0, Phase.RUNNING, List.of(), List.of(), false, Instant.EPOCH, Optional.empty(), ""),
          Optional.empty(),
          0,
          Map.of(),
          Optional.empty(),
          List.of(),
          Optional.empty(),
          Optional.empty());

  public enum Phase {
    RUNNING,
    COMPENSATING,
    COMPLETED,
    COMPENSATED,
    /** The step has used up its retries, and waits for a caller or an operator. */
    FAILED,
    /** A canceled step may have taken effect, and nothing can be compensated. */
    ABANDONED
  }

  public enum Outcome {
    SUCCEEDED,
    REJECTED,
    /** The step has given up, and may have taken effect. */
    UNKNOWN,
    /** The step has ended without an attempt that could have taken effect. */
    NOT_STARTED,
    TIMED_OUT,
    /** The caller has canceled the instance, which ends a wait. */
    CANCELED,
    /** A signal has arrived. */
    RECEIVED,
    /** An early signal could not be merged, so the step waits for another one. */
    DISCARDED,
    /** An attempt has failed, and the task stays current. */
    FAILED,
    /** The canceled step may have taken effect, and ends the instance. */
    ABANDONED
  }

  /** The call that has started an instance. Its steps have the same identity and trace. */
  public record Origin(StateValue input, Optional<String> identity, Optional<String> traceparent) {}

  /** A function of a step. */
  public record Task(String step, Kind kind) {
    public enum Kind {
      STEP,
      UNDO,
      /** The action of {@code giveUpAfter}. */
      SETTLE
    }

    static List<Task> ofSteps(List<String> steps) {
      return steps.stream().map(step -> new Task(step, Kind.STEP)).toList();
    }
  }

  /**
   * The progress of an instance.
   *
   * @param turn the sequence number of the event with this position, which identifies late outcomes
   * @param todo the current and the later steps, or compensations in that phase
   * @param undo the compensations of the finished steps, latest first
   * @param waiting whether the current step has begun as a wait or a delay
   * @param deadline the end of that wait or delay, which a move in format 1 lacks
   * @param reason the reason for the compensation, or an empty string
   */
  public record Position(
      long turn,
      Phase phase,
      List<Task> todo,
      List<Task> undo,
      boolean waiting,
      Instant since,
      Optional<Instant> deadline,
      String reason) {

    public Position {
      todo = List.copyOf(todo);
      undo = List.copyOf(undo);
    }

    public Optional<Task> task() {
      return todo.isEmpty() ? Optional.empty() : Optional.of(todo.get(0));
    }
  }

  /** A finished task, a signal or a cancellation. The last two have no duration. */
  public record HistoryEntry(Task task, Outcome outcome, Instant from, Instant to, String detail) {}

  public boolean exists() {
    return origin.isPresent();
  }

  /** Returns the state after an event. */
  public WorkflowInstance after(WorkflowEvent event) {
    if (event instanceof Advanced move) {
      Optional<Origin> start = move.beginning().map(Beginning::origin);
      return new WorkflowInstance(
          start.or(() -> origin),
          start.isPresent() ? move.turn() : firstTurn,
          move.seed().or(() -> seed),
          positionAfter(move),
          move.state().or(() -> start.map(Origin::input)).or(() -> state),
          move.stateBytes(),
          signalsAfter(move.history(), move.signal()),
          cancellation,
          historyAfter(move.history()),
          move.lane(),
          move.failures());
    }
    if (event instanceof Moved move) {
      return new WorkflowInstance(
          move.origin().or(() -> origin),
          move.origin().isPresent() ? move.turn() : firstTurn,
          seed,
          move.position(),
          move.state().or(() -> move.origin().map(Origin::input)).or(() -> state),
          0,
          signalsAfter(move.history(), move.signal()),
          cancellation,
          concat(history, move.history()),
          lane,
          Optional.empty());
    }
    if (event instanceof Noted noted) {
      return new WorkflowInstance(
          origin,
          firstTurn,
          seed,
          position,
          state,
          stateBytes,
          signalsAfter(List.of(), noted.signal()),
          noted.cancellation().or(() -> cancellation),
          concat(history, List.of(noted.entry())),
          lane,
          failures);
    }
    return NONE;
  }

  @Override
  public Optional<FailedIndex.Failure> indexedFailure(String id) {
    if (position.phase() != Phase.FAILED) {
      return Optional.empty();
    }
    FailedAttempts attempts = failures.orElseThrow();
    var instance =
        new FailedInstance(
            id,
            lane.orElse(LaneNames.DEFAULT),
            position.task().orElseThrow().step(),
            attempts.count(),
            attempts.error(),
            lastFailure(history, position.since()));
    return Optional.of(new FailedIndex.Failure(instance, position.turn()));
  }

  /** Returns the time of the last failed attempt in a history, or {@code otherwise}. */
  public static Instant lastFailure(List<HistoryEntry> history, Instant otherwise) {
    return history.stream()
        .filter(entry -> entry.outcome() == Outcome.FAILED)
        .map(HistoryEntry::to)
        .reduce(otherwise, (earlier, later) -> later);
  }

  @Override
  public Optional<String> retryingIn() {
    return failures.isPresent()
            && (position.phase() == Phase.RUNNING || position.phase() == Phase.COMPENSATING)
        ? Optional.of(lane.orElse(LaneNames.DEFAULT))
        : Optional.empty();
  }

  /** Returns whether the current task waits for its next attempt, or has failed. */
  boolean isBetweenAttempts() {
    return position.phase() == Phase.FAILED || failures.flatMap(FailedAttempts::next).isPresent();
  }

  private List<HistoryEntry> historyAfter(List<HistoryEntry> added) {
    List<HistoryEntry> entries = concat(history, added);
    if (added.stream().noneMatch(entry -> entry.outcome() == Outcome.FAILED)) {
      return entries;
    }
    List<HistoryEntry> failed =
        entries.stream().filter(entry -> entry.outcome() == Outcome.FAILED).toList();
    if (failed.size() <= MAX_FAILURE_ENTRIES) {
      return entries;
    }
    // A move adds at most one.
    List<HistoryEntry> kept = new ArrayList<>(entries);
    kept.remove(failed.get(0));
    return List.copyOf(kept);
  }

  private Position positionAfter(Advanced move) {
    List<Task> todo = move.beginning().map(it -> Task.ofSteps(it.steps())).orElse(position.todo());
    List<Task> undo = concat(move.undo(), position.undo());
    if (move.reason().isPresent()) {
      todo = undo;
      undo = List.of();
    }
    int current = move.task().map(todo::indexOf).orElse(todo.size());
    return new Position(
        move.turn(),
        move.phase(),
        todo.subList(current, todo.size()),
        undo,
        move.deadline().isPresent(),
        move.since(),
        move.deadline(),
        move.reason().orElse(position.reason()));
  }

  private Map<String, ByteString> signalsAfter(
      List<HistoryEntry> entries, Optional<Received> signal) {
    List<String> discarded =
        entries.stream()
            .filter(entry -> entry.outcome() == Outcome.DISCARDED)
            .map(entry -> entry.task().step())
            .toList();
    if (discarded.isEmpty() && signal.isEmpty()) {
      return signals;
    }
    Map<String, ByteString> all = new HashMap<>(signals);
    discarded.forEach(all::remove);
    signal.ifPresent(received -> all.put(received.step(), received.value()));
    return Map.copyOf(all);
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    if (first.isEmpty() || second.isEmpty()) {
      return List.copyOf(first.isEmpty() ? second : first);
    }
    List<T> all = new ArrayList<>(first.size() + second.size());
    all.addAll(first);
    all.addAll(second);
    return List.copyOf(all);
  }
}
