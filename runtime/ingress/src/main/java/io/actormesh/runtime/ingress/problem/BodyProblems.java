package io.actormesh.runtime.ingress.problem;

import io.actormesh.runtime.failure.FailureCode;
import java.time.Duration;
import org.apache.pekko.http.scaladsl.model.EntityStreamException;

/** The problems that are reported when a request body cannot be read. */
public final class BodyProblems {

  private BodyProblems() {}

  /** Returns the problem for a body stream that failed because of the client or a drain. */
  public static ProblemDetails of(Throwable failure) {
    if (failure instanceof InvalidRequestException known) {
      return known.problem();
    }
    return failure instanceof EntityStreamException malformed
        ? ProblemDetails.of(
            FailureCode.BAD_REQUEST, "Invalid HTTP request body: " + malformed.info().summary())
        : clientDisconnected();
  }

  public static ProblemDetails timedOut(Duration timeout) {
    return ProblemDetails.of(
        FailureCode.BODY_TIMEOUT,
        "Timed out reading the request body after "
            + timeout.toMillis()
            + " ms. The client paused, or sent more slowly than ingress.min-read-rate.");
  }

  public static ProblemDetails clientDisconnected() {
    return ProblemDetails.of(
            FailureCode.CANCELLED,
            "The client closed the connection before sending the complete request body.")
        .beforeCall();
  }
}
