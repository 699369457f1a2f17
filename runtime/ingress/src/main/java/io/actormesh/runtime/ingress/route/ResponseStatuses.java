package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.contract.ContractFindings;
import io.actormesh.runtime.ingress.problem.RetryStatuses;
import java.util.Set;
import org.apache.pekko.http.javadsl.model.StatusCodes;

/** Validates the statuses that routes declare. */
final class ResponseStatuses {

  /**
   * The statuses after which HTTP libraries and proxies resend a request automatically, in addition
   * to {@link RetryStatuses#isRetried}.
   */
  private static final Set<Integer> RESENT = Set.of(407, 417, 421, 425, 449);

  private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
  private static final Set<Integer> BODILESS = Set.of(204, 205, 304);
  private static final int SEE_OTHER = 303;

  private ResponseStatuses() {}

  /**
   * Adds a finding if the status is unsafe, unknown or outside the range.
   *
   * @param option the declaration for use in messages, such as {@code status(201)}
   */
  static void check(
      String option, int status, int min, int max, RouteMethod method, ContractFindings findings) {
    if (RetryStatuses.isRetried(status) || RESENT.contains(status) || status / 100 == 5) {
      findings.add(
          option + " makes clients retry a request that the service has already processed",
          "Use a status that is not retried, such as 400, 409 or 422");
    } else if (status < min || status > max || StatusCodes.lookup(status).isEmpty()) {
      findings.add(
          option + " has an unsupported status",
          "Use a standard status from " + min + " to " + max);
    } else if (status / 100 == 3 && status != SEE_OTHER && method != RouteMethod.GET) {
      findings.add(
          option + " is allowed only for GET, because clients may repeat a redirected " + method,
          "Use 303, which redirects to a GET request");
    }
  }

  static boolean requiresLocation(int status) {
    return REDIRECTS.contains(status);
  }

  static boolean allowsBody(int status) {
    return !BODILESS.contains(status);
  }
}
