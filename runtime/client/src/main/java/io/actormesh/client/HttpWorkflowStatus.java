package io.actormesh.client;

import java.time.Instant;
import java.util.Optional;

/**
 * The status of a workflow instance, as the ingress reports it.
 *
 * @param step the step that is running, waiting or being compensated, or empty at the end
 * @param reason the reason for the compensation, or for a cancellation
 * @param state the state after the last finished action
 * @param lane the lane, or empty if the workflow has no lanes
 * @param attempts the failed attempts of the current action, if any is stored
 * @param <S> the type of the state
 */
public record HttpWorkflowStatus<S>(
    String id,
    Phase phase,
    Optional<String> step,
    Optional<String> reason,
    S state,
    Optional<String> lane,
    Optional<Attempts> attempts) {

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

  /**
   * The failed attempts of an action.
   *
   * @param next the time of the next attempt, or empty unless the instance waits for a retry
   */
  public record Attempts(int failed, String lastError, Optional<Instant> next) {}
}
