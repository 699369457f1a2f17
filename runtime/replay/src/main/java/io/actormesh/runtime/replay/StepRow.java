package io.actormesh.runtime.replay;

import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The stored record of one step, as one call sees it. Its operations run one after another and do
 * not block.
 */
public interface StepRow {

  /** The failure for a database that has no table for steps. */
  final class Unsupported extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public Unsupported(Throwable cause) {
      super(cause.getMessage(), cause);
    }
  }

  /** Reads the record. Fails with {@link Unsupported} if the database cannot store steps. */
  CompletionStage<Optional<StepRecord>> read();

  /**
   * Replaces the record. Fails if another call has changed it since this one last read or wrote it,
   * so that a delivery that has timed out cannot overrule its successor.
   */
  CompletionStage<?> write(StepRecord next);
}
