package io.actormesh.runtime.workflow;

import io.actormesh.runtime.workflow.WorkflowInstance.HistoryEntry;
import io.actormesh.runtime.workflow.WorkflowInstance.Origin;
import io.actormesh.runtime.workflow.WorkflowInstance.Position;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.util.ByteString;

/**
 * The stored events of a workflow, in format 1. They hold results, so a replay runs no code of the
 * application. A later format adds subtypes, on which a reader of this format fails instead of
 * guessing.
 */
public sealed interface WorkflowEvent {

  /** A signal in its stored form. */
  record Received(String step, ByteString value) {}

  /**
   * The move to a task, which the consumer then runs, or to the end.
   *
   * @param origin present in the first event
   * @param state the new state, if it has changed
   * @param signal the signal that has caused the move, if any
   * @param endsWait whether the reminder of the previous step is no longer needed
   * @param process the random number of the writing node's process. If another process finds this
   *     event, a crash may have hidden an attempt
   */
  record Moved(
      Position position,
      Optional<Origin> origin,
      Optional<StateValue> state,
      Optional<Received> signal,
      List<HistoryEntry> history,
      boolean endsWait,
      long process)
      implements WorkflowEvent {}

  /** An early signal, or a cancellation during a step that must have its outcome first. */
  record Noted(Optional<Received> signal, Optional<String> cancellation, HistoryEntry entry)
      implements WorkflowEvent {}

  /** The end of a finished instance's retention. */
  record Expired() implements WorkflowEvent {}
}
