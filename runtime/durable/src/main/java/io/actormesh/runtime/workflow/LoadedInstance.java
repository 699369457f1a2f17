package io.actormesh.runtime.workflow;

import io.actormesh.runtime.workflow.WorkflowInstance.Position;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The part of an instance that an attempt needs. Its size does not depend on the input, the signals
 * or the number of steps. The component names are part of the wire format.
 *
 * @param origin the caller who has started the instance, or empty if the ID has no instance
 * @param seed the source of the actions' keys. It is present after any move in format 2
 * @param position the position, with only the current task and the latest compensation
 * @param cancellation the reason of a cancellation that waits for the outcome of the current step
 */
public record LoadedInstance(
    Optional<Caller> origin,
    Optional<UUID> seed,
    Position position,
    Optional<StateValue> state,
    Optional<String> cancellation) {

  /** The identity and the trace that the steps of an instance continue. */
  public record Caller(Optional<String> identity, Optional<String> traceparent) {}

  public static LoadedInstance of(WorkflowInstance instance) {
    Position at = instance.position();
    return new LoadedInstance(
        instance.origin().map(origin -> new Caller(origin.identity(), origin.traceparent())),
        instance.seed(),
        new Position(
            at.turn(),
            at.phase(),
            at.task().map(List::of).orElse(List.of()),
            at.undo().stream().limit(1).toList(),
            at.waiting(),
            at.since(),
            at.deadline(),
            at.reason()),
        instance.state(),
        instance.cancellation());
  }
}
