package io.actormesh.runtime.failure;

import java.util.concurrent.CompletionException;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Unwraps the failures of completion stages.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class StageFailures {
  private StageFailures() {}

  /** Returns a failure without the wrappers that dependent stages have added. */
  public static Throwable unwrap(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? unwrap(failure.getCause())
        : failure;
  }

  /** Returns the result of {@link #unwrap}, or null if the stage has not failed. */
  public static @Nullable Throwable unwrapOrNull(@Nullable Throwable failure) {
    return failure == null ? null : unwrap(failure);
  }
}
