package io.actormesh.runtime.node;

import io.actormesh.runtime.workflow.WorkflowProtocol.InstanceStatus;
import java.util.Optional;

/**
 * The status of a workflow instance. Immutable.
 *
 * @param <S> the type of the state
 */
public final class WorkflowStatus<S> {

  /** The phases of an instance. It ends either completed or compensated. */
  public enum Phase {
    RUNNING,
    COMPENSATING,
    COMPLETED,
    COMPENSATED
  }

  private final InstanceStatus status;
  private final S state;

  WorkflowStatus(InstanceStatus status, Class<S> stateType) {
    this.status = status;
    this.state = stateType.cast(status.state().value());
  }

  /** Returns the current phase. */
  public Phase phase() {
    return Phase.valueOf(status.phase().name());
  }

  /** Returns the step that is running, waiting or being compensated, or empty at the end. */
  public Optional<String> step() {
    return status.step();
  }

  /**
   * Returns the reason for the compensation, as in {@code charge: HTTP 402}, or for a cancellation.
   */
  public Optional<String> reason() {
    return status.reason();
  }

  /** Returns the state after the last finished action. */
  public S state() {
    return state;
  }

  @Override
  public String toString() {
    return status.id()
        + " "
        + phase()
        + step().map(name -> " at " + name).orElse("")
        + reason().map(text -> " (" + text + ")").orElse("");
  }
}
