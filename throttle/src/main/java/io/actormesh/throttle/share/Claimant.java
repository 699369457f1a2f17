package io.actormesh.throttle.share;

import org.jspecify.annotations.Nullable;

/**
 * Work that needs a part of a {@link SharedLimit}. The part is charged to three nested holders,
 * which are compared with {@code equals} and named with {@code toString}. Calls implement this
 * interface directly, so that a limit with little usage never has to compute the holders.
 */
public interface Claimant {

  /** Returns the service. */
  Object serviceHolder();

  /** Returns the operation within the service. */
  Object operationHolder();

  /**
   * Returns the entity key as a {@code String}, the hash of the caller as an {@code Integer}, or
   * null if neither is known.
   */
  @Nullable Object keyOrCaller();

  /** Returns a claimant with the given holders. */
  static Claimant of(Object service, Object operation, @Nullable Object keyOrCaller) {
    record Fixed(
        @Override Object serviceHolder,
        @Override Object operationHolder,
        @Override @Nullable Object keyOrCaller)
        implements Claimant {}
    return new Fixed(service, operation, keyOrCaller);
  }
}
