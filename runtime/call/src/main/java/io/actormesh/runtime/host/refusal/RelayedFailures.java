package io.actormesh.runtime.host.refusal;

import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.runtime.failure.Draining;
import io.actormesh.runtime.failure.EndpointLost;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.NoRoute;
import io.actormesh.runtime.failure.Overloaded;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.grpc.GrpcStatus;
import io.actormesh.runtime.grpc.StatusError;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes a failure of the mesh or of a gRPC service that a service has passed on as {@code
 * StatusReply.error}. The caller must not mistake it for a decision of the service.
 */
public final class RelayedFailures {
  private RelayedFailures() {}

  /**
   * Returns the failure that a reply contains, or null if it is an ordinary reply.
   *
   * @param inDelivery whether the caller handles an event. Other callers receive a downstream
   *     failure as a rejection unless it is an outage
   */
  public static @Nullable Refusal toRefusal(Object reply, boolean inDelivery) {
    if (!(reply instanceof StatusReply<?> status) || !status.isError()) {
      return null;
    }
    Throwable error = StageFailures.unwrap(status.getError());
    StatusError chosen = StatusError.of(error);
    if (chosen != null) {
      return chosen.status().isServerError() ? outage(chosen) : null;
    }
    if (!(error instanceof MeshFailure failure)) {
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
    if (inDelivery) {
      return failure.code() == FailureCode.REJECTED ? null : RefusalMessages.failed(failure);
    }
    if (failure.code().httpStatus() < 500 && failure.code() != FailureCode.RATE_LIMIT) {
      return null;
    }
    boolean temporary =
        failure instanceof NoRoute
            || failure instanceof Overloaded
            || failure instanceof EndpointLost
            || failure instanceof DeadlineExceeded
            || failure instanceof Draining;
    return outage(
        new StatusError(
            temporary ? GrpcStatus.UNAVAILABLE : GrpcStatus.INTERNAL,
            String.valueOf(failure.getMessage())));
  }

  private static Refusal outage(StatusError error) {
    return new Refusal(RefusalReason.FAILED, StatusError.textOf(error), 0, true);
  }
}
