package io.actormesh.runtime.ingress.openapi;

import io.actormesh.runtime.context.Framework;
import io.actormesh.runtime.ingress.problem.RetryStatuses;

/** Selects the HTTP statuses of the errors that a contract declares. */
public final class ErrorStatuses {

  private ErrorStatuses() {}

  /**
   * Returns the status of an annotation such as Spring's {@code @ResponseStatus}, or else that of
   * the route. The service has processed the request, so the status must not invite a retry.
   */
  public static int of(Class<?> error, int ofRoute) {
    int annotated = Framework.annotatedStatus(error).orElse(0);
    return annotated / 100 == 4 && !RetryStatuses.isRetried(annotated) ? annotated : ofRoute;
  }
}
