package io.actormesh.runtime.replay;

/** The effect that the outcome of one call proves. */
public enum CallEffect {
  /** The call is a read, or has not started. */
  NONE,

  /** The message is invalid, so the call has not started. */
  INVALID,

  /** The target has rejected the call, and no recorded attempt of it has taken effect. */
  REJECTED,

  /** An entity has stored no event, and would have recognized a repeat that had. */
  UNCHANGED,

  /** An entity has stored no event, but an earlier attempt of the call may have. */
  UNCHANGED_NOW,

  /** The call may have started. */
  UNKNOWN,

  SUCCEEDED
}
