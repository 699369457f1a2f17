package io.actormesh.runtime.ingress.auth;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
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
 * @param separatedPath the path as seen by a server that treats {@code %2F} and backslashes as
 *     separators. It equals {@code path} unless the request is proxied
 * @param aliases further paths that the server of a proxied request may treat as this one
 */
public record GuardedRequest(
    String method, String path, String normalizedPath, String separatedPath, List<String> aliases) {

  private static final Pattern PARAMETERS = Pattern.compile(";[^/]*");

  public GuardedRequest(String method, String path, String normalizedPath) {
    this(method, path, normalizedPath, path, List.of());
  }

  /**
   * Returns the attributes of a request that is forwarded to another server. Depending on its
   * framework, that server ignores path parameters, the case of letters or a trailing slash, or
   * treats a backslash as a slash.
   */
  public static GuardedRequest ofProxied(HttpRequest request) {
    GuardedRequest plain = of(request);
    // Servers remove path parameters either after decoding or, like Tomcat, before it.
    List<String> aliases = new ArrayList<>(8);
    addAliases(aliases, stripParameters(separate(plain.normalizedPath)));
    addAliases(aliases, separate(stripParameters(plain.path)));
    return new GuardedRequest(
        plain.method, plain.path, plain.normalizedPath, separate(plain.path), List.copyOf(aliases));
  }

  private static void addAliases(List<String> aliases, String path) {
    String bare = normalize(path);
    if (!aliases.contains(bare)) {
      String lowercase = bare.toLowerCase(Locale.ROOT);
      aliases.addAll(List.of(bare, bare + '/', lowercase, lowercase + '/'));
    }
  }

  private static String stripParameters(String path) {
    return PARAMETERS.matcher(path).replaceAll("");
  }

  private static String separate(String path) {
    return path.replace("%2F", "/").replace('\\', '/');
  }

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

  private static String normalize(String path) {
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
