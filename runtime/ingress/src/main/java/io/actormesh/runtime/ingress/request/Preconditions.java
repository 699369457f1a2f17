package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.client.HttpDateParser;
import io.actormesh.runtime.ingress.route.HeaderParameter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the preconditions of a GET or HEAD request against its response (RFC 9110, section
 * 13.2.2).
 */
final class Preconditions {
  static final HttpResponse FAILED =
      HttpResponse.create().withStatus(StatusCodes.PRECONDITION_FAILED);

  private Preconditions() {}

  /**
   * Returns the response, or a 304 or 412 response in its place.
   *
   * @param versionChecked whether the route evaluates {@code If-Match} and {@code
   *     If-Unmodified-Since} itself
   */
  static HttpResponse apply(HttpRequest request, HttpResponse response, boolean versionChecked) {
    int status = response.status().intValue();
    if ((status / 100 != 2 && status != 304) || !isConditional(request)) {
      return response;
    }
    String tag = response.getHeader("ETag").map(HttpHeader::value).orElse(null);
    Instant modified =
        response
            .getHeader("Last-Modified")
            .flatMap(header -> HttpDateParser.parse(header.value()))
            .orElse(null);
    if (status == 304 && tag == null) {
      return response;
    }
    if (!versionChecked && !isRequiredVersion(request, tag, modified)) {
      return FAILED;
    }
    if (isCached(request, tag, modified)) {
      return HttpResponse.create()
          .withStatus(StatusCodes.NOT_MODIFIED)
          .withHeaders(response.removeHeader("Content-Range").getHeaders());
    }
    // If-Range requires the whole file here, which a partial response cannot supply.
    return status == 206 && isOtherVersion(request, tag, modified) ? FAILED : response;
  }

  private static boolean isConditional(HttpRequest request) {
    for (HttpHeader header : request.getHeaders()) {
      if (header.name().regionMatches(true, 0, "If-", 0, 3)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isRequiredVersion(
      HttpRequest request, @Nullable String tag, @Nullable Instant modified) {
    List<String> required = tags(request, "if-match");
    return required.isEmpty()
        ? !isChangedSince(request, "if-unmodified-since", modified).orElse(false)
        : required.contains("*")
            || (tag != null && !tag.startsWith("W/") && required.contains(tag));
  }

  private static boolean isCached(
      HttpRequest request, @Nullable String tag, @Nullable Instant modified) {
    List<String> cached = tags(request, "if-none-match");
    return cached.isEmpty()
        ? !isChangedSince(request, "if-modified-since", modified).orElse(true)
        : cached.contains("*")
            || (tag != null
                && cached.stream().map(Preconditions::opaque).anyMatch(opaque(tag)::equals));
  }

  /** Returns whether the response has a validator that contradicts {@code If-Range}. */
  private static boolean isOtherVersion(
      HttpRequest request, @Nullable String tag, @Nullable Instant modified) {
    String copy = request.getHeader("If-Range").map(HttpHeader::value).orElse(null);
    return copy != null
        && HttpDateParser.parse(copy)
            .map(date -> modified != null && !modified.equals(date))
            .orElse(tag != null && !tag.equals(copy));
  }

  private static Optional<Boolean> isChangedSince(
      HttpRequest request, String header, @Nullable Instant modified) {
    return request
        .getHeader(header)
        .flatMap(date -> HttpDateParser.parse(date.value()))
        .map(since -> modified == null ? null : modified.isAfter(since));
  }

  private static List<String> tags(HttpRequest request, String name) {
    List<String> tags = new ArrayList<>();
    for (HttpHeader header : request.getHeaders()) {
      if (header.is(name)) {
        HeaderParameter.addElements(header.value(), tags);
      }
    }
    return tags;
  }

  private static String opaque(String tag) {
    return tag.startsWith("W/") ? tag.substring(2) : tag;
  }
}
