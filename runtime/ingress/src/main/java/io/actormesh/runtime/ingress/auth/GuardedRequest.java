package io.actormesh.runtime.ingress.auth;

import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.scaladsl.model.Uri;

/**
 * The attributes of a request that access rules match against if the request has no route template,
 * as is the case for the application's Pekko HTTP routes.
 *
 * @param path the decoded path, in which a slash inside a segment remains {@code %2F}
 * @param normalizedPath the fully decoded path without empty segments and dot segments. A route may
 *     treat several paths as this one: for example, {@code getFromDirectory} ignores repeated
 *     slashes
 */
public record GuardedRequest(String method, String path, String normalizedPath) {

  public static GuardedRequest of(HttpRequest request) {
    StringBuilder path = new StringBuilder();
    StringBuilder decoded = new StringBuilder();
    for (Uri.Path rest = request.getUri().asScala().path(); !rest.isEmpty(); rest = rest.tail()) {
      String part = rest.head().toString();
      path.append(rest.startsWithSlash() ? part : part.replace("/", "%2F"));
      decoded.append(part);
    }
    return new GuardedRequest(
        request.method().name(), path.toString(), normalize(decoded.toString()));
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
}
