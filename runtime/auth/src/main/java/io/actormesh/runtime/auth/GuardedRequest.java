package io.actormesh.runtime.auth;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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

  /** Describes the request to a built-in route without parameters. */
  public static GuardedRequest of(GuardedRoute route) {
    String path = route.template();
    return new GuardedRequest(route.method(), path, path, "", "", route, null);
  }

  /**
   * Describes a request to an external service.
   *
   * @param target the path and query in the encoding that the service receives
   * @param prefix the decoded path prefix that the proxy route matches
   */
  public static GuardedRequest proxied(
      HttpRequest request, String target, String prefix, String service, String operation) {
    return of(request, service, operation, ProxiedPath.of(target, prefix));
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

  /** Returns the paths that a route of this node may take the request's path for. */
  List<String> ownSpellings() {
    List<String> paths = new ArrayList<>(3);
    paths.add(path);
    if (!normalizedPath.equals(path)) {
      paths.add(normalizedPath);
    }
    // A declared route /orders is not below /orders/*, whereas a server may treat it as that
    // directory.
    if ((route == null || route.template().contains("{*")) && !normalizedPath.equals("/")) {
      paths.add(normalizedPath + '/');
    }
    return paths;
  }

  /** Returns the paths that a route of this node or an external service may derive. */
  Set<String> spellings() {
    Set<String> paths = new HashSet<>(ownSpellings());
    if (proxied != null) {
      paths.addAll(proxied.aliases());
    }
    return paths;
  }
}
