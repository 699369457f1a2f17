package io.actormesh.grpc.server;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.grpc.GrpcFramingException;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the exceptions that fail gRPC calls. */
final class Problems {

  private static final Logger LOG = LoggerFactory.getLogger(Problems.class);

  private Problems() {}

  static InvalidRequestException of(FailureCode code, String detail) {
    return new InvalidRequestException(ProblemDetails.of(code, detail));
  }

  static InvalidRequestException badRequest(String detail) {
    return of(FailureCode.BAD_REQUEST, detail);
  }

  /** Returns the error for a limit, with the name of its setting below {@code actormesh}. */
  static InvalidRequestException limit(FailureCode code, String detail, String name, long value) {
    return new InvalidRequestException(
        ProblemDetails.of(code, detail + " The setting is actormesh." + name + ".")
            .withLimit(name, value));
  }

  static InvalidRequestException framing(GrpcFramingException fault, String limit, int maxBytes) {
    String detail = String.valueOf(fault.getMessage());
    return fault.isTooLarge()
        ? limit(FailureCode.BODY_TOO_LARGE, detail, limit, maxBytes)
        : badRequest(detail);
  }

  static InvalidRequestException deadline(Duration timeout) {
    return of(FailureCode.DEADLINE, "The deadline of " + timeout.toMillis() + " ms expired.");
  }

  /**
   * Returns the failure of a reply stream. An exception from the service is logged and replaced,
   * because its message must not be exposed to clients.
   */
  static Throwable ofReplyStream(Throwable failure) {
    Throwable cause = StageFailures.unwrap(failure);
    if (cause instanceof MeshFailure
        || cause instanceof InvalidRequestException
        || cause instanceof GrpcStatusException) {
      return cause;
    }
    LOG.warn("The reply stream of a service failed", cause);
    return of(
        FailureCode.SERVICE_FAILED,
        "The service's reply stream failed. See this node's log for the cause.");
  }

  /**
   * Corrects the {@code started} status of a problem that the ingress detected itself.
   *
   * @param called whether the service has been called
   */
  static Throwable withStarted(Throwable failure, boolean called) {
    if (failure instanceof InvalidRequestException invalid) {
      ProblemDetails problem = invalid.problem();
      return new InvalidRequestException(called ? problem.afterCall() : problem.beforeCall());
    }
    return failure;
  }
}
