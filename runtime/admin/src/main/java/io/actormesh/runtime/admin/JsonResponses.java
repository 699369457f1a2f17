package io.actormesh.runtime.admin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.StageFailures;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.CacheControl;
import org.apache.pekko.http.javadsl.model.headers.CacheDirectives;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/** Builds JSON responses. */
final class JsonResponses {

  private static final JsonMapper JSON =
      JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();
  private static final ContentType PROBLEM = ContentTypes.parse("application/problem+json");
  private static final CacheControl NO_STORE = CacheControl.create(CacheDirectives.NO_STORE);

  private JsonResponses() {}

  static HttpResponse json(int status, Object body) {
    return reply(status, ContentTypes.APPLICATION_JSON, body);
  }

  static HttpResponse text(String contentType, String text) {
    return HttpResponse.create()
        .withEntity(ContentTypes.parse(contentType), text.getBytes(StandardCharsets.UTF_8));
  }

  /** Creates an RFC 9457 problem details response. */
  static HttpResponse problem(FailureCode code, int status, String detail, String path) {
    Map<String, Object> body = new LinkedHashMap<>();
    body.put("type", "about:blank");
    body.put("title", StatusCodes.get(status).reason());
    body.put("status", status);
    body.put("detail", detail);
    body.put("instance", path);
    body.put("code", code.code());
    return reply(status, PROBLEM, body);
  }

  /**
   * Creates the response to a failed operation on stored state: 400 for an {@link
   * IllegalArgumentException}, and otherwise 503.
   */
  static HttpResponse stateProblem(Throwable failure, String path) {
    Throwable cause = StageFailures.unwrap(failure);
    String detail = cause.getMessage() + ".";
    return cause instanceof IllegalArgumentException
        ? problem(FailureCode.BAD_REQUEST, 400, detail, path)
        : problem(FailureCode.STATE_UNAVAILABLE, 503, detail, path);
  }

  /** Creates a 405 Method Not Allowed response that names the allowed method. */
  static HttpResponse methodNotAllowed(String allowedMethods, String path) {
    return problem(
            FailureCode.METHOD_NOT_ALLOWED,
            405,
            "Method not allowed. Allowed methods: " + allowedMethods + ".",
            path)
        .addHeader(RawHeader.create("Allow", allowedMethods));
  }

  static HttpResponse allowed(String methods) {
    return HttpResponse.create()
        .withStatus(StatusCodes.NO_CONTENT)
        .addHeader(RawHeader.create("Allow", methods));
  }

  static HttpResponse index(List<String> paths) {
    return json(200, Map.of("paths", paths));
  }

  private static HttpResponse reply(int status, ContentType type, Object body) {
    try {
      return HttpResponse.create()
          .withStatus(status)
          .addHeader(NO_STORE)
          .withEntity(type, JSON.writeValueAsBytes(body));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("Failed to serialize " + body.getClass().getSimpleName(), e);
    }
  }
}
