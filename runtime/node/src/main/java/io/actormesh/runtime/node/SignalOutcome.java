package io.actormesh.runtime.node;

/** The result of {@link WorkflowClient#signal}. */
public enum SignalOutcome {
  /**
   * The signal is stored, even if the instance has not reached its step. A repeat has this result
   * too.
   */
  ACCEPTED,
  /**
   * The instance no longer waits for the signal, or never does because it started without that
   * step.
   */
  TOO_LATE,
  /** The instance has already received this signal with another value. */
  CONFLICT,
  /** No instance has the ID. It has not been started, or has expired. */
  NOT_STARTED
}
