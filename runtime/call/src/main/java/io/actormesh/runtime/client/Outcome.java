package io.actormesh.runtime.client;

import io.actormesh.runtime.failure.MeshFailure;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a call: a reply or a failure.
 *
 * @param reply the reply, or null if the call failed
 * @param failure the failure, or null if the call succeeded
 * @hidden
 */
@ApiStatus.Internal
public record Outcome(@Nullable Object reply, @Nullable MeshFailure failure) {

  static Outcome replied(Object reply) {
    return new Outcome(reply, null);
  }

  static Outcome failed(MeshFailure failure) {
    return new Outcome(null, failure);
  }
}
