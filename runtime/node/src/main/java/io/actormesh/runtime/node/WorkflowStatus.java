package io.actormesh.runtime.node;

import io.actormesh.runtime.workflow.WorkflowProtocol.Attempts;
import io.actormesh.runtime.workflow.WorkflowProtocol.InstanceStatus;
import java.time.Instant;
import java.util.Optional;

/**
 * The status of a workflow instance. Immutable.
 *
 * @param <S> the type of the state
 */
public final class WorkflowStatus<S> {

  /** The phases of an instance. It ends completed, compensated or abandoned. */
  public enum Phase {
    RUNNING,
    COMPENSATING,
    COMPLETED,
    COMPENSATED,

    /**
     * The step has used up its retries. The instance waits until it is retried, canceled or
     * resolved.
     */
    FAILED,

    /**
     * The instance was canceled at a step that may have taken effect, and had nothing to
     * compensate.
     */
    ABANDONED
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

  /** Returns the lane, or empty if the workflow has no lanes. */
  public Optional<String> lane() {
    return status.lane();
  }

  /**
   * Returns the number of failed attempts of the current action. An action without a retry schedule
   * reports its failures only when it requests a delay.
   */
  public int failedAttempts() {
    return status.attempts().map(Attempts::failed).orElse(0);
  }

  /** Returns the error of the last of the {@linkplain #failedAttempts failed attempts}. */
  public Optional<String> lastError() {
    return status.attempts().map(Attempts::lastError);
  }

  /** Returns the time of the next attempt, or empty unless the instance waits for a retry. */
  public Optional<Instant> nextAttempt() {
    return status.attempts().flatMap(Attempts::next);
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
        + reason().or(this::lastError).map(text -> " (" + text + ")").orElse("");
  }
}
