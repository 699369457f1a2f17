package io.actormesh.runtime.workflow;

import io.actormesh.runtime.reminder.FinalExpiry;
import io.actormesh.runtime.workflow.WorkflowInstance.HistoryEntry;
import io.actormesh.runtime.workflow.WorkflowInstance.Origin;
import io.actormesh.runtime.workflow.WorkflowInstance.Phase;
import io.actormesh.runtime.workflow.WorkflowInstance.Position;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The stored events of a workflow. They hold results, so a replay runs no code of the application.
 * Each format has its own subtype of {@link Movement}, on which a reader of an earlier format fails
 * instead of guessing. The names of all subtypes and components are stored.
 */
public sealed interface WorkflowEvent {

  /** The tenure of a move that proves nothing about the attempts of its task. */
  long NO_TENURE = 0;

  /** A signal in its stored form. */
  record Received(String step, ByteString value) {}

  /**
   * The part of an instance that only its first event stores.
   *
   * @param steps the IDs of all its steps, in their order
   */
  record Beginning(Origin origin, List<String> steps) {}

  /** A move to a task, which the consumer then runs, or to the end. */
  sealed interface Movement extends WorkflowEvent {

    /** Returns the sequence number of this event. */
    long turn();

    /** Returns the task that is now current, or empty if the instance has finished. */
    Optional<Task> task();

    /** Returns whether the reminder of the previous step is no longer needed. */
    boolean endsWait();

    /** Returns the consumer's tenure in which the task has begun, or {@link #NO_TENURE}. */
    long tenure();

    /** Returns the stored size of the state that an attempt loads, or 0 if it is unknown. */
    int stateBytes();

    /** Returns the lane of the instance, if it has one. */
    Optional<String> lane();

    /** Returns the lane in which the task's action runs, or null if it has no lane or no action. */
    @Nullable String actionLane();

    /** Returns the stored failures of the task, if any. */
    Optional<FailedAttempts> failures();
  }

  /**
   * A move in format 2, which stores only what has changed. The keys of its task are derived from
   * the instance's seed.
   *
   * @param beginning present in the first event
   * @param seed present in the first event of this format
   * @param since the time at which the task has begun
   * @param deadline the end of the wait or the delay, if the task has begun as one. After a failed
   *     attempt, it is the time of the next one or of the {@code giveUpAfter} limit, whichever is
   *     earlier
   * @param reason the reason for the compensation, if it starts with this move
   * @param undo the compensations of the steps that have ended with this move, latest first
   * @param state the new state, if it has changed
   * @param signal the signal that has caused the move, if any
   * @param history the new entries. One with the outcome {@code DISCARDED} removes its signal
   * @param lane the lane of the instance, if it has one
   * @param runsInLane whether the task is an action that waits for a turn of that lane
   */
  record Advanced(
      long turn,
      Optional<Beginning> beginning,
      Optional<UUID> seed,
      Phase phase,
      Optional<Task> task,
      Instant since,
      Optional<Instant> deadline,
      Optional<String> reason,
      List<Task> undo,
      Optional<StateValue> state,
      int stateBytes,
      Optional<Received> signal,
      List<HistoryEntry> history,
      boolean endsWait,
      long tenure,
      Optional<String> lane,
      boolean runsInLane,
      Optional<FailedAttempts> failures)
      implements Movement {

    @Override
    public @Nullable String actionLane() {
      return runsInLane ? lane.orElseThrow() : null;
    }

    /** Returns whether the task waits for its next attempt, or has failed. */
    boolean isBetweenAttempts() {
      return failures.isPresent() && (deadline.isPresent() || phase == Phase.FAILED);
    }
  }

  /**
   * A move in format 1, which is only read. The keys of its task are derived from the event's ID,
   * and the only deadline of its wait is the reminder.
   *
   * @param origin present in the first event
   * @param process the random number of the writing process, which proves nothing about attempts
   */
  record Moved(
      Position position,
      Optional<Origin> origin,
      Optional<StateValue> state,
      Optional<Received> signal,
      List<HistoryEntry> history,
      boolean endsWait,
      long process)
      implements Movement {

    @Override
    public long turn() {
      return position.turn();
    }

    @Override
    public Optional<Task> task() {
      return position.task();
    }

    @Override
    public long tenure() {
      return NO_TENURE;
    }

    @Override
    public int stateBytes() {
      return 0;
    }

    @Override
    public Optional<String> lane() {
      return Optional.empty();
    }

    @Override
    public @Nullable String actionLane() {
      return null;
    }

    @Override
    public Optional<FailedAttempts> failures() {
      return Optional.empty();
    }
  }

  /**
   * An early signal, which replaces any earlier one of its step, or a cancellation during a step
   * that must have its outcome first. It is the same in both formats.
   */
  record Noted(Optional<Received> signal, Optional<String> cancellation, HistoryEntry entry)
      implements WorkflowEvent {}

  /** The end of a finished instance's retention. */
  record Expired() implements WorkflowEvent, FinalExpiry {}
}
