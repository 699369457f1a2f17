package io.actormesh.runtime.failure;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The base class of all call failures. The subclasses represent the categories that a caller may
 * want to handle differently, and {@link #code()} identifies the exact error. Instances have no
 * stack trace, because the call site does not explain why a call failed and failures must be cheap
 * under overload.
 */
public abstract sealed class MeshFailure extends RuntimeException
    permits NoRoute,
        Overloaded,
        Rejected,
        ServiceFailed,
        EndpointLost,
        DeadlineExceeded,
        CallCancelled,
        NotSerializable,
        TooLarge,
        Draining,
        InvalidRequest,
        InternalFailure {

  private static final long serialVersionUID = 1L;

  private final transient FailureDetail detail;
  private transient @Nullable String advice;
  private transient @Nullable Throwable origin;

  MeshFailure(FailureDetail detail) {
    super(describe(detail, detail.code().fix()), null, false, false);
    this.detail = detail;
  }

  /** Returns all details of the failure. */
  public final FailureDetail detail() {
    return detail;
  }

  /** Returns the stable error code, which provides a description and a suggested fix. */
  public final FailureCode code() {
    return detail.code();
  }

  /** Returns the name of the called service, or an empty string. */
  public final String service() {
    return detail.service();
  }

  /** Returns the name of the called operation, or an empty string. */
  public final String operation() {
    return detail.operation();
  }

  /**
   * Returns the attempts that were made, in order. The list is empty if the call never left this
   * node.
   */
  public final List<Attempt> attempts() {
    return detail.attempts();
  }

  /**
   * Returns whether the service started to process the call. {@code NO} means that the call is safe
   * to retry.
   */
  public final Started started() {
    return detail.started();
  }

  /** Returns the delay that the server suggests before a retry, if any. */
  public final Optional<Duration> retryAfter() {
    return detail.retryAfter();
  }

  @Override
  public @Nullable String getMessage() {
    return advice == null ? super.getMessage() : describe(detail, advice);
  }

  @Override
  public synchronized @Nullable Throwable getCause() {
    return origin;
  }

  /**
   * Returns the suggested fix with which the message ends.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public final String advice() {
    return advice == null ? code().fix() : advice;
  }

  /**
   * Replaces the error code's suggested fix, which assumes that a node detected the failure, and
   * sets the cause. Returns this failure, which must not have been shared yet.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public final MeshFailure withAdvice(String advice, @Nullable Throwable cause) {
    this.advice = advice;
    this.origin = cause;
    return this;
  }

  /** Creates a failure of the subclass that corresponds to the error code in {@code detail}. */
  public static MeshFailure of(FailureDetail detail) {
    return switch (detail.code()) {
      case NO_ROUTE,
          UNKNOWN_SERVICE,
          UNKNOWN_OPERATION,
          INCOMPATIBLE,
          MOVING,
          NO_MAJORITY,
          VIEW_UNAVAILABLE ->
          new NoRoute(detail);
      case CALLER_LIMIT,
          RATE_LIMIT,
          QUEUE_FULL,
          OVERLOADED,
          NO_CREDIT,
          INGRESS_LIMIT,
          STREAM_LIMIT,
          TOO_MANY_STREAMS,
          MOVING_LIMIT,
          INJECTED ->
          new Overloaded(detail);
      case REJECTED -> new Rejected(detail);
      case SERVICE_FAILED,
          SERVICE_STOPPED,
          UNHANDLED,
          STATE_UNAVAILABLE,
          IDEMPOTENCY_KEY_IN_USE,
          STEP_ABANDONED,
          REPLY_LOST ->
          new ServiceFailed(detail);
      case ENDPOINT_LOST, CALLER_LOST -> new EndpointLost(detail);
      case DEADLINE, VIEW_BEHIND -> new DeadlineExceeded(detail, Phase.SENT);
      case CANCELLED, STREAM_UNREAD -> new CallCancelled(detail);
      case NOT_SERIALIZABLE, NOT_READABLE, REPLY_NOT_SERIALIZABLE, REPLY_NOT_READABLE ->
          new NotSerializable(detail);
      case TOO_LARGE, REPLY_TOO_LARGE -> new TooLarge(detail);
      case DRAINING -> new Draining(detail);
      case ARGUMENT_FAILED,
          UNKNOWN_NODE,
          POLICY_CONFLICT,
          NOT_ACCEPTABLE,
          BAD_REQUEST,
          IDEMPOTENCY_KEY_REUSED,
          NOT_FOUND,
          METHOD_NOT_ALLOWED,
          BODY_TOO_LARGE,
          BODY_TIMEOUT,
          MEDIA_TYPE,
          UNAUTHENTICATED,
          BAD_CREDENTIALS,
          EXPIRED_CREDENTIALS,
          FORBIDDEN,
          KEYS_UNAVAILABLE,
          AUTHENTICATOR_FAILED,
          HEADERS_TOO_LARGE,
          URI_TOO_LONG ->
          new InvalidRequest(detail);
      case INTERNAL -> new InternalFailure(detail);
    };
  }

  private static String describe(FailureDetail detail, String advice) {
    StringBuilder text = new StringBuilder(160).append(detail.code().code()).append(": ");
    if (!detail.service().isEmpty()) {
      text.append(detail.service());
      if (!detail.operation().isEmpty()) {
        text.append('/').append(detail.operation());
      }
      text.append(": ");
    }
    text.append(detail.message());
    if (".?! ".indexOf(text.charAt(text.length() - 1)) < 0) {
      // Messages from serving nodes and services often lack final punctuation.
      text.append('.');
    }
    if (!detail.attempts().isEmpty()) {
      text.append(" Tried");
      String separator = " ";
      for (Attempt attempt : detail.attempts()) {
        text.append(separator)
            .append(attempt.endpoint())
            .append(" (")
            .append(attempt.code().code())
            .append(" after ")
            .append(attempt.elapsed().toMillis())
            .append(" ms)");
        separator = ", ";
      }
      text.append('.');
    }
    return text.append(' ').append(advice).toString();
  }
}
