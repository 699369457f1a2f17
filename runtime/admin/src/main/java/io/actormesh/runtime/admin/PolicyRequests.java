package io.actormesh.runtime.admin;

import io.actormesh.runtime.admin.server.RequestBody;
import io.actormesh.runtime.controller.PolicyChange;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.http.CompressedBodies;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Parses requests that change policies. */
final class PolicyRequests {

  private static final int MAX_BODY_BYTES = RequestBody.MAX_BYTES;
  private static final Duration DEFAULT_WAIT = Duration.ofSeconds(10);
  private static final Duration MAX_WAIT = Duration.ofMinutes(1);

  private PolicyRequests() {}

  /** Returns whether the request is a policy change whose body must be read. */
  static boolean needsBody(HttpRequest request) {
    String method = request.method().value();
    return targetsPolicy(request) && (method.equals("PUT") || method.equals("PATCH"));
  }

  /**
   * Returns whether the request is a dry run. Any {@code dryRun} value other than {@code false} is
   * treated as true, so that a typo in the value cannot cause a real change.
   */
  static boolean isDryRun(HttpRequest request) {
    return targetsPolicy(request)
        && request.getUri().query().get("dryRun").filter(text -> !text.equals("false")).isPresent();
  }

  /**
   * Returns whether the request targets a policy. Compares path segments, as routing does, so that
   * a doubled slash in the path cannot turn a dry run into a real change.
   */
  private static boolean targetsPolicy(HttpRequest request) {
    List<String> segments = AdminRoutes.segments(request);
    return segments.size() > 3 && segments.subList(0, 3).equals(List.of("mesh", "v1", "policies"));
  }

  /** Thrown if the settings exceed {@link #MAX_BODY_BYTES}. */
  static final class TooLargeException extends RuntimeException {
    private static final long serialVersionUID = 1;

    TooLargeException() {
      super(
          "The settings exceed the limit of "
              + MAX_BODY_BYTES
              + " bytes. Shorten them, or move rules into the configuration file.",
          null,
          false,
          false);
    }
  }

  /** Returns the error response for a request whose body could not be read. */
  static HttpResponse bodyReadError(HttpRequest request, RequestBody body) {
    String path = request.getUri().path();
    if (body == RequestBody.TOO_LARGE) {
      return tooLarge(new TooLargeException(), path);
    }
    return body == RequestBody.TIMED_OUT
        ? JsonResponses.problem(
            FailureCode.BODY_TIMEOUT,
            408,
            "The request body was not received within " + RequestBody.TIMEOUT.toSeconds() + " s.",
            path)
        : JsonResponses.problem(
            FailureCode.BAD_REQUEST, 400, "The request body is incomplete.", path);
  }

  static HttpResponse tooLarge(TooLargeException problem, String path) {
    return JsonResponses.problem(
        FailureCode.BODY_TOO_LARGE, 413, String.valueOf(problem.getMessage()), path);
  }

  /** Returns whether the settings in the request are to be merged into the existing settings. */
  static boolean isPatch(HttpRequest request) {
    return request.method().value().equals("PATCH");
  }

  /**
   * Returns the settings in the request body, or an empty string for a DELETE request.
   *
   * @throws IllegalArgumentException if the body is invalid
   * @throws TooLargeException if the body exceeds the size limit
   */
  static String settings(HttpRequest request) {
    if (request.method().value().equals("DELETE")) {
      return "";
    }
    String body = SettingsDocument.decode(body(request));
    String type = request.entity().getContentType().toString().toLowerCase(Locale.ROOT);
    String settings = type.contains("yaml") ? YamlSettings.json(body) : body;
    SettingsDocument.requireUniqueJsonKeys(settings);
    if (!isPatch(request) && SettingsDocument.isEmpty(settings)) {
      throw new IllegalArgumentException(
          "The request contains no settings, which would delete all runtime settings. To delete"
              + " them, send DELETE ('meshctl policies delete') or use {} as the settings.");
    }
    return settings;
  }

  private static byte[] body(HttpRequest request) {
    byte[] raw = ((HttpEntity.Strict) request.entity()).getData().toArray();
    if (raw.length > MAX_BODY_BYTES) {
      throw new TooLargeException();
    }
    String encoding =
        request.getHeader("Content-Encoding").map(HttpHeader::value).orElse("identity");
    if (encoding.equalsIgnoreCase("identity")) {
      return raw;
    }
    try {
      byte[] decoded =
          CompressedBodies.isSupported(encoding)
              ? CompressedBodies.decompress(encoding, raw, MAX_BODY_BYTES + 1)
              : new byte[0];
      if (decoded.length > MAX_BODY_BYTES) {
        throw new TooLargeException();
      }
      if (decoded.length > 0) {
        return decoded;
      }
    } catch (IOException e) {
      // Fall through to the IllegalArgumentException below.
    }
    throw new IllegalArgumentException(
        "Failed to decode the settings with Content-Encoding '"
            + encoding
            + "' (expected: "
            + CompressedBodies.SUPPORTED_CODINGS
            + "). Send them uncompressed.");
  }

  static long expectedRevision(HttpRequest request) {
    return request
        .getHeader("If-Match")
        .map(header -> parseNumber(header.value().replace("\"", "").strip()))
        .orElseGet(() -> request.getHeader("If-None-Match").isPresent() ? 0 : PolicyChange.ANY);
  }

  /**
   * Parses a revision number or {@code *}. For invalid input, returns -2, which matches no
   * revision, so that a request with a malformed precondition is rejected.
   */
  static long parseNumber(String text) {
    if (text.equals("*")) {
      return PolicyChange.ANY;
    }
    return text.matches("\\d{1,18}") ? Long.parseLong(text) : -2;
  }

  static String author(HttpRequest request) {
    String name = AuthorHeader.read(request);
    return name.isBlank() || name.length() > 100 ? "admin API client" : name;
  }

  static Duration waitTimeout(HttpRequest request) {
    long seconds =
        request
            .getUri()
            .query()
            .get("wait")
            .map(text -> parseNumber(text.replaceAll("\\s*s$", "")))
            .filter(number -> number >= 0)
            .orElse(DEFAULT_WAIT.toSeconds());
    return Duration.ofSeconds(Math.min(seconds, MAX_WAIT.toSeconds()));
  }
}
