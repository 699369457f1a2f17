package io.actormesh.runtime.client;

import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointSet;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.Started;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A utility that fails calls for which no endpoint is available.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class NoEndpointFailure {

  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private static final String NO_MATCHING_ENDPOINT = " No matching endpoint is available.";

  private NoEndpointFailure() {}

  /**
   * Fails the call, unless it has already completed.
   *
   * @param extraMessage a sentence to append to the failure message, or an empty string
   * @param limit the limit that prevents the call from waiting for an endpoint, or null
   */
  public static void fail(
      Call<?> call, EndpointSet endpoints, String extraMessage, @Nullable LimitReached limit) {
    AttemptFailure last = call.history.lastFailure();
    if (last != null) {
      // The failure of the last attempt is more informative than NO_ROUTE.
      call.fail(last.toFailure(call));
    } else if (!VersionFilter.failIfExcluded(call)) {
      String restriction = call.target.route().restriction(call);
      String message =
          restriction.isEmpty() ? describe(call, endpoints) : restriction + NO_MATCHING_ENDPOINT;
      message += describeRemote(call);
      message += extraMessage.isEmpty() ? "" : " " + extraMessage;
      if (limit == null) {
        call.fail(FailureCode.NO_ROUTE, Started.NO, message, RETRY_AFTER);
      } else {
        call.fail(FailureCode.NO_ROUTE, Started.NO, message, RETRY_AFTER, limit);
      }
    }
  }

  private static String describe(Call<?> call, EndpointSet endpoints) {
    if (endpoints.endpoints().isEmpty()) {
      return call.target.protocol().describeNoEndpoints();
    }
    return "None of the service's "
        + endpoints.endpoints().size()
        + " endpoints is available: "
        + endpoints.endpoints().stream()
            .map(endpoint -> endpoint.label() + " (" + endpoint.exclusion() + ")")
            .collect(Collectors.joining(", "))
        + ".";
  }

  /** Explains why the call was not sent to a cluster that the policy names. */
  private static String describeRemote(Call<?> call) {
    List<Endpoint> remote = call.target.route().remoteEndpoints(call);
    if (!remote.isEmpty()) {
      return remote.stream()
          .map(endpoint -> endpoint.label() + " (" + endpoint.exclusion() + ")")
          .collect(Collectors.joining(", ", " No remote cluster is available: ", "."));
    }
    return call.service.traffic().failoverClusters().isEmpty()
        ? ""
        : call.target.protocol().describeNoFailover(call);
  }
}
