package io.actormesh.runtime.ingress;

import io.actormesh.runtime.contract.ContractFindings;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.route.PathText;
import io.actormesh.runtime.ingress.route.Route;
import io.actormesh.runtime.ingress.route.RouteConflicts;
import io.actormesh.runtime.ingress.route.RouteMatch;
import io.actormesh.runtime.ingress.route.RouteMethod;
import io.actormesh.runtime.ingress.route.RouteTemplate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.http.javadsl.model.HttpMethod;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.jetbrains.annotations.ApiStatus;

/**
 * Matches requests to the routes of the exposed contracts. Immutable.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class ExposedRoutes {

  /**
   * The {@code Allow} header value for the server as a whole, which lists all supported methods.
   */
  public static final String ALL_METHODS = "GET, HEAD, POST, PUT, PATCH, DELETE, OPTIONS";

  /** The maximum number of routes or operations that a 404 response lists. */
  private static final int MAX_LISTED = 30;

  private static final String DEFAULT_ROUTES_HINT =
      "A service that declares routes has the default route of an operation only if it calls withDefaultRoutes().";

  /**
   * The routes without path parameters, keyed by path. This lets most requests be matched with a
   * single lookup, without splitting the path.
   */
  private final Map<String, Map<RouteMethod, RouteMatch>> literalRoutes = new HashMap<>();

  private final RouteNode root = new RouteNode();
  private final Map<String, ExposedService<?>> services = new HashMap<>();

  /**
   * Creates a table with the routes of all exposed services.
   *
   * @throws RouteException if a service occurs twice, or if the routes of two services conflict
   */
  public ExposedRoutes(Collection<? extends ExposedService<?>> exposed) {
    ContractFindings findings = new ContractFindings();
    RouteConflicts conflicts = new RouteConflicts(findings);
    for (ExposedService<?> service : exposed) {
      if (services.put(service.contract().name(), service) != null) {
        // The restrictions of a route are checked only against the routes of the same call.
        findings.setLocation("service '" + service.contract().name() + "'");
        findings.add(
            "the service is exposed more than once",
            "Declare all its routes in one call of expose");
      }
      conflicts.check(service.routes());
      service.routes().forEach(this::add);
    }
    RouteException.throwIfAny("the services", findings);
  }

  private void add(Route<?> route) {
    root.add(route);
    if (route.parameters().isEmpty()) {
      literalRoutes
          .computeIfAbsent(route.template().shape(), path -> new EnumMap<>(RouteMethod.class))
          .put(route.method(), new RouteMatch(route, List.of()));
    }
  }

  /**
   * Returns the route that matches a request, with the values of its path parameters.
   *
   * @param path the path as normalized by Pekko, which decodes and re-encodes it so that each path
   *     has a single representation
   * @throws InvalidRequestException if no route matches the path and method
   */
  public RouteMatch find(HttpMethod method, String path) {
    Optional<RouteMethod> routeMethod = RouteMethod.forHttpMethod(method);
    Map<RouteMethod, RouteMatch> byMethod = literalRoutes.get(path);
    if (byMethod != null && routeMethod.isPresent()) {
      RouteMatch match = byMethod.get(routeMethod.get());
      if (match != null) {
        return match;
      }
    }
    return search(method, routeMethod, path);
  }

  /**
   * Returns the route for a WebSocket handshake. This is the path's GET route or, failing that, a
   * streaming route with another method. The fallback is needed because a handshake always uses
   * GET, even for a route such as POST whose request body is sent as WebSocket messages.
   *
   * @throws InvalidRequestException if no route matches
   */
  public RouteMatch findForWebSocket(String path) {
    RouteMatch fallback = null;
    for (RouteMatch match : matches(path)) {
      if (match.route().method() == RouteMethod.GET) {
        return match;
      }
      if (fallback == null && match.route().isStreaming()) {
        fallback = match;
      }
    }
    return fallback == null ? find(HttpMethods.GET, path) : fallback;
  }

  private RouteMatch search(HttpMethod method, Optional<RouteMethod> routeMethod, String path) {
    List<RouteMatch> matches = matchesIgnoringSlash(path);
    if (matches.isEmpty()) {
      throw new InvalidRequestException(notFound(method, path));
    }
    for (RouteMatch match : matches) {
      if (routeMethod.isPresent() && match.route().method() == routeMethod.get()) {
        return match;
      }
    }
    throw notAllowed(method, path, allow(matches));
  }

  /** Ignores a trailing slash. Proxies and users often add one, and no route depends on it. */
  private List<RouteMatch> matchesIgnoringSlash(String path) {
    List<RouteMatch> matches = matches(path);
    return matches.isEmpty() && path.length() > 1 && path.endsWith("/")
        ? matches(path.substring(0, path.length() - 1))
        : matches;
  }

  /** Returns the template of the route that matches a request, or empty if there is none. */
  public Optional<RouteTemplate> template(HttpMethod method, String path) {
    Optional<RouteMethod> wanted = RouteMethod.forHttpMethod(method);
    return matchesIgnoringSlash(path).stream()
        .filter(match -> wanted.equals(Optional.of(match.route().method())))
        .map(match -> match.route().template())
        .findFirst();
  }

  /** Returns the error for a request whose path has routes only for other methods. */
  public static InvalidRequestException notAllowed(HttpMethod method, String path, String allow) {
    return new InvalidRequestException(
        ProblemDetails.of(
                FailureCode.METHOD_NOT_ALLOWED,
                "Method "
                    + method.name()
                    + " is not allowed for "
                    + path
                    + " (allowed: "
                    + allow
                    + ").")
            .allow(allow));
  }

  /** Returns all exposed services. */
  public Collection<ExposedService<?>> services() {
    return services.values();
  }

  /** Returns the routes of all exposed services. */
  public List<Route<?>> all() {
    List<Route<?>> all = new ArrayList<>();
    services.values().forEach(service -> all.addAll(service.routes()));
    return all;
  }

  /** Returns the methods of the routes that match a path. */
  public List<String> methods(String path) {
    return methods(matchesIgnoringSlash(path));
  }

  /** Returns whether a route with any method matches the path, ignoring a trailing slash. */
  public boolean hasPath(String path) {
    return !services.isEmpty() && !matchesIgnoringSlash(path).isEmpty();
  }

  private List<RouteMatch> matches(String path) {
    List<RouteMatch> matches = new ArrayList<>();
    root.match(PathText.segments(path), 0, new ArrayList<>(), matches);
    return matches;
  }

  private static String allow(List<RouteMatch> matches) {
    return String.join(", ", methods(matches)) + ", " + HttpMethods.OPTIONS.name();
  }

  private static List<String> methods(List<RouteMatch> matches) {
    Set<RouteMethod> methods = EnumSet.noneOf(RouteMethod.class);
    matches.forEach(match -> methods.add(match.route().method()));
    List<String> names = new ArrayList<>();
    for (RouteMethod method : methods) {
      names.add(method.name());
      if (method == RouteMethod.GET) {
        names.add(HttpMethods.HEAD.name());
      }
    }
    return names;
  }

  /**
   * Returns the problem for a path without a route. It is the same for an operation that is not
   * exposed and for one that does not exist.
   */
  public ProblemDetails notFound(HttpMethod method, String path) {
    List<String> segments =
        PathText.segments(path).stream().filter(segment -> !segment.isEmpty()).toList();
    ExposedService<?> service = segments.isEmpty() ? null : services.get(segments.get(0));
    String noRoute = "No route matches " + method.name() + " " + path + ".";
    if (service == null) {
      return ProblemDetails.of(FailureCode.NOT_FOUND, noRoute);
    }
    List<String> operations = service.defaultOperations();
    String hint = service.declaresRoutes() ? " " + DEFAULT_ROUTES_HINT : "";
    if (operations.isEmpty()) {
      return ProblemDetails.of(
          FailureCode.NOT_FOUND,
          noRoute
              + " Available routes: "
              + abbreviate(service.routes(), Route::label)
              + "."
              + (segments.size() == 2 && method == HttpMethods.POST ? hint : ""));
    }
    if (segments.size() == 1) {
      return ProblemDetails.of(
          FailureCode.NOT_FOUND,
          "The path specifies a service but no operation. Available operations: "
              + abbreviate(operations, operation -> "POST /" + segments.get(0) + "/" + operation)
              + ".");
    }
    if (segments.size() != 2) {
      return ProblemDetails.of(FailureCode.NOT_FOUND, noRoute);
    }
    return ProblemDetails.of(
            FailureCode.UNKNOWN_OPERATION,
            "Unknown operation. Available operations: "
                + abbreviate(operations, Function.identity())
                + "."
                + hint)
        .target(service.contract().name(), segments.get(1));
  }

  private static <T> String abbreviate(List<T> items, Function<T, String> name) {
    String listed = items.stream().limit(MAX_LISTED).map(name).collect(Collectors.joining(", "));
    return items.size() <= MAX_LISTED
        ? listed
        : listed + " and " + (items.size() - MAX_LISTED) + " more";
  }
}
