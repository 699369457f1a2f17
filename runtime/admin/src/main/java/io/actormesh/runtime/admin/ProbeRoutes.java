package io.actormesh.runtime.admin;

import static io.actormesh.runtime.admin.AdminRoute.view;

import io.actormesh.runtime.telemetry.prometheus.MetricsExposition;
import io.actormesh.runtime.telemetry.prometheus.PrometheusExporter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** The health probes and the metrics, which are rendered on the executor. */
final class ProbeRoutes {
  private final Readiness readiness;
  private final PrometheusExporter exporter;
  private final Executor executor;

  ProbeRoutes(Readiness readiness, PrometheusExporter exporter, Executor executor) {
    this.readiness = readiness;
    this.exporter = exporter;
    this.executor = executor;
  }

  List<AdminRoute> routes() {
    return List.of(
        view("/health/startup", (request, name) -> startupResponse()),
        view(
            "/health/live",
            (request, name) -> CompletableFuture.completedStage(livenessResponse())),
        view(
            "/health/ready",
            (request, name) -> readiness.reasons().thenApply(this::readinessResponse)),
        // The checks run first, so that mesh_node_ready is current without any probe.
        view(
            "/metrics",
            (request, name) ->
                readiness.reasons().thenApplyAsync(reasons -> metrics(request), executor)));
  }

  private HttpResponse metrics(HttpRequest request) {
    String accept = request.getHeader("Accept").map(HttpHeader::value).orElse("");
    MetricsExposition exposition = exporter.scrape(accept);
    return JsonResponses.text(exposition.contentType(), exposition.text());
  }

  private CompletionStage<HttpResponse> startupResponse() {
    return readiness.hasStarted()
        ? CompletableFuture.completedStage(JsonResponses.json(200, Map.of("status", "started")))
        : readiness.reasons().thenApply(reasons -> healthResponse(503, "starting", reasons));
  }

  private HttpResponse livenessResponse() {
    List<Readiness.Reason> reasons = readiness.livenessFailures();
    return reasons.isEmpty()
        ? JsonResponses.json(200, Map.of("status", "live"))
        : healthResponse(503, "not live", reasons);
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
}
