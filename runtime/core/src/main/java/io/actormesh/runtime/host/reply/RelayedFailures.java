package io.actormesh.runtime.host.reply;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import java.util.concurrent.CompletionException;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes a failure of the mesh that a service has passed on as {@code StatusReply.error}. The
 * caller must not mistake it for a decision of the service.
 */
public final class RelayedFailures {
  private RelayedFailures() {}

  /**
   * Returns the failure that a reply contains, or null if it is an ordinary reply.
   *
   * @param inDelivery whether the caller handles an event. Other callers receive the failure of a
   *     downstream call as a rejection
   */
  public static @Nullable Refusal toRefusal(Object reply, boolean inDelivery) {
    if (!(reply instanceof StatusReply<?> status)
        || !status.isError()
        || !(unwrap(status.getError()) instanceof MeshFailure failure)) {
      return null;
    }
    RefusalReason reason =
        switch (failure.code()) {
          case VIEW_UNAVAILABLE -> RefusalReason.VIEW_UNAVAILABLE;
          case VIEW_BEHIND -> RefusalReason.VIEW_BEHIND;
          case BAD_REQUEST -> failure.service().isEmpty() ? RefusalReason.BAD_QUERY : null;
          case IDEMPOTENCY_KEY_REUSED -> inDelivery ? RefusalReason.IDEMPOTENCY_KEY_REUSED : null;
          default -> null;
        };
    if (reason != null) {
      return new Refusal(reason, failure.detail().message(), 0, true);
    }
    return inDelivery && failure.code() != FailureCode.REJECTED
        ? RefusalMessages.failed(failure)
        : null;
  }

  /** Removes the wrapper that a dependent stage adds to an exception. */
  static Throwable unwrap(Throwable error) {
    return error instanceof CompletionException && error.getCause() != null
        ? error.getCause()
        : error;
  }
}
