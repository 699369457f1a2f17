package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.throttle.ConcurrencyLimiter;
import io.actormesh.throttle.share.SharedLimit;
import org.jspecify.annotations.Nullable;

/**
 * Reserves the last quarter of the concurrency limit for requests that are not sheddable. A
 * request's priority is known only after routing, so every request first acquires a permit, and
 * this class then rejects sheddable requests that would use the reserve.
 */
public final class PriorityReserve {

  private final SharedLimit limiter;

  PriorityReserve(SharedLimit limiter) {
    this.limiter = limiter;
  }

  /**
   * Returns whether a request is in the reserved part of the limit, and contributes to its usage.
   */
  public boolean isInUse(RequestExchange exchange) {
    return limiter.used() > sheddableLimit() && !limiter.isBystander(exchange, 0);
  }

  /** Rejects the request if the given priority is sheddable. */
  public void rejectIfSheddable(@Nullable Priority priority) {
    if (priority == Priority.SHEDDABLE) {
      throw new InvalidRequestException(
          ProblemDetails.of(
                  FailureCode.INGRESS_LIMIT,
                  "Concurrency limit for sheddable requests reached: they may use only "
                      + sheddableLimit()
                      + " of the "
                      + limiter.limit()
                      + " in-flight permits.")
              .withLimit(limiter.name(), sheddableLimit()));
    }
  }

  private int sheddableLimit() {
    return ConcurrencyLimiter.forAll((int) limiter.limit());
  }
}
