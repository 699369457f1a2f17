package io.actormesh.runtime.admin;

import io.actormesh.membership.cluster.ClusterHttpRoutes;
import io.actormesh.runtime.failure.FailureCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** The table of the admin port's routes, from which dispatch, roles and the index are derived. */
final class AdminRoutes {
  /** The paths of Pekko Management, which matches them itself. */
  private static final List<String> CLUSTER_PATHS =
      List.of(
          "/cluster/members",
          "/cluster/members/{address}",
          "/cluster/domain-events",
          "/cluster/shards/{region}");

  /** The parts of the API in which an unknown path is not found, regardless of the method. */
  private static final Pattern WRITABLE =
      Pattern.compile("mesh/v1/(entities|consumers|workflows|policies)(/|$)");

  private final List<AdminRoute> routes;
  private final List<String> paths;
  private final AdminServer.RequestHandler cluster;

  AdminRoutes(List<AdminRoute> routes, AdminServer.RequestHandler cluster) {
    this.routes = routes;
    this.cluster = cluster;
    this.paths =
        Stream.concat(routes.stream().map(AdminRoute::path).distinct(), CLUSTER_PATHS.stream())
            .toList();
  }

  /** Returns the route for the method and the path of a request. */
  Optional<AdminRoute> find(HttpRequest request) {
    return withPath(segments(request))
        .filter(route -> route.method().equals(request.method().value()))
        .findFirst();
  }

  private Stream<AdminRoute> withPath(List<String> segments) {
    return routes.stream().filter(route -> route.match(segments).isPresent());
  }

  CompletionStage<HttpResponse> handle(HttpRequest request) {
    List<String> segments = segments(request);
    AdminRoute route = find(request).orElse(null);
    if (route != null) {
      return route.handler().handle(request, route.match(segments).orElseThrow());
    }
    if (request.method().equals(HttpMethods.GET)
        && segments.size() > 1
        && segments.get(0).equals(ClusterHttpRoutes.PATH)) {
      return handleCluster(request, request.getUri().path());
    }
    return CompletableFuture.completedStage(unmatched(request, segments));
  }

  private HttpResponse unmatched(HttpRequest request, List<String> segments) {
    String path = request.getUri().path();
    String normalized = String.join("/", segments);
    String allowed = withPath(segments).map(AdminRoute::method).collect(Collectors.joining(", "));
    if (allowed.equals("POST") || WRITABLE.matcher(normalized).lookingAt()) {
      return allowed.isEmpty() ? notFound(path) : JsonResponses.methodNotAllowed(allowed, path);
    }
    if (request.method().equals(HttpMethods.OPTIONS)) {
      // HAProxy's default health check sends OPTIONS /.
      return JsonResponses.allowed("GET, HEAD, OPTIONS");
    }
    if (!request.method().equals(HttpMethods.GET)) {
      return JsonResponses.methodNotAllowed("GET", path);
    }
    if (DashboardPages.isBrowserRootRequest(request)) {
      return DashboardPages.redirectToDashboard();
    }
    return List.of("", "mesh", "mesh/v1").contains(normalized)
        ? JsonResponses.index(paths)
        : notFound(path);
  }

  private CompletionStage<HttpResponse> handleCluster(HttpRequest request, String path) {
    try {
      return cluster
          .handle(request)
          .thenApply(response -> response.status().intValue() == 404 ? notFound(path) : response);
    } catch (Exception failure) {
      return CompletableFuture.failedStage(failure);
    }
  }

  private HttpResponse notFound(String path) {
    String detail = "Path not found. Available paths: " + String.join(", ", paths) + ".";
    return JsonResponses.problem(FailureCode.NOT_FOUND, 404, detail, path);
  }

  static List<String> segments(HttpRequest request) {
    List<String> segments = new ArrayList<>();
    request.getUri().pathSegments().forEach(segments::add);
    segments.removeIf(String::isEmpty);
    return segments;
  }
}
