package io.actormesh.runtime.admin;

import io.actormesh.membership.cluster.ClusterHttpRoutes;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.telemetry.prometheus.MetricsExposition;
import io.actormesh.runtime.telemetry.prometheus.PrometheusExporter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * Routes each request that the admin port receives to the handler for its path. Responses are
 * rendered on the executor, not on an actor's thread.
 */
final class AdminRoutes {

  private static final List<String> PATHS =
      List.of(
          "/health/startup",
          "/health/live",
          "/health/ready",
          "/metrics",
          "/mesh/v1/openapi.json",
          "/mesh/v1/nodes",
          "/mesh/v1/nodes/{name}/drain",
          "/mesh/v1/nodes/{name}/weight",
          "/mesh/v1/services",
          "/mesh/v1/services/{name}",
          "/mesh/v1/services/{name}/explain",
          "/mesh/v1/services/{name}/keys",
          "/mesh/v1/services/{name}/mirrored",
          "/mesh/v1/entities/{name}/keys",
          "/mesh/v1/entities/{name}/events",
          "/mesh/v1/entities/{name}/reminders",
          "/mesh/v1/entities/{name}/passivate",
          "/mesh/v1/entities/{name}/erase",
          "/mesh/v1/entities/{name}/release-keys",
          "/mesh/v1/entities/{name}/cancel-reminder",
          "/mesh/v1/consumers",
          "/mesh/v1/consumers/{name}",
          "/mesh/v1/consumers/{name}/retry",
          "/mesh/v1/consumers/{name}/skip",
          "/mesh/v1/consumers/{name}/pause",
          "/mesh/v1/consumers/{name}/resume",
          "/mesh/v1/consumers/{name}/redeliver",
          "/mesh/v1/consumers/{name}/reevaluate",
          "/mesh/v1/consumers/{name}/retire",
          "/mesh/v1/graph",
          "/mesh/v1/top",
          "/mesh/v1/check",
          "/mesh/v1/tap",
          "/mesh/v1/traffic",
          "/mesh/v1/timeline",
          "/mesh/v1/failures",
          "/mesh/v1/policies",
          "/mesh/v1/policies/{name}",
          "/mesh/v1/policies/{name}/history",
          "/mesh/v1/policies/{name}/rollback",
          "/cluster/members",
          "/cluster/members/{address}",
          "/cluster/domain-events",
          "/cluster/shards/{region}");

  private final Readiness readiness;
  private final PrometheusExporter exporter;
  private final MeshRoutes mesh;
  private final ChangeRoutes changes;
  private final EntityRoutes entities;
  private final ConsumerRoutes consumers;
  private final PolicyRoutes policies;
  private final TapRoute tap;
  private final AdminServer.RequestHandler cluster;
  private final Executor executor;

  AdminRoutes(
      Readiness readiness,
      PrometheusExporter exporter,
      MeshRoutes mesh,
      ChangeRoutes changes,
      EntityRoutes entities,
      ConsumerRoutes consumers,
      PolicyRoutes policies,
      TapRoute tap,
      AdminServer.RequestHandler cluster,
      Executor executor) {
    this.tap = tap;
    this.cluster = cluster;
    this.readiness = readiness;
    this.exporter = exporter;
    this.mesh = mesh;
    this.changes = changes;
    this.entities = entities;
    this.consumers = consumers;
    this.policies = policies;
    this.executor = executor;
  }

  CompletionStage<HttpResponse> handle(HttpRequest request) {
    String path = request.getUri().path();
    List<String> segments = segments(request);
    boolean isMeshPath =
        segments.size() > 2 && segments.subList(0, 2).equals(List.of("mesh", "v1"));
    List<String> rest = isMeshPath ? segments.subList(2, segments.size()) : List.of();
    if (ChangeRoutes.matches(rest)) {
      return changes.handle(request, rest);
    }
    if (!rest.isEmpty() && rest.get(0).equals(EntityRoutes.SEGMENT)) {
      return entities.handle(request, rest);
    }
    if (!rest.isEmpty() && rest.get(0).equals(ConsumerRoutes.SEGMENT)) {
      return consumers.handle(request, rest);
    }
    if (!rest.isEmpty() && rest.get(0).equals("policies")) {
      return policies.handle(request, rest);
    }
    if (request.method().equals(HttpMethods.OPTIONS)) {
      // HAProxy's default health check sends OPTIONS /.
      return CompletableFuture.completedStage(JsonResponses.allowed("GET, HEAD, OPTIONS"));
    }
    if (!request.method().equals(HttpMethods.GET)) {
      return CompletableFuture.completedStage(JsonResponses.methodNotAllowed("GET", path));
    }
    if (rest.equals(List.of("tap"))) {
      return CompletableFuture.completedStage(tap.handle(request));
    }
    if (isMeshPath) {
      return mesh.handle(request, rest);
    }
    if (segments.size() > 1 && segments.get(0).equals(ClusterHttpRoutes.PATH)) {
      return handleCluster(request, path);
    }
    if (DashboardPages.isBrowserRootRequest(request)) {
      return CompletableFuture.completedStage(DashboardPages.redirectToDashboard());
    }
    return switch (String.join("/", segments)) {
      case "", "mesh", "mesh/v1" -> CompletableFuture.completedStage(JsonResponses.index(PATHS));
      case "health/startup" -> startupResponse();
      case "health/live" ->
          CompletableFuture.completedStage(JsonResponses.json(200, Map.of("status", "live")));
      case "health/ready" -> readiness.reasons().thenApply(this::readinessResponse);
      case "metrics" -> renderAsync(() -> metrics(request));
      default -> CompletableFuture.completedStage(notFound(path));
    };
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

  static HttpResponse notFound(String path) {
    String detail = "Path not found. Available paths: " + String.join(", ", PATHS) + ".";
    return JsonResponses.problem(FailureCode.NOT_FOUND, 404, detail, path);
  }

  private HttpResponse metrics(HttpRequest request) {
    String accept = request.getHeader("Accept").map(HttpHeader::value).orElse("");
    MetricsExposition exposition = exporter.scrape(accept);
    return JsonResponses.text(exposition.contentType(), exposition.text());
  }

  private CompletionStage<HttpResponse> renderAsync(Supplier<HttpResponse> renderer) {
    return CompletableFuture.supplyAsync(renderer, executor);
  }

  private CompletionStage<HttpResponse> startupResponse() {
    return readiness.hasStarted()
        ? CompletableFuture.completedStage(JsonResponses.json(200, Map.of("status", "started")))
        : readiness.reasons().thenApply(reasons -> healthResponse(503, "starting", reasons));
  }

  private HttpResponse readinessResponse(List<Readiness.Reason> reasons) {
    return reasons.isEmpty()
        ? healthResponse(200, "ready", reasons)
        : healthResponse(503, "not ready", reasons);
  }

  private HttpResponse healthResponse(int status, String state, List<Readiness.Reason> reasons) {
    Map<String, Object> body = new LinkedHashMap<>();
    body.put("status", state);
    body.put("reasons", reasons);
    body.put("warnings", HealthWarning.published(readiness.warnings()));
    return JsonResponses.json(status, body);
  }

  static List<String> segments(HttpRequest request) {
    List<String> segments = new ArrayList<>();
    request.getUri().pathSegments().forEach(segments::add);
    segments.removeIf(String::isEmpty);
    return segments;
  }
}
