package io.actormesh.runtime.admin;

import static io.actormesh.runtime.admin.AdminRoute.view;

import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.contract.SchemaOperations;
import io.actormesh.runtime.events.admin.ConsumerAdmin;
import io.actormesh.runtime.failure.FailureCode;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** The read-only routes of the admin API under {@code /mesh/v1/}. */
final class MeshRoutes {

  /**
   * The maximum time to wait for peers. It is shorter than typical client timeouts. A peer that
   * takes longer is reported as missing.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final MeshView mesh;
  private final Supplier<NodeStats> localStats;
  private final StatsCollector peers;
  private final MeshCheckRun meshCheck;
  private final MeshHistory history;
  private final Executor executor;

  MeshRoutes(
      MeshView mesh,
      Supplier<NodeStats> localStats,
      StatsCollector peers,
      MeshHistory history,
      ConsumerAdmin consumers,
      Executor executor) {
    this.history = history;
    this.mesh = mesh;
    this.localStats = localStats;
    this.peers = peers;
    this.meshCheck =
        new MeshCheckRun(mesh, history, () -> peers.collect(TIMEOUT), consumers, executor);
    this.executor = executor;
  }

  List<AdminRoute> routes() {
    return List.of(
        document("/mesh/v1/openapi.json", AdminApi::document),
        statistics("/mesh/v1/nodes", (scope, stats) -> NodesPage.of(mesh.nodes(), scope, stats)),
        document("/mesh/v1/services", () -> Map.of("services", mesh.services())),
        view("/mesh/v1/services/{name}", this::service),
        view(
            "/mesh/v1/services/{name}/explain",
            (request, name) -> renderAsync(() -> explain(request, name))),
        view(
            "/mesh/v1/routes/explain",
            (request, name) -> renderAsync(() -> explainRequest(request))),
        view("/mesh/v1/services/{name}/keys", this::keys),
        AdminRoute.redactedView("/mesh/v1/services/{name}/mirrored", this::mirrored),
        view("/mesh/v1/policies/{name}/differences", this::differences),
        statistics("/mesh/v1/graph", (scope, stats) -> GraphPage.of(mesh, scope, stats)),
        statistics("/mesh/v1/top", TopPage::of),
        AdminRoute.redactedView(
            "/mesh/v1/check",
            (request, name) ->
                meshCheck
                    .run(AdminGuard.seesData(request))
                    .thenApplyAsync(MeshRoutes::ok, executor)),
        statistics("/mesh/v1/traffic", (scope, stats) -> TrafficPage.of(mesh, scope, stats)),
        view(
            "/mesh/v1/traffic/history",
            (request, name) ->
                history
                    .traffic(request.getUri().query().getOrElse("service", ""))
                    .thenApplyAsync(MeshRoutes::ok, executor)),
        document("/mesh/v1/timeline", () -> Map.of("events", history.timeline())),
        AdminRoute.redactedView("/mesh/v1/failures", (request, name) -> failures(request)));
  }

  private AdminRoute document(String path, Supplier<Object> body) {
    return view(path, (request, name) -> renderAsync(() -> ok(body.get())));
  }

  private AdminRoute statistics(String path, BiFunction<StatsScope, MeshStats, Object> body) {
    return view(path, (request, name) -> withStats(request, body.andThen(MeshRoutes::ok)));
  }

  private CompletionStage<HttpResponse> failures(HttpRequest request) {
    var query = request.getUri().query();
    return history
        .failures(new FailureFilter(query.getOrElse("service", ""), query.getOrElse("trace", "")))
        .thenApplyAsync(
            page -> ok(AdminGuard.seesData(request) ? page : page.withoutData()), executor);
  }

  private HttpResponse explain(HttpRequest request, String name) {
    String path = request.getUri().path();
    Set<String> operations = new TreeSet<>();
    mesh.schemas(name).values().forEach(text -> operations.addAll(SchemaOperations.names(text)));
    String operation = request.getUri().query().get("operation").orElse("");
    if (!operation.isEmpty() && !operations.isEmpty() && !operations.contains(operation)) {
      return unknownOperation(name, operation, operations, path);
    }
    return mesh.explain(name, request.getUri().query().toMap())
        .map(explanation -> ok(explanation))
        .orElseGet(() -> unknownService(mesh, name, path));
  }

  private HttpResponse explainRequest(HttpRequest request) {
    String path = request.getUri().path();
    Map<String, String> query = request.getUri().query().toMap();
    Map<String, String> headers = new HashMap<>();
    query.forEach(
        (name, value) -> {
          if (name.startsWith("header:")) {
            headers.put(name.substring("header:".length()), value);
          }
        });
    try {
      return mesh.explainRequest(
              query.getOrDefault("method", "GET"), query.getOrDefault("url", "/"), headers)
          .map(MeshRoutes::ok)
          .orElseGet(
              () ->
                  JsonResponses.problem(
                      FailureCode.NOT_FOUND,
                      404,
                      "This node has no HTTP port. Query a node that has one.",
                      path));
    } catch (IllegalArgumentException invalid) {
      return JsonResponses.problem(
          FailureCode.BAD_REQUEST, 400, String.valueOf(invalid.getMessage()), path);
    }
  }

  private static HttpResponse unknownOperation(
      String service, String operation, Set<String> operations, String path) {
    String detail =
        "Service "
            + service
            + " has no operation '"
            + operation
            + "'"
            + NameSuggestion.hint(operation, operations)
            + "; available operations: "
            + String.join(", ", operations)
            + ".";
    return JsonResponses.problem(FailureCode.UNKNOWN_OPERATION, 404, detail, path);
  }

  private CompletionStage<HttpResponse> service(HttpRequest request, String name) {
    Optional<ServiceView> service = mesh.service(name);
    if (service.isEmpty()) {
      HttpResponse unknown = unknownService(mesh, name, request.getUri().path());
      return CompletableFuture.completedStage(unknown);
    }
    return withStats(request, (scope, stats) -> ok(ServicePage.of(service.get(), scope, stats)));
  }

  private CompletionStage<HttpResponse> keys(HttpRequest request, String name) {
    String path = request.getUri().path();
    Optional<ServiceView> service = mesh.service(name);
    if (service.isEmpty()) {
      return CompletableFuture.completedStage(unknownService(mesh, name, path));
    }
    Optional<String> key = request.getUri().query().get("key").filter(text -> !text.isEmpty());
    Optional<String> problem = key.flatMap(text -> HeldPartitions.validateKey("The key", text));
    if (problem.isPresent()) {
      return CompletableFuture.completedStage(
          JsonResponses.problem(FailureCode.BAD_REQUEST, 400, problem.get() + ".", path));
    }
    return withStats(
        request,
        (scope, stats) ->
            KeysPage.of(service.get(), key, stats)
                .map(MeshRoutes::ok)
                .orElseGet(
                    () ->
                        JsonResponses.problem(
                            FailureCode.BAD_REQUEST,
                            404,
                            "Service " + name + " is not a keyed service.",
                            path)));
  }

  private CompletionStage<HttpResponse> mirrored(HttpRequest request, String service) {
    if (mesh.service(service).isEmpty()) {
      return CompletableFuture.completedStage(
          unknownService(mesh, service, request.getUri().path()));
    }
    UnaryOperator<Map<String, Object>> view =
        AdminGuard.seesData(request) ? UnaryOperator.identity() : MeshRoutes::withoutDifferences;
    return renderAsync(
        () -> ok(Map.of("mirrored", mesh.mirrored(service).stream().map(view).toList())));
  }

  /** Also hides the paths of the differing values, because they contain the keys of maps. */
  private static Map<String, Object> withoutDifferences(Map<String, Object> mirroredCall) {
    Map<String, Object> copy = new LinkedHashMap<>(mirroredCall);
    copy.put("differences", List.of("The differences require an admin token with the write role."));
    return copy;
  }

  private CompletionStage<HttpResponse> differences(HttpRequest request, String service) {
    if (mesh.policy(service).isEmpty()) {
      return CompletableFuture.completedStage(
          unknownService(mesh, service, request.getUri().path()));
    }
    return withStats(
        request,
        (scope, stats) ->
            ok(Map.of("differences", stats.differences(service), "missing", stats.missing())));
  }

  private CompletionStage<HttpResponse> withStats(
      HttpRequest request, BiFunction<StatsScope, MeshStats, HttpResponse> renderer) {
    Optional<String> scopeParam = request.getUri().query().get("scope");
    Optional<StatsScope> scope = StatsScope.of(scopeParam);
    if (scope.isEmpty()) {
      String detail = "scope: '" + scopeParam.orElse("") + "' (expected: mesh or local)";
      return CompletableFuture.completedStage(
          JsonResponses.problem(FailureCode.BAD_REQUEST, 400, detail, request.getUri().path()));
    }
    return collect(scope.get())
        .thenApplyAsync(stats -> renderer.apply(scope.get(), stats), executor);
  }

  private CompletionStage<MeshStats> collect(StatsScope scope) {
    return switch (scope) {
      case MESH -> peers.collect(TIMEOUT);
      case LOCAL -> CompletableFuture.supplyAsync(() -> MeshStats.of(localStats.get()), executor);
    };
  }

  private CompletionStage<HttpResponse> renderAsync(Supplier<HttpResponse> renderer) {
    return CompletableFuture.supplyAsync(renderer, executor);
  }

  private static HttpResponse ok(Object body) {
    return JsonResponses.json(200, body);
  }

  static HttpResponse unknownService(MeshView mesh, String name, String path) {
    List<String> known = mesh.services().stream().map(ServiceSummary::name).toList();
    String detail =
        "Unknown service '"
            + name
            + "'"
            + NameSuggestion.hint(name, known)
            + "; /mesh/v1/services lists the known services.";
    return JsonResponses.problem(FailureCode.UNKNOWN_SERVICE, 404, detail, path);
  }
}
