package io.actormesh.runtime.call;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The access rules for the calls that are bound to an HTTP request. Implementations must be
 * thread-safe and must not block.
 *
 * @hidden
 */
@ApiStatus.Internal
@FunctionalInterface
public interface CallGuard {

  /**
   * Returns the reason why a call must not start, or null if it may.
   *
   * @param external whether the call goes to an external service
   * @param entityKey the entity key that is passed outside the message, or null
   */
  @Nullable String denial(
      String service,
      String operation,
      boolean external,
      Object message,
      @Nullable String entityKey);
}
