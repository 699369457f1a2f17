package io.actormesh.runtime.external.call;

import io.actormesh.router.resilience.Failover.Evidence;
import io.actormesh.runtime.client.AttemptFailure;
import io.actormesh.runtime.external.http.UpstreamFailure;
import io.actormesh.runtime.external.http.UpstreamResponse;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.Phase;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.link.LinkFailure;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Classifies the results of exchanges with external services. */
public final class ExternalFailures {

  public static final String INVALID_REQUEST_ADVICE =
      "Correct the HTTP request; the error message names the cause.";

  private static final AsciiString GRPC_STATUS = AsciiString.cached("grpc-status");
  private static final String UNAVAILABLE = "14";

  /** The gRPC statuses that indicate a fault of the server instead of a rejected request. */
  private static final Map<String, String> GRPC_FAULTS =
      Map.of(
          "2",
          "UNKNOWN",
          "4",
          "DEADLINE_EXCEEDED",
          "13",
          "INTERNAL",
          UNAVAILABLE,
          "UNAVAILABLE",
          "15",
          "DATA_LOSS");

  private ExternalFailures() {}

  /**
   * Returns the server fault that a response reports, or null if it reports none.
   *
   * @param maxDelay the limit for the requested delay, during which balancers avoid the endpoint
   */
  static @Nullable AttemptFailure of(UpstreamResponse response, Duration maxDelay) {
    if (response.status() >= 500) {
      Duration delay = RetryAfter.of(response.headers(), InstantSource.system().instant());
      return new AttemptFailure(
          FailureCode.SERVICE_FAILED,
          Started.MAYBE,
          Evidence.FAILED,
          "The service responded with HTTP status " + response.status() + ".",
          Phase.SENT,
          delay == null || delay.compareTo(maxDelay) < 0 ? delay : maxDelay,
          null);
    }
    AttemptFailure trailersOnly = ofTrailers(response.headers());
    return trailersOnly == null ? ofTrailers(response.trailers()) : trailersOnly;
  }

  /** Returns the server fault that a {@code grpc-status} reports, or null if it reports none. */
  static @Nullable AttemptFailure ofTrailers(HttpHeaders trailers) {
    String status = trailers.get(GRPC_STATUS);
    String name = status == null ? null : GRPC_FAULTS.get(status);
    if (name == null) {
      return null;
    }
    // A negative pushback is the server's request not to retry.
    String pushback = trailers.get("grpc-retry-pushback-ms", "");
    Evidence evidence = UNAVAILABLE.equals(status) ? Evidence.MAY_HAVE_RUN : Evidence.FAILED;
    Duration delay = RetryAfter.ofGrpc(trailers);
    return new AttemptFailure(
        FailureCode.SERVICE_FAILED,
        Started.MAYBE,
        pushback.startsWith("-") ? Evidence.FINAL : evidence,
        "The service responded with gRPC status " + name + ".",
        Phase.SENT,
        delay,
        null);
  }

  /**
   * Converts a transport failure.
   *
   * @param startedBefore whether an earlier attempt of the call may have started
   */
  static AttemptFailure of(UpstreamFailure failure, long maxReply, boolean startedBefore) {
    boolean started = failure.mayHaveStarted();
    String cause = failure.getMessage() + ".";
    return switch (failure.kind()) {
      case CANCELLED -> failure(FailureCode.CANCELLED, started, Evidence.FINAL, cause);
      case REQUEST_BODY -> failure(FailureCode.ARGUMENT_FAILED, started, Evidence.FINAL, cause);
      case INVALID_REQUEST -> failure(FailureCode.NOT_SERIALIZABLE, started, Evidence.FINAL, cause);
      case POOL_EXHAUSTED -> failure(FailureCode.NO_CREDIT, false, Evidence.UNSENT, cause);
      case TOO_LARGE ->
          new AttemptFailure(
              FailureCode.REPLY_TOO_LARGE,
              Started.YES,
              Evidence.FINAL,
              "The response body exceeds the limit of " + maxReply + " bytes (external.max-reply).",
              Phase.SENT,
              null,
              new LimitReached("external.max-reply", maxReply, false));
      case CONNECT, REFUSED, CLOSED, CONNECTION_LOST, RESET, PROTOCOL -> {
        if (started) {
          yield lost("The connection was lost before a response was received: " + cause);
        }
        String prefix =
            failure.getCause() instanceof SSLException
                ? "TLS handshake or certificate validation failed: "
                : "The request could not be sent: ";
        yield unsent(prefix + cause, startedBefore);
      }
    };
  }

  static AttemptFailure attemptTimedOut(boolean sent, boolean startedBefore) {
    return sent
        ? lost("No response was received within the request's timeout.")
        : unsent("No connection was available within the request's timeout.", startedBefore);
  }

  static AttemptFailure deadlineExpired(boolean sent) {
    String message =
        sent
            ? "No response was received before the deadline."
            : "The deadline expired before the request was sent.";
    return AttemptFailure.of(LinkFailure.DEADLINE, sent, message, null);
  }

  static AttemptFailure cancelledBeforeSend() {
    String message = "The call was canceled before the request was sent.";
    return failure(FailureCode.CANCELLED, false, Evidence.FINAL, message);
  }

  private static AttemptFailure unsent(String message, boolean startedBefore) {
    FailureCode code = startedBefore ? FailureCode.ENDPOINT_LOST : FailureCode.NO_ROUTE;
    return failure(code, false, Evidence.UNSENT, message);
  }

  private static AttemptFailure lost(String message) {
    return failure(FailureCode.ENDPOINT_LOST, true, Evidence.MAY_HAVE_RUN, message);
  }

  /** Returns the advice for a code whose suggested fix assumes actors or nodes, or else null. */
  static @Nullable String advice(FailureCode code) {
    return switch (code) {
      case OVERLOADED ->
          "Retry after the suggested delay. If the error persists, send fewer requests, or ask the external service's operator for a higher limit.";
      case SERVICE_FAILED ->
          "Check the external service's log, or report the error to its operator.";
      case NO_CREDIT -> "Retry later, or raise the connection limits of the external service.";
      case REPLY_TOO_LARGE ->
          "Request a smaller response, or raise max-reply in the settings of the external service. The service has already processed the request.";
      case NOT_SERIALIZABLE -> INVALID_REQUEST_ADVICE;
      case IDEMPOTENCY_KEY_IN_USE ->
          "Retry later with the same key. If the error persists, check whether the external service has processed the earlier request.";
      default -> null;
    };
  }

  /** Returns whether a response shows that the service is overloaded. */
  static boolean isOverloaded(UpstreamResponse response) {
    return response.status() == 429
        || response.status() == 503
        || UNAVAILABLE.equals(response.headers().get(GRPC_STATUS))
        || UNAVAILABLE.equals(response.trailers().get(GRPC_STATUS));
  }

  private static AttemptFailure failure(
      FailureCode code, boolean started, Evidence evidence, String message) {
    return new AttemptFailure(
        code, started ? Started.MAYBE : Started.NO, evidence, message, Phase.SENT, null, null);
  }
}
