package io.actormesh.runtime.ingress.auth;

import io.actormesh.runtime.config.ProxyRouteSettings;
import io.actormesh.runtime.config.RouteBackend;
import io.actormesh.runtime.config.UrlPaths;
import io.actormesh.runtime.policy.OperationNames;
import java.util.Arrays;
import java.util.Collection;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A pattern that selects the requests to which an access rule applies. It has the form {@code GET
 * /orders/*}, {@code /orders/*} (any method) or {@code service/operation}, where {@code *} matches
 * any text. Immutable.
 */
final class RoutePattern {

  private final String text;
  private final boolean byPath;
  private final Pattern method;
  private final Pattern target;
  private final Pattern foldedTarget;
  private final PathGlob path;
  private final PathGlob foldedPath;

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
    this.method = glob(space < 0 ? "*" : text.substring(0, space));
    this.target = glob(rest);
    this.foldedTarget =
        glob(rest.substring(0, operation) + OperationNames.fold(rest.substring(operation)));
    // Requests are matched by their decoded path. An escape must not become a wildcard.
    String decoded = UrlPaths.decode(rest, "/*{");
    this.path = new PathGlob(decoded);
    this.foldedPath = new PathGlob(ProxiedPath.foldCase(decoded));
    this.namesTemplate = rest.contains("{") && routes.stream().anyMatch(this::matchesDeclaration);
  }

  String text() {
    return text;
  }

  boolean byPath() {
    return byPath;
  }

  /**
   * Returns whether the pattern selects a request.
   *
   * @param allow whether the pattern belongs to an allow rule, for which normalization never grants
   *     access
   */
  boolean matches(GuardedRequest request, boolean allow) {
    if (!byPath) {
      return matchesOperation(request.service(), request.operation(), request.proxied() != null);
    }
    GuardedRoute route = request.route();
    if (route != null && (namesTemplate || matchesDeclaration(route))) {
      return matchesDeclaration(route);
    }
    return matchesMethod(request.method())
        && (allow ? path.matches(request.path()) : matchesAnyPath(request));
  }

  private boolean matchesAnyPath(GuardedRequest request) {
    String normalized = request.normalizedPath();
    ProxiedPath proxied = request.proxied();
    // A contract's route /orders is not below /orders/*, whereas a server may treat it as that
    // directory.
    boolean mayBeDirectory = request.route() == null || request.route().template().contains("{*");
    return path.matches(request.path())
        || path.matches(normalized)
        || (mayBeDirectory && !normalized.equals("/") && path.matches(normalized + '/'))
        || (proxied != null
            && (proxied.ambiguous() || proxied.aliases().stream().anyMatch(foldedPath::matches)));
  }

  /** Returns whether the method matches. GET routes serve HEAD requests, so GET covers HEAD. */
  private boolean matchesMethod(String name) {
    return method.matcher(name).matches()
        || (name.equals("HEAD") && method.matcher("GET").matches());
  }

  private boolean matchesOperation(String service, String operation, boolean external) {
    return target.matcher(service + "/" + operation).matches()
        || (external
            && OperationNames.ofExternal(operation).stream()
                .anyMatch(name -> foldedTarget.matcher(service + "/" + name).matches()));
  }

  /** Returns whether the pattern matches the template or the operation of a route as text. */
  boolean matchesDeclaration(GuardedRoute route) {
    String name = byPath ? route.template() : route.service() + "/" + route.operation();
    return matchesMethod(route.method()) && target.matcher(name).matches();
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
    return byPath
        && !matchesDeclaration(route)
        && matchesMethod(route.method().equals("GET") ? "HEAD" : route.method())
        && path.overlaps(route.template());
  }

  /** Returns whether the path or operation consists only of wildcards and slashes. */
  boolean isCatchAll() {
    return path.pattern().chars().allMatch(c -> c == '*' || c == '/');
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

  private static Pattern glob(String text) {
    return Pattern.compile(
        Arrays.stream(text.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
  }
}
