package io.actormesh.runtime.remote;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.runtime.external.http.UpstreamResponse;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.Phase;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.link.RemoteFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.Consumer;
import org.apache.pekko.util.ByteString;

/** Reads the failure of a call from the problem details in a remote ingress's response. */
final class RemoteProblems {

  /** The maximum size of a failure's problem details, which {@code max-payload} does not limit. */
  static final int MAX_BYTES = 64 * 1024;

  private static final ObjectMapper JSON = new ObjectMapper();

  private RemoteProblems() {}

  /** Collects the streamed body of an error response, up to {@link #MAX_BYTES}. */
  static final class Collector implements Consumer<ByteString> {
    private final UpstreamResponse response;
    private ByteString body = ByteString.emptyByteString();

    Collector(UpstreamResponse response) {
      this.response = response;
    }

    @Override
    public void accept(ByteString chunk) {
      body = body.concat(chunk).take(MAX_BYTES);
    }

    RemoteFailure read() {
      return RemoteProblems.read(response, body);
    }
  }

  static RemoteFailure read(UpstreamResponse response) {
    return read(response, response.body());
  }

  /** Reads the body of a {@link ClusterFrame#FAILURE} frame. */
  static RemoteFailure readFrame(byte[] body) {
    ByteBuffer in = ByteBuffer.wrap(body);
    int retryAfterMillis = in.getInt();
    boolean rate = in.get() != 0;
    return read(parse(ByteString.fromByteBuffer(in)), retryAfterMillis, rate);
  }

  private static RemoteFailure read(UpstreamResponse response, ByteString body) {
    JsonNode problem = parse(body);
    if (!problem.hasNonNull("code") || !problem.hasNonNull("started")) {
      // The response is not from an Actormesh ingress, so nothing is known about the call.
      return RemoteFailure.of(
          FailureCode.ENDPOINT_LOST,
          Started.MAYBE,
          "Unexpected HTTP status "
              + response.status()
              + " (expected: a response from an Actormesh ingress).");
    }
    return read(
        problem,
        response.headers().getInt(ClusterProtocol.RETRY_AFTER_HEADER, 0),
        response.headers().contains(ClusterProtocol.RATE_HEADER));
  }

  private static RemoteFailure read(JsonNode problem, int retryAfterMillis, boolean rate) {
    String name = problem.path("code").asText();
    FailureCode code =
        Arrays.stream(FailureCode.values())
            .filter(each -> each.code().equals(name))
            .findFirst()
            .orElse(FailureCode.INTERNAL);
    JsonNode limit = problem.path("limit");
    return new RemoteFailure(
        code,
        constant(Started.values(), problem.path("started"), Started.MAYBE),
        problem.path("detail").asText(),
        constant(Phase.values(), problem.path("phase"), Phase.SENT),
        retryAfterMillis > 0 ? Duration.ofMillis(retryAfterMillis) : null,
        limit.isObject()
            ? new LimitReached(limit.path("name").asText(), limit.path("value").asLong(), rate)
            : null);
  }

  private static JsonNode parse(ByteString body) {
    try {
      return JSON.readTree(body.toArrayUnsafe());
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
