package io.actormesh.runtime.client;

import java.time.Instant;
import org.jetbrains.annotations.ApiStatus;

/**
 * The stored form of the replies of one kind of target.
 *
 * @hidden
 */
@ApiStatus.Internal
public interface StepReplies {

  /** Returns the outcome of a completed call, in which only a success is a reply. */
  Outcome classify(Call<?> call, Outcome outcome, Instant now);

  byte[] encode(Object reply);

  Object decode(byte[] bytes);
}
