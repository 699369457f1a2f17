package io.actormesh.runtime.link;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.Phase;
import io.actormesh.runtime.failure.Started;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The failure of a call as another cluster reported it, after that cluster's own attempts.
 *
 * @param phase the phase that the call had reached; used only if the deadline was exceeded
 * @param retryAfter the suggested delay before a retry, or null
 * @param limit the limit that caused the failure, or null
 */
public record RemoteFailure(
    FailureCode code,
    Started started,
    String message,
    Phase phase,
    @Nullable Duration retryAfter,
    @Nullable LimitReached limit) {

  /** Creates a failure without a retry delay or a limit. */
  public static RemoteFailure of(FailureCode code, Started started, String message) {
    return new RemoteFailure(code, started, message, Phase.SENT, null, null);
  }
}
