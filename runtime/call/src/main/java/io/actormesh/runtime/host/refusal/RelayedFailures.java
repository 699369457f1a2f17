package io.actormesh.runtime.host.refusal;

import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.runtime.failure.EndpointLost;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.InvalidRequest;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.NoRoute;
import io.actormesh.runtime.failure.Overloaded;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.grpc.DeclaredErrors;
import io.actormesh.runtime.grpc.GrpcStatus;
import io.actormesh.runtime.grpc.StatusError;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.remote.serialization.ThrowableNotSerializableException;
import org.jspecify.annotations.Nullable;

/**
 * Classifies the exceptions that a service passes on, as {@code StatusReply.error} or through
 * {@code MeshReplies}. The caller must not mistake a failure of the mesh or of a gRPC service for a
 * decision of the service.
 */
public final class RelayedFailures {
  private static final Pattern INVALID_KEY = Pattern.compile("[Ii]nvalid entity key: (?!.*forKey)");

  private RelayedFailures() {}

  /**
   * Returns the failure that a reply contains, or null if it is an ordinary reply.
   *
   * @param inDelivery whether the caller handles an event. Other callers receive a downstream
   *     failure as a rejection unless it is an outage
   */
  public static @Nullable Refusal toRefusal(Object reply, boolean inDelivery) {
    return reply instanceof StatusReply<?> status && status.isError()
        ? ofErrorReply(unwrap(status.getError()), inDelivery)
        : null;
  }

  /** Returns the failure for an exception that is not a {@linkplain #isRejection rejection}. */
  public static Refusal ofException(Throwable error, boolean inDelivery) {
    Refusal relayed = ofErrorReply(error, inDelivery);
    if (relayed != null) {
      return relayed;
    }
    if (error instanceof MeshFailure failure) {
      return isInvalidInput(failure)
          ? new Refusal(RefusalReason.BAD_QUERY, failure.detail().message(), 0, true)
          : outage(statusOf(failure));
    }
    if (error instanceof TimeoutException) {
      // The service may have waited for itself, so this failure counts against the instance.
      var timeout = new StatusError(GrpcStatus.DEADLINE_EXCEEDED, RefusalMessages.describe(error));
      return Refusal.of(RefusalReason.FAILED, StatusError.textOf(timeout));
    }
    return RefusalMessages.failed(error);
  }

  /**
   * Returns whether a nested call had an invalid value, which usually comes from the request, as
   * opposed to a misused client.
   */
  private static boolean isInvalidInput(MeshFailure nested) {
    return nested instanceof InvalidRequest invalid
        && nested.code() == FailureCode.BAD_REQUEST
        && (!invalid.fieldErrors().isEmpty()
            || nested.started() == Started.YES
            || INVALID_KEY.matcher(nested.detail().message()).lookingAt());
  }

  /** Returns whether an exception is the deliberate rejection of a request by any service. */
  public static boolean isRejection(Throwable error) {
    StatusError chosen = StatusError.of(error);
    return chosen == null
        ? error instanceof Rejected || error instanceof StatusReply.ErrorMessage
        : !chosen.status().isServerError();
  }

  /** Returns the error reply for an exception. A rejection keeps its original message and type. */
  public static <T> StatusReply<T> toErrorReply(Throwable failure) {
    Throwable error = unwrap(failure);
    return error instanceof Rejected rejected
        ? DeclaredErrors.toReply(rejected)
        : StatusReply.error(error);
  }

  /**
   * Returns the exception to send to a reply reference on another node. Pekko transmits only its
   * class name and message, from which {@link #restore} must recover the classification.
   */
  public static Throwable forRemote(Throwable error) {
    StatusError chosen = StatusError.of(error);
    if (chosen != null) {
      return chosen;
    }
    if (error instanceof Rejected rejected) {
      return new StatusReply.ErrorMessage(rejected.detail().message());
    }
    return error instanceof MeshFailure failure ? statusOf(failure) : error;
  }

  /** Returns the exception that a reply reference has received, which may be from another node. */
  public static Throwable restore(Throwable received) {
    if (!(received instanceof ThrowableNotSerializableException remote)) {
      return unwrap(received);
    }
    String message = String.valueOf(remote.originalMessage());
    if (remote.originalClassName().equals(StatusReply.ErrorMessage.class.getName())) {
      return new StatusReply.ErrorMessage(message);
    }
    StatusError chosen =
        remote.originalClassName().equals(StatusError.class.getName())
            ? StatusError.parse(message)
            : null;
    return chosen == null
        ? new IllegalStateException(remote.originalClassName() + " on another node: " + message)
        : chosen;
  }

  /** Returns an exception without the wrappers that futures have added. */
  public static Throwable unwrap(Throwable failure) {
    return StoreFailures.causes(failure).stream()
        .filter(
            each -> !(each instanceof CompletionException || each instanceof ExecutionException))
        .findFirst()
        .orElse(failure);
  }

  private static @Nullable Refusal ofErrorReply(Throwable error, boolean inDelivery) {
    Refusal denied = RefusalMessages.denied(error);
    if (denied != null) {
      return denied;
    }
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
          case TOO_LARGE -> failure.service().isEmpty() ? RefusalReason.TOO_LARGE : null;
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
    return outage(statusOf(failure));
  }

  /** Returns the status of a call whose nested call has failed. */
  private static StatusError statusOf(MeshFailure nested) {
    boolean unavailable =
        nested instanceof NoRoute
            || nested instanceof Overloaded
            || nested instanceof EndpointLost
            || nested.code().httpStatus() == 503;
    GrpcStatus status = unavailable ? GrpcStatus.UNAVAILABLE : GrpcStatus.INTERNAL;
    return new StatusError(
        nested instanceof DeadlineExceeded ? GrpcStatus.DEADLINE_EXCEEDED : status,
        String.valueOf(nested.getMessage()));
  }

  private static Refusal outage(StatusError error) {
    return new Refusal(RefusalReason.FAILED, StatusError.textOf(error), 0, true);
  }
}
