package io.actormesh.runtime.client;

import java.time.Duration;
import java.time.Instant;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The meaning and the stored form of the replies of one kind of target.
 *
 * @hidden
 */
@ApiStatus.Internal
public interface StepReplies {

  /**
   * A response of an external service that is not a success.
   *
   * @param status the HTTP status, or the equivalent of a gRPC status
   * @hidden
   */
  record ErrorStatus(int status, String text, @Nullable Duration retryAfter) {}

  /** Returns the outcome of a completed call, in which any response of the target is a reply. */
  Outcome outcomeOf(Outcome completed);

  /** Returns the error that a reply reports, or null if it is a success. */
  @Nullable ErrorStatus errorOf(Object reply, Instant now);

  /** Returns whether the target's response to a call is independent of its earlier attempts. */
  boolean isIdempotent(Call<?> call);

  /** Returns whether the call is an external request that may change the state of its target. */
  boolean isUnsafeRequest();

  byte[] encode(Object reply);

  Object decode(byte[] bytes);
}
