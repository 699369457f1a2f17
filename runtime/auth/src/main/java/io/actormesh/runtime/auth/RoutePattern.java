package io.actormesh.runtime.auth;

import io.actormesh.runtime.config.ProxyRouteSettings;
import io.actormesh.runtime.config.RouteBackend;
import io.actormesh.runtime.config.UrlPaths;
import io.actormesh.runtime.policy.OperationNames;
import java.util.Collection;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A pattern that selects the requests to which an access rule applies. It has the form {@code GET
 * /orders/*}, {@code /orders/*} (any method) or {@code service/operation}, where {@code *} matches
 * any text. Immutable.
 */
final class RoutePattern {

  private static final Pattern PARAMETER_NAME = Pattern.compile("\\{(\\*?)[^{}*/]*}");
  private static final Set<String> EVERYTHING = Set.of("*", "/*", "*/*");

  private final String text;
  private final boolean byPath;
  private final String method;

  /** The path without the names of its parameters, or the operation. */
  private final String target;

  private final String foldedTarget;
  private final PathGlob path;
  private final PathGlob foldedPath;
  private final boolean catchAll;

  /** The text before the first wildcard or parameter, which rules out most routes cheaply. */
  private final String prefix;

  /**
   * Whether the pattern quotes a declared template with its parameters. Among the routes of
   * contracts, it then selects only that template: {@code /users/{id}} does not open or close the
   * separate route {@code /users/me}.
   */
  private final boolean namesTemplate;

  RoutePattern(String text, Collection<GuardedRoute> routes) {
    int space = text.indexOf(' ');
    String rest = text.substring(space + 1).strip();
    int operation = rest.indexOf('/') + 1;
    this.text = text;
    this.byPath = space >= 0 || rest.startsWith("/");
    this.method = space < 0 ? "*" : text.substring(0, space);
    this.target = withoutNames(rest);
    this.foldedTarget =
        rest.substring(0, operation) + OperationNames.fold(rest.substring(operation));
    // Requests are matched by their decoded path. An escape must not become a wildcard.
    String decoded = UrlPaths.decode(rest, "/*{");
    this.path = new PathGlob(decoded);
    this.foldedPath = new PathGlob(ProxiedPath.foldCase(decoded));
    this.catchAll = decoded.contains("*") && decoded.chars().allMatch(c -> c == '*' || c == '/');
    this.prefix = PathGlob.literalPrefix(decoded);
    this.namesTemplate =
        byPath
            && rest.contains("{")
            && routes.stream()
                .anyMatch(route -> matchesMethod(route.method()) && glob(rest, route.template()));
  }

  private static String withoutNames(String template) {
    return template.contains("{") ? PARAMETER_NAME.matcher(template).replaceAll("{$1}") : template;
  }

  String text() {
    return text;
  }

  boolean byPath() {
    return byPath;
  }

  String method() {
    return method;
  }

  /** Returns the decoded path, with its wildcards and parameters. */
  String path() {
    return path.pattern();
  }

  /** Returns a glob that matches the folded form of every path or operation that this matches. */
  String indexKey() {
    return byPath ? foldedPath.pattern() : OperationNames.fold(target);
  }

  /**
   * Returns whether the pattern matches any interpretation of a request, which suffices to deny it.
   * For a declared route, the caller must also check {@link #matchesDeclaration}.
   */
  boolean restricts(GuardedRequest request) {
    ProxiedPath proxied = request.proxied();
    if (!byPath) {
      return matchesOperation(request.service(), request.operation(), proxied != null);
    }
    if ((namesTemplate && request.route() != null) || !matchesMethod(request.method())) {
      return false;
    }
    return request.ownSpellings().stream().anyMatch(path::matches)
        || (proxied != null && proxied.aliases().stream().anyMatch(foldedPath::matches));
  }

  /** Returns whether a pattern that {@link #restricts} a request matches every interpretation. */
  boolean grants(GuardedRequest request) {
    ProxiedPath proxied = request.proxied();
    return !byPath
        || (path.matches(request.path())
            && (proxied == null
                || (!proxied.ambiguous()
                    && proxied.interpretations().stream().allMatch(path::matches))));
  }

  /** Returns whether the method matches. GET routes serve HEAD requests, so GET covers HEAD. */
  boolean matchesMethod(String name) {
    return glob(method, name) || (name.equals("HEAD") && glob(method, "GET"));
  }

  /** Returns whether an operation matches. That of an external service may have any spelling. */
  boolean matchesOperation(String service, String operation, boolean external) {
    return glob(target, service + "/" + operation)
        || (external
            && OperationNames.ofExternal(operation).stream()
                .anyMatch(name -> glob(foldedTarget, service + "/" + name)));
  }

  /** Returns whether the pattern matches the template or the operation of a route as text. */
  boolean matchesDeclaration(GuardedRoute route) {
    if (!byPath) {
      return matchesOperation(route.service(), route.operation(), false);
    }
    return route.template().startsWith(prefix)
        && matchesMethod(route.method())
        && glob(target, target.contains("{") ? withoutNames(route.template()) : route.template());
  }

  /** Returns whether the pattern may select some requests to a route, but not all of them. */
  boolean dependsOnRequest(GuardedRoute route) {
    return !namesTemplate && overlapsOnly(route);
  }

  /** Returns whether the pattern would match requests to a route if it did not name another one. */
  boolean skips(GuardedRoute route) {
    return namesTemplate && overlapsOnly(route);
  }

  private boolean overlapsOnly(GuardedRoute route) {
    if (!byPath) {
      return false;
    }
    String template = route.template();
    // The slash before a parameter for the rest of the path is optional.
    int literal = template.contains("{") ? template.indexOf('{') - 1 : template.length();
    return template.regionMatches(0, prefix, 0, Math.min(literal, prefix.length()))
        && matchesMethod(route.method().equals("GET") ? "HEAD" : route.method())
        && !matchesDeclaration(route)
        && path.overlaps(template);
  }

  /** Returns whether the path or operation consists only of wildcards and slashes. */
  boolean isCatchAll() {
    return catchAll;
  }

  /** Returns whether the pattern matches every request. */
  boolean isUniversal() {
    return catchAll && method.equals("*") && EVERYTHING.contains(target);
  }

  boolean hasWildcard() {
    return target.contains("*");
  }

  /** Returns whether this pattern matches everything that another one does, on any node. */
  boolean coversAsText(RoutePattern other) {
    if (isUniversal() || other.isUniversal()) {
      return isUniversal();
    }
    if (byPath != other.byPath || !matchesMethod(other.method)) {
      return false;
    }
    if (!byPath) {
      return glob(target, other.target);
    }
    String sample = PathGlob.sample(other.path());
    // A restriction of /export/* also applies to /export.
    return EVERYTHING.contains(target) || path.matches(sample) || path.matches(sample + "/");
  }

  /** Returns whether the pattern has the form {@code service/*}. */
  boolean namesWholeService() {
    return !byPath && (catchAll || target.endsWith("/*"));
  }

  /** Returns whether the path selects only a part of the paths below a prefix. */
  boolean isBelow(String parent) {
    return prefix.startsWith(parent + "/")
        && (prefix.length() > parent.length() + 1 || !hasWildcard());
  }

  /** Returns whether the pattern matches all requests below a prefix. */
  boolean coversPrefix(String parent) {
    return method.equals("*") && path.matches(PathGlob.sample(parent + "/*"));
  }

  /** Returns whether this pattern can match {@code service/operation} or {@code service/*}. */
  boolean mayMatchCall(String name) {
    return !byPath && path.overlaps(name);
  }

  /** Returns whether this pattern can match a request to the application's Pekko HTTP routes. */
  boolean mayMatchRequests() {
    if (!byPath) {
      return matchesOperation("", "", false);
    }
    return (path.pattern().startsWith("/") || path.pattern().startsWith("*"))
        && GuardedRoute.METHODS.stream().anyMatch(this::matchesMethod);
  }

  /** Returns whether this pattern can match a request of a proxy route. */
  boolean mayMatch(ProxyRouteSettings route) {
    if (byPath) {
      String prefix = UrlPaths.decode(route.match().path(), "/");
      return mayMatchRequests() && (path.overlaps(prefix) || path.overlaps(prefix + "/*"));
    }
    return route.backends().stream()
        .map(RouteBackend::service)
        .anyMatch(
            service ->
                route.grpc()
                    ? path.overlaps(service + "/*")
                    : GuardedRoute.METHODS.stream()
                        .anyMatch(name -> matchesOperation(service, name, true)));
  }

  /** Returns whether a text matches a pattern whose only special character is {@code *}. */
  private static boolean glob(String pattern, String text) {
    int star = pattern.indexOf('*');
    if (star < 0 || !text.regionMatches(0, pattern, 0, star)) {
      return pattern.equals(text);
    }
    int position = star;
    for (int next = pattern.indexOf('*', star + 1);
        next >= 0;
        next = pattern.indexOf('*', star + 1)) {
      int found = text.indexOf(pattern.substring(star + 1, next), position);
      if (found < 0) {
        return false;
      }
      position = found + next - star - 1;
      star = next;
    }
    int tail = pattern.length() - star - 1;
    return text.length() - position >= tail
        && text.regionMatches(text.length() - tail, pattern, star + 1, tail);
  }
}
