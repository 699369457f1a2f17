package io.actormesh.runtime.keyed;

import java.time.Duration;

/** Signals that an entity was told to stop, but that its handler has not returned. */
public final class StuckEntityException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  StuckEntityException(Duration timeout) {
    super(
        "The entity did not stop within "
            + timeout.toSeconds()
            + " s, because its handler has not returned");
  }
}
