package io.actormesh.runtime.call;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.LimitReached;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The restrictions of the calls that are bound to an HTTP request. Implementations must be
 * thread-safe and must not block.
 *
 * @hidden
 */
@ApiStatus.Internal
@FunctionalInterface
public interface CallGuard {

  /**
   * The failure of a call that must not start.
   *
   * @param fix the advice that replaces the code's, or null
   * @param limit the limit that the call exceeds, or null
   * @hidden
   */
  record Denial(
      FailureCode code, String message, @Nullable String fix, @Nullable LimitReached limit) {

    public Denial(FailureCode code, String message) {
      this(code, message, null, null);
    }
  }

  /**
   * Returns the reason why a call must not start, or null if it may.
   *
   * @param external whether the call goes to an external service
   * @param entityKey the entity key that is passed outside the message, or null
   */
  @Nullable Denial denial(
      String service,
      String operation,
      boolean external,
      Object message,
      @Nullable String entityKey);
}
