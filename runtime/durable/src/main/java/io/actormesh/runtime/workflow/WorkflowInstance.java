package io.actormesh.runtime.workflow;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;

/**
 * The state of one run of a workflow. It holds names instead of a position in the code, so it does
 * not depend on a release. The names of all components and constants are stored.
 *
 * @param origin the start, or empty if the ID has no instance
 * @param signals the accepted signals in their stored form, by the ID of their step
 * @param cancellation the reason of a cancellation that waits for the outcome of the current step
 */
public record WorkflowInstance(
    Optional<Origin> origin,
    Position position,
    Optional<StateValue> state,
    Map<String, ByteString> signals,
    Optional<String> cancellation,
    List<HistoryEntry> history) {

  public static final WorkflowInstance NONE =
      new WorkflowInstance(
          Optional.empty(),
          new Position(0, Phase.RUNNING, List.of(), List.of(), false, Instant.EPOCH, ""),
          Optional.empty(),
          Map.of(),
          Optional.empty(),
          List.of());

  public enum Phase {
    RUNNING,
    COMPENSATING,
    COMPLETED,
    COMPENSATED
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
    RECEIVED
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
  }

  /**
   * The progress of an instance.
   *
   * @param turn the sequence number of the event with this position, which identifies late outcomes
   * @param todo the current and the later steps, or compensations in that phase
   * @param undo the compensations of the finished steps, latest first
   * @param waiting whether the current step is known to be a wait, in which no code runs
   * @param reason the reason for the compensation, or an empty string
   */
  public record Position(
      long turn,
      Phase phase,
      List<Task> todo,
      List<Task> undo,
      boolean waiting,
      Instant since,
      String reason) {

    public Position {
      todo = List.copyOf(todo);
      undo = List.copyOf(undo);
    }

    public Optional<Task> task() {
      return todo.stream().findFirst();
    }
  }

  /** A finished task, a signal or a cancellation. The last two have no duration. */
  public record HistoryEntry(Task task, Outcome outcome, Instant from, Instant to, String detail) {}

  public boolean exists() {
    return origin.isPresent();
  }

  /** Returns the state after an event. */
  public WorkflowInstance after(WorkflowEvent event) {
    if (event instanceof WorkflowEvent.Moved moved) {
      return new WorkflowInstance(
          moved.origin().or(() -> origin),
          moved.position(),
          moved.state().or(() -> moved.origin().map(Origin::input)).or(() -> state),
          with(moved.signal()),
          cancellation,
          with(moved.history()));
    }
    if (event instanceof WorkflowEvent.Noted noted) {
      return new WorkflowInstance(
          origin,
          position,
          state,
          with(noted.signal()),
          noted.cancellation().or(() -> cancellation),
          with(List.of(noted.entry())));
    }
    return NONE;
  }

  private Map<String, ByteString> with(Optional<WorkflowEvent.Received> signal) {
    Map<String, ByteString> all = new HashMap<>(signals);
    signal.ifPresent(received -> all.put(received.step(), received.value()));
    return Map.copyOf(all);
  }

  private List<HistoryEntry> with(List<HistoryEntry> entries) {
    return Stream.concat(history.stream(), entries.stream()).toList();
  }
}
