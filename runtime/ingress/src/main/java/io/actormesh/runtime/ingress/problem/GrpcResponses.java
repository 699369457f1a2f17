package io.actormesh.runtime.ingress.problem;

import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.grpc.GrpcHeaders;
import io.actormesh.runtime.grpc.GrpcStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/** Builds the responses and trailers that report problems to gRPC clients. */
public final class GrpcResponses {

  public static final HttpHeader CONTENT_TYPE =
      RawHeader.create("content-type", GrpcHeaders.CONTENT_TYPE);

  private GrpcResponses() {}

  /** Returns a response that consists of a single HEADERS frame with the given trailers. */
  public static HttpResponse trailersOnly(List<HttpHeader> trailers) {
    List<HttpHeader> headers = new ArrayList<>(trailers.size() + 1);
    headers.add(CONTENT_TYPE);
    headers.addAll(trailers);
    return HttpResponse.create().withHeaders(headers);
  }

  /**
   * Returns the trailers that report a problem.
   *
   * @param idempotent whether the call may be repeated even if it has started. Otherwise, a call
   *     that may have started gets a negative pushback, which overrides the client's retry policy
   */
  public static List<HttpHeader> trailers(ProblemDetails problem, boolean idempotent) {
    List<HttpHeader> trailers = trailers(problem.grpcStatus(), problem.detail());
    problem
        .trailers()
        .forEach(each -> trailers.add(RawHeader.create(each.getKey(), each.getValue())));
    trailers.add(RawHeader.create(GrpcHeaders.MESH_CODE, problem.code().code()));
    String started = problem.started().name().toLowerCase(Locale.ROOT);
    trailers.add(RawHeader.create(GrpcHeaders.MESH_STARTED, started));
    Duration delay = problem.retryAfter();
    if (problem.started() != Started.NO && !idempotent) {
      trailers.add(RawHeader.create(GrpcHeaders.PUSHBACK, "-1"));
    } else if (delay != null) {
      trailers.add(RawHeader.create(GrpcHeaders.PUSHBACK, Long.toString(delay.toMillis())));
    }
    return trailers;
  }

  /** Returns a modifiable list with the trailers for a status and its message. */
  public static List<HttpHeader> trailers(GrpcStatus status, String message) {
    List<HttpHeader> trailers = new ArrayList<>(5);
    trailers.add(RawHeader.create(GrpcHeaders.STATUS, Integer.toString(status.number())));
    if (!message.isEmpty()) {
      trailers.add(RawHeader.create(GrpcHeaders.MESSAGE, GrpcHeaders.encodeMessage(message)));
    }
    return trailers;
  }
}
