package io.actormesh.runtime.grpc;

import io.actormesh.runtime.failure.FailureCode;
import org.jspecify.annotations.Nullable;

/** The gRPC status codes, in the order of their numbers. */
public enum GrpcStatus {
  OK(200),
  CANCELLED(499),
  UNKNOWN(500),
  INVALID_ARGUMENT(400),
  DEADLINE_EXCEEDED(504),
  NOT_FOUND(404),
  ALREADY_EXISTS(409),
  PERMISSION_DENIED(403),
  RESOURCE_EXHAUSTED(429),
  FAILED_PRECONDITION(400),
  ABORTED(409),
  OUT_OF_RANGE(400),
  UNIMPLEMENTED(501),
  INTERNAL(500),
  UNAVAILABLE(503),
  DATA_LOSS(500),
  UNAUTHENTICATED(401);

  private static final GrpcStatus[] BY_NUMBER = values();

  private final int httpStatus;

  GrpcStatus(int httpStatus) {
    this.httpStatus = httpStatus;
  }

  /** Returns the number that the {@code grpc-status} header contains. */
  @SuppressWarnings("EnumOrdinal") // The protocol fixes the numbers, and thereby the order.
  public int number() {
    return ordinal();
  }

  /** Returns the equivalent HTTP status, under which metrics count a call with this status. */
  public int httpStatus() {
    return httpStatus;
  }

  /** Parses a {@code grpc-status} value. Returns {@link #UNKNOWN} if it is absent or invalid. */
  public static GrpcStatus parse(@Nullable CharSequence value) {
    if (value == null || value.isEmpty() || value.length() > 2) {
      return UNKNOWN;
    }
    int number = 0;
    for (int i = 0; i < value.length(); i++) {
      char digit = value.charAt(i);
      if (digit < '0' || digit > '9') {
        return UNKNOWN;
      }
      number = 10 * number + digit - '0';
    }
    return number < BY_NUMBER.length ? BY_NUMBER[number] : UNKNOWN;
  }

  /** Returns the status that reports a failure to a gRPC client. */
  public static GrpcStatus of(FailureCode code) {
    return switch (code) {
      case BAD_REQUEST, ARGUMENT_FAILED, IDEMPOTENCY_KEY_REUSED -> INVALID_ARGUMENT;
      case IDEMPOTENCY_KEY_IN_USE -> ABORTED;
      case REPLY_LOST -> ALREADY_EXISTS;
      case REJECTED -> FAILED_PRECONDITION;
      case NOT_FOUND, UNKNOWN_SERVICE, UNKNOWN_OPERATION, UNHANDLED -> UNIMPLEMENTED;
      case METHOD_NOT_ALLOWED, MEDIA_TYPE, NOT_ACCEPTABLE -> UNIMPLEMENTED;
      case UNAUTHENTICATED, BAD_CREDENTIALS, EXPIRED_CREDENTIALS -> UNAUTHENTICATED;
      case FORBIDDEN -> PERMISSION_DENIED;
      case RATE_LIMIT, TOO_LARGE, REPLY_TOO_LARGE, BODY_TOO_LARGE -> RESOURCE_EXHAUSTED;
      case HEADERS_TOO_LARGE, URI_TOO_LONG -> RESOURCE_EXHAUSTED;
      case DEADLINE, BODY_TIMEOUT, VIEW_BEHIND -> DEADLINE_EXCEEDED;
      case CANCELLED, CALLER_LOST -> CANCELLED;
      case ENDPOINT_LOST -> UNAVAILABLE;
      default -> code.httpStatus() == 503 ? UNAVAILABLE : INTERNAL;
    };
  }

  /** Returns whether the status reports a fault or an outage, as opposed to a rejected request. */
  public boolean isServerError() {
    return httpStatus >= 500;
  }

  /** Returns the equivalent of the HTTP status that a route declares for error replies. */
  public static GrpcStatus ofErrorStatus(int status) {
    return switch (status) {
      case 400 -> INVALID_ARGUMENT;
      case 401 -> UNAUTHENTICATED;
      case 403 -> PERMISSION_DENIED;
      case 404, 410 -> NOT_FOUND;
      case 409 -> ALREADY_EXISTS;
      case 416 -> OUT_OF_RANGE;
      default -> FAILED_PRECONDITION;
    };
  }
}
