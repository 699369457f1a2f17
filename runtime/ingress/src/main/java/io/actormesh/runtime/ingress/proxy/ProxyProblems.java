package io.actormesh.runtime.ingress.proxy;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.time.Duration;

/** The errors that the proxy itself reports. */
final class ProxyProblems {

  private ProxyProblems() {}

  static InvalidRequestException invalid(String detail) {
    return new InvalidRequestException(ProblemDetails.of(FailureCode.BAD_REQUEST, detail));
  }

  static ProblemDetails timeout(FailureCode code, String event, String limit, Duration value) {
    return ProblemDetails.of(code, event + " within " + value.toMillis() + " ms (" + limit + ").")
        .withLimit(limit, value.toMillis());
  }

  static ProblemDetails tooLarge(long maxBody) {
    return ProblemDetails.of(
            FailureCode.BODY_TOO_LARGE,
            "The request body exceeds the route's limit of " + maxBody + " bytes.")
        .withLimit("ingress.proxy.max-body", maxBody);
  }
}
