package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.client.HttpDateParser;
import io.actormesh.runtime.ingress.route.HeaderParameter;
import io.actormesh.runtime.ingress.route.Route;
import io.actormesh.runtime.ingress.route.RouteMethod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpEntities;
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
  private Preconditions() {}

  /** Returns the response, or a 304 or 412 response in its place. */
  static HttpResponse apply(HttpRequest request, Route<?> route, HttpResponse response) {
    if (route.method() != RouteMethod.GET || response.status().intValue() / 100 != 2) {
      return response;
    }
    String tag = response.getHeader("ETag").map(HttpHeader::value).orElse(null);
    Instant modified =
        response
            .getHeader("Last-Modified")
            .flatMap(header -> HttpDateParser.parse(header.value()))
            .orElse(null);
    if (tag == null && modified == null) {
      return response;
    }
    List<String> required = tags(request, "if-match");
    boolean failed =
        required.isEmpty()
            ? isChangedSince(request, "if-unmodified-since", modified).orElse(false)
            : !required.contains("*")
                && (tag == null || tag.startsWith("W/") || !required.contains(tag));
    if (failed && !isBound(route, "If-Match") && !isBound(route, "If-Unmodified-Since")) {
      return HttpResponse.create().withStatus(StatusCodes.PRECONDITION_FAILED);
    }
    List<String> cached = tags(request, "if-none-match");
    boolean current =
        cached.isEmpty()
            ? !isChangedSince(request, "if-modified-since", modified).orElse(true)
            : cached.contains("*")
                || (tag != null
                    && cached.stream().map(Preconditions::opaque).anyMatch(opaque(tag)::equals));
    return current
        ? response.withEntity(HttpEntities.EMPTY).withStatus(StatusCodes.NOT_MODIFIED)
        : response;
  }

  /** Returns whether the service evaluates a precondition itself. */
  private static boolean isBound(Route<?> route, String name) {
    return route.request().headers().stream()
        .anyMatch(header -> !header.cookie() && header.name().equalsIgnoreCase(name));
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
