package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.config.HttpOptions.UnknownOutcomeScope;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.problem.RetryStatuses;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/** Prevents generic HTTP clients from retrying a request that may already have taken effect. */
final class RetrySafety {

  private final UnknownOutcomeScope scope;

  RetrySafety(UnknownOutcomeScope scope) {
    this.scope = scope;
  }

  /**
   * Returns the problem, with its status changed to 520 if the original status could cause an
   * unsafe retry of the route's operation.
   */
  ProblemDetails apply(ProblemDetails problem, IngressRoute route, HttpRequest request) {
    if (problem.started() == Started.NO || route.isIdempotent(request)) {
      return problem;
    }
    boolean retried =
        RetryStatuses.invitesRetry(problem.status())
            || (RetryStatuses.isRetried(problem.status()) && scope == UnknownOutcomeScope.ALL);
    return retried ? problem.withUnknownOutcome() : problem;
  }
}
