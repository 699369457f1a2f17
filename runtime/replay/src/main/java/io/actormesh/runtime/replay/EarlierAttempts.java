package io.actormesh.runtime.replay;

/** The knowledge about the earlier attempts of a step. */
public enum EarlierAttempts {
  /** No attempt has started. */
  NONE,

  /** No attempt is known to have started, but a crash may have hidden one. */
  UNRECORDED,

  /** An attempt has failed and may have taken effect. */
  STARTED
}
