package io.actormesh.runtime.ingress.application;

import io.actormesh.runtime.config.HttpOptions.UnknownOutcomeScope;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.problem.RetryStatuses;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.request.RequestExchange;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.MalformedRequestContentRejection;
import org.apache.pekko.http.javadsl.server.Rejection;
import org.apache.pekko.http.scaladsl.model.EntityStreamSizeException;
import org.apache.pekko.stream.IOOperationIncompleteException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts the failures of the application's routes to responses. Immutable. */
final class RouteFailures {

  private static final Logger LOG = LoggerFactory.getLogger(ApplicationRoutes.class);

  private final UnknownOutcomeScope scope;
  private final int maxBody;
  private final boolean plain;

  RouteFailures(IngressSettings settings, boolean plain) {
    this.plain = plain;
    this.scope = settings.http().unknownOutcome();
    this.maxBody = settings.requests().maxBody();
  }

  /**
   * Returns the failure of the mesh that an unmarshaller has turned into one of the rejections, or
   * null if there is none.
   */
  static @Nullable Throwable ingressFailure(List<Rejection> rejections) {
    for (Rejection rejection : rejections) {
      if (rejection instanceof MalformedRequestContentRejection malformed
          && malformed.getCause() != null
          && isExpected(unwrap(malformed.getCause()))) {
        return malformed.getCause();
      }
    }
    return null;
  }

  /** Completes the request with a failure, and returns the response. */
  HttpResponse respond(ApplicationExchange request, Throwable failure) {
    Throwable cause = unwrap(failure);
    boolean expected = isExpected(cause);
    Throwable reported = cause;
    if (cause instanceof EntityStreamSizeException exceeded) {
      reported = new InvalidRequestException(tooLarge(exceeded.limit(), maxBody, plain));
    } else if (!expected) {
      reported = new InvalidRequestException(logAndHide(request.exchange, cause));
    }
    return request.fail(
        reported,
        problem -> withRetrySafety(request, problem, scope == UnknownOutcomeScope.ALL),
        response -> expected || plain ? response : withPekkosBody(response));
  }

  /** Gives a response with status 500 the body that Pekko's server sends for an exception. */
  private static HttpResponse withPekkosBody(HttpResponse response) {
    return response.status().intValue() == 500
        ? response.withEntity(StatusCodes.INTERNAL_SERVER_ERROR.defaultMessage())
        : response;
  }

  /**
   * Prevents clients from retrying a request that may have had effects. The ingress does not know
   * what a route did before it failed, so this applies to every method that is not safe (RFC 9110),
   * even if the failed call did not start.
   */
  private static ProblemDetails withRetrySafety(
      ApplicationExchange request, ProblemDetails problem, boolean inScope) {
    if (!request.hasStarted()) {
      return problem.beforeCall();
    }
    if (request.exchange.request.method().isSafe()
        || problem.code() == FailureCode.METHOD_NOT_ALLOWED) {
      return problem;
    }
    boolean retried =
        RetryStatuses.invitesRetry(problem.status())
            || (inScope && RetryStatuses.isRetried(problem.status()));
    return retried ? problem.afterCall().withUnknownOutcome() : problem.afterCall();
  }

  static ProblemDetails tooLarge(long limit, int maxBody, boolean plain) {
    return ProblemDetails.of(
            FailureCode.BODY_TOO_LARGE,
            "The request body exceeds the limit of " + limit + " bytes.")
        .withLimit(
            limit == maxBody ? "ingress.max-body" : plain ? "maxBytes" : "withSizeLimit", limit);
  }

  private static ProblemDetails logAndHide(RequestExchange exchange, Throwable failure) {
    LOG.error(
        "Request {} ({} {}) failed in the application's route",
        exchange.head.requestId(),
        exchange.request.method().name(),
        exchange.request.getUri().getPathString(),
        failure);
    return ProblemDetails.of(
            FailureCode.SERVICE_FAILED,
            "The route failed. For the cause, search the node's log for request ID "
                + exchange.head.requestId()
                + ".")
        .withFix("Check the node's log for the exception.");
  }

  /** Logs a failure that occurred after the response was determined, unless it is routine. */
  static void logLate(RequestExchange exchange, Throwable failure) {
    Throwable cause = unwrap(failure);
    if (!isExpected(cause)) {
      LOG.warn(
          "The route of request {} failed after the request had completed",
          exchange.head.requestId(),
          cause);
    }
  }

  private static boolean isExpected(Throwable cause) {
    return cause instanceof MeshFailure
        || cause instanceof InvalidRequestException
        || cause instanceof EntityStreamSizeException;
  }

  /** Removes the wrappers that futures and streams add to a failure. */
  private static Throwable unwrap(Throwable failure) {
    Throwable cause = failure;
    while ((cause instanceof CompletionException
            || cause instanceof ExecutionException
            || cause instanceof BodyInput.Failure
            || cause instanceof UncheckedIOException
            || cause instanceof IOOperationIncompleteException)
        && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }
}
