package io.actormesh.runtime.ingress.problem;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpCharsets;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.util.ByteString;

/** Builds HTTP responses. */
public final class Responses {

  /**
   * The header of the ingress's own pages and streams, which clients must revalidate. For an
   * authenticated request, the ingress adds {@code private} to this instance's value.
   */
  public static final HttpHeader NO_CACHE = RawHeader.create("Cache-Control", "no-cache");

  private static final ContentType PROBLEM =
      ContentTypes.create(
          MediaTypes.applicationWithFixedCharset("problem+json", HttpCharsets.UTF_8));
  private static final JsonMapper EXPLANATIONS =
      JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();
  private static final HttpResponse OK = HttpResponse.create();
  private static final HttpResponse ACCEPTED = OK.withStatus(StatusCodes.ACCEPTED);
  private static final HttpResponse NO_CONTENT = OK.withStatus(StatusCodes.NO_CONTENT);

  private Responses() {}

  /** Returns a 200 response with a JSON body. The response takes ownership of the array. */
  public static HttpResponse json(byte[] bytes) {
    return OK.withEntity(
        HttpEntities.create(ContentTypes.APPLICATION_JSON, ByteString.fromArrayUnsafe(bytes)));
  }

  /**
   * Returns a response that explains how a request would be routed. The explanation must consist of
   * strings, numbers, lists and maps.
   */
  public static HttpResponse explanation(Object explanation) {
    try {
      return json(EXPLANATIONS.writeValueAsBytes(explanation));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("Failed to serialize the routing explanation", e);
    }
  }

  /** Returns the 202 response for an accepted one-way message. */
  public static HttpResponse accepted() {
    return ACCEPTED;
  }

  /** Returns the 204 response for a successful request that has no response body. */
  public static HttpResponse noContent() {
    return NO_CONTENT;
  }

  /** Returns the response to an OPTIONS request. */
  public static HttpResponse options(String allow) {
    return NO_CONTENT.addHeader(RawHeader.create("Allow", allow));
  }

  public static HttpResponse problem(ProblemDetails problem, String requestId) {
    byte[] bytes = ProblemJson.write(problem, requestId);
    List<HttpHeader> headers = new ArrayList<>(2);
    if (problem.retryAfter() != null) {
      headers.add(RawHeader.create("Retry-After", Long.toString(seconds(problem.retryAfter()))));
    }
    if (problem.allow() != null) {
      headers.add(RawHeader.create("Allow", problem.allow()));
    }
    return OK.withStatus(status(problem.status()))
        .withEntity(HttpEntities.create(PROBLEM, ByteString.fromArrayUnsafe(bytes)))
        .withHeaders(headers);
  }

  /**
   * Converts a retry delay to whole seconds, with a minimum of 1. The delay is rounded up, because
   * an earlier retry would be rejected again. However, a fraction of up to 100 ms is rounded down,
   * so that a one-second delay that concurrent requests have extended slightly is not reported as
   * two seconds.
   */
  public static long seconds(Duration hint) {
    return Math.max(1, (hint.toMillis() + 899) / 1000);
  }

  public static StatusCode status(int code) {
    Optional<StatusCode> known = StatusCodes.lookup(code);
    String reason =
        code == RetryStatuses.UNKNOWN_OUTCOME
            ? "Unknown Outcome"
            : code == 499 ? "Client Closed Request" : "Error";
    return known.orElseGet(() -> StatusCodes.custom(code, reason, ""));
  }
}
