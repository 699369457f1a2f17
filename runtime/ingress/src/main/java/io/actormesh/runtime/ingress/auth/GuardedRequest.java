package io.actormesh.runtime.ingress.auth;

import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.scaladsl.model.Uri;
import org.jspecify.annotations.Nullable;

/**
 * The description of a request that the ingress's access rules match against, for every kind of
 * route.
 *
 * @param path the decoded path, in which a slash inside a segment remains {@code %2F}
 * @param normalizedPath the fully decoded path without empty segments and dot segments. A route may
 *     treat several paths as this one: for example, {@code getFromDirectory} ignores repeated
 *     slashes
 * @param service the called service, or an empty string if the request calls none
 * @param route the declaration of a contract's route or a plain handler, or else null
 * @param proxied the paths that an external service may derive, or null if the request is not
 *     proxied
 */
public record GuardedRequest(
    String method,
    String path,
    String normalizedPath,
    String service,
    String operation,
    @Nullable GuardedRoute route,
    @Nullable ProxiedPath proxied) {

  /** Describes a request that calls no service directly. */
  public static GuardedRequest of(HttpRequest request) {
    return of(request, "", "", null);
  }

  /** Describes a request to a plain handler. */
  public static GuardedRequest of(HttpRequest request, GuardedRoute route) {
    GuardedRequest any = of(request);
    return new GuardedRequest(any.method, any.path, any.normalizedPath, "", "", route, null);
  }

  /** Describes a request that calls an operation. */
  public static GuardedRequest of(HttpRequest request, String service, String operation) {
    return of(request, service, operation, null);
  }

  private static GuardedRequest of(
      HttpRequest request, String service, String operation, @Nullable ProxiedPath proxied) {
    StringBuilder path = new StringBuilder();
    StringBuilder decoded = new StringBuilder();
    for (Uri.Path rest = request.getUri().asScala().path(); !rest.isEmpty(); rest = rest.tail()) {
      String part = rest.head().toString();
      path.append(rest.startsWithSlash() ? part : part.replace("/", "%2F"));
      decoded.append(part);
    }
    return new GuardedRequest(
        request.method().name(),
        path.toString(),
        normalize(decoded.toString()),
        service,
        operation,
        null,
        proxied);
  }

  /**
   * Describes any request to a contract's route. Rules for particular parameter values do not match
   * it.
   */
  public static GuardedRequest of(GuardedRoute route) {
    return of(route, route.method(), route.template());
  }

  /** Describes a request to a contract's route, whose path is the expanded template. */
  public static GuardedRequest of(GuardedRoute route, String method, String path) {
    return new GuardedRequest(method, path, path, route.service(), route.operation(), route, null);
  }

  /**
   * Describes a request to an external service.
   *
   * @param target the path and query in the encoding that the service receives
   */
  public static GuardedRequest proxied(
      HttpRequest request, String target, String service, String operation) {
    return of(request, service, operation, ProxiedPath.of(target));
  }

  static String normalize(String path) {
    Deque<String> segments = new ArrayDeque<>();
    for (String segment : path.split("/", -1)) {
      if (segment.equals("..")) {
        segments.pollLast();
      } else if (!segment.isEmpty() && !segment.equals(".")) {
        segments.add(segment);
      }
    }
    return "/" + String.join("/", segments);
  }

  /** Returns this request with another interpretation of its path. */
  GuardedRequest withPath(String other) {
    return new GuardedRequest(method, other, other, service, operation, route, proxied);
  }
}
