package io.actormesh.runtime.remote;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.Phase;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.link.RemoteFailure;
import io.actormesh.runtime.link.http.UpstreamResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;

/** Reads the failure of a call from the problem details in a remote ingress's response. */
final class RemoteProblems {

  private static final ObjectMapper JSON = new ObjectMapper();

  private RemoteProblems() {}

  static RemoteFailure read(UpstreamResponse response) {
    JsonNode problem = parse(response);
    if (!problem.hasNonNull("code") || !problem.hasNonNull("started")) {
      // The response is not from an Actormesh ingress, so nothing is known about the call.
      return RemoteFailure.of(
          FailureCode.ENDPOINT_LOST,
          Started.MAYBE,
          "Unexpected HTTP status "
              + response.status()
              + " (expected: a response from an Actormesh ingress).");
    }
    String name = problem.path("code").asText();
    FailureCode code =
        Arrays.stream(FailureCode.values())
            .filter(each -> each.code().equals(name))
            .findFirst()
            .orElse(FailureCode.INTERNAL);
    int retryAfterMillis = response.headers().getInt(ClusterProtocol.RETRY_AFTER_HEADER, 0);
    JsonNode limit = problem.path("limit");
    return new RemoteFailure(
        code,
        constant(Started.values(), problem.path("started"), Started.MAYBE),
        problem.path("detail").asText(),
        constant(Phase.values(), problem.path("phase"), Phase.SENT),
        retryAfterMillis > 0 ? Duration.ofMillis(retryAfterMillis) : null,
        limit.isObject()
            ? new LimitReached(
                limit.path("name").asText(),
                limit.path("value").asLong(),
                response.headers().contains(ClusterProtocol.RATE_HEADER))
            : null);
  }

  private static JsonNode parse(UpstreamResponse response) {
    try {
      return JSON.readTree(response.body().toArrayUnsafe());
    } catch (IOException notJson) {
      return JSON.missingNode();
    }
  }

  private static <E extends Enum<E>> E constant(E[] values, JsonNode text, E unknown) {
    return Arrays.stream(values)
        .filter(each -> each.name().equalsIgnoreCase(text.asText()))
        .findFirst()
        .orElse(unknown);
  }
}
