package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.config.HttpOptions.UnknownOutcomeScope;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.problem.RetryStatuses;
import io.actormesh.runtime.ingress.route.Route;
import io.actormesh.runtime.ingress.route.RouteMethod;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/** Prevents generic HTTP clients from retrying a request that may already have taken effect. */
final class RetrySafety {

  private final UnknownOutcomeScope scope;
  private final CallGateway gateway;

  RetrySafety(UnknownOutcomeScope scope, CallGateway gateway) {
    this.scope = scope;
    this.gateway = gateway;
  }

  /**
   * Returns the problem, with its status changed to 520 if the original status could cause an
   * unsafe retry of the route's operation.
   */
  ProblemDetails apply(ProblemDetails problem, Route<?> route) {
    if (problem.started() == Started.NO || route.operation().idempotent()) {
      return problem;
    }
    boolean retried =
        RetryStatuses.invitesRetry(problem.status())
            || (RetryStatuses.isRetried(problem.status()) && isInScope(route));
    return retried ? problem.withUnknownOutcome() : problem;
  }

  /** Applies {@link #apply(ProblemDetails, Route)} to a request of an attached route. */
  ProblemDetails apply(ProblemDetails problem, AttachedRoute route, HttpRequest request) {
    if (problem.started() == Started.NO || route.isIdempotent(request)) {
      return problem;
    }
    boolean retried =
        RetryStatuses.invitesRetry(problem.status())
            || (RetryStatuses.isRetried(problem.status())
                && isInScope(route.gateway(gateway), route.service()));
    return retried ? problem.withUnknownOutcome() : problem;
  }

  /**
   * Returns whether the configured {@link UnknownOutcomeScope} includes the route. GET routes are
   * never included, because clients and proxies may retry a GET request regardless of its status.
   */
  private boolean isInScope(Route<?> route) {
    return route.method() != RouteMethod.GET && isInScope(gateway, route.contract().name());
  }

  private boolean isInScope(CallGateway services, String service) {
    return switch (scope) {
      case ALL -> true;
      case STATEFUL -> services.isStateful(service);
      case NONE -> false;
    };
  }
}
