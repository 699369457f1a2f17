package io.actormesh.runtime.admin;

import io.actormesh.runtime.admin.server.AdminExchanges;
import io.actormesh.runtime.admin.server.AdminListener;
import io.actormesh.runtime.admin.server.RequestBody;
import io.actormesh.runtime.controller.MeshPolicies;
import io.actormesh.runtime.entity.Entities;
import io.actormesh.runtime.events.admin.ConsumerAdmin;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.http.CompressedResponses;
import io.actormesh.runtime.memory.ResourceLimits;
import io.actormesh.runtime.stream.HttpThreads;
import io.actormesh.runtime.tap.LiveCallFeed;
import io.actormesh.runtime.telemetry.CallMetrics;
import io.actormesh.runtime.telemetry.prometheus.PrometheusExporter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContextExecutor;

/**
 * The management HTTP server of a node. It serves the startup, liveness and readiness probes under
 * {@code /health/}, the metrics at {@code /metrics}, the admin API under {@code /mesh/v1/}, and the
 * dashboard under {@code /ui/}.
 */
public final class AdminServer {

  private static final Logger LOG = LoggerFactory.getLogger(AdminServer.class);

  /** The time that the event loop has for its last tasks. */
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);

  private final MountedHandlers handlers = new MountedHandlers();
  private final Sources sources;
  private final ExecutionContextExecutor executor;
  private final Readiness readiness;
  private final AdminRoutes probes;
  private final AdminListener listener;
  private @Nullable Routes api;

  /** Handles all requests whose path starts with a given segment. */
  @FunctionalInterface
  public interface RequestHandler {
    CompletionStage<HttpResponse> handle(HttpRequest request) throws Exception;
  }

  /**
   * The data sources and operations that the admin API exposes.
   *
   * @param node the name of this node
   * @param health the conditions that must hold for the node to be ready
   * @param metrics the call metrics of this node
   * @param exporter renders the metrics for Prometheus
   * @param mesh this node's view of the mesh
   * @param peers collects statistics from all nodes
   * @param access the roles and their tokens
   * @param drain drains a node
   * @param weight changes the traffic weight of a service on a node
   * @param removal declares nodes permanently lost
   * @param entities returns the entity operations of a keyed service
   * @param consumers the event consumers of the mesh
   * @param policies the policies of the mesh
   * @param calls the feed of live calls that {@code /mesh/v1/tap} streams
   * @param history the recent node events and failed calls
   * @param cluster handles requests under {@code /cluster/}; receives only GET requests
   */
  public record Sources(
      String node,
      ReadinessChecks health,
      CallMetrics metrics,
      PrometheusExporter exporter,
      MeshView mesh,
      StatsCollector peers,
      AdminAccess access,
      NodeDrain drain,
      NodeWeight weight,
      NodeRemoval removal,
      java.util.function.Function<String, Entities> entities,
      ConsumerAdmin consumers,
      MeshPolicies policies,
      LiveCallFeed calls,
      MeshHistory history,
      RequestHandler cluster) {}

  /**
   * Handles the requests whose path has no handler registered with {@link AdminServer#mount}. The
   * request body has already been read.
   */
  private interface Routes {
    CompletionStage<HttpResponse> handle(HttpRequest request);
  }

  private AdminServer(ActorSystem<?> system, Sources sources) {
    this.sources = sources;
    this.executor = HttpThreads.ADMIN.executor(system);
    this.readiness = new Readiness(sources.health(), system.scheduler(), executor);
    this.probes =
        new AdminRoutes(
            new ProbeRoutes(readiness, sources.exporter(), executor).routes(), sources.cluster());
    this.listener =
        new AdminListener(sources.node() + "-admin-io-", ResourceLimits.ofJvm().adminConnections());
    sources.metrics().add(readiness::writeMetrics);
  }

  /**
   * Starts the server, which runs until {@link #stop}.
   *
   * @param host the address to bind to
   * @param port the port to bind to, or 0 for an ephemeral port; see {@link #port()}
   * @param tls creates the TLS engine for each connection, or empty for cleartext
   * @return a stage that completes with the server, or fails if the port cannot be bound
   */
  public static CompletionStage<AdminServer> start(
      ActorSystem<?> system,
      String host,
      int port,
      Optional<Supplier<SSLEngine>> tls,
      Sources sources) {
    AdminServer server = new AdminServer(system, sources);
    return server
        .listener
        .bind(host, port, tls, new AdminExchanges(system, server::handle))
        .exceptionallyCompose(
            failure -> server.stop().thenCompose(done -> CompletableFuture.failedStage(failure)))
        .thenApplyAsync(bound -> server, server.executor);
  }

  /**
   * Registers a handler for all paths that start with the given segment. Intended for handlers that
   * can be created only after the bound port is known.
   */
  public void mount(String segment, RequestHandler handler) {
    handlers.add(segment, handler);
  }

  /**
   * Returns the reasons why this node is not ready, as reported by {@code /health/ready}. The list
   * is empty if the node is ready.
   */
  public CompletionStage<List<String>> notReadyReasons() {
    return readiness
        .reasons()
        .thenApply(
            reasons -> reasons.stream().map(each -> each.check() + ": " + each.reason()).toList());
  }

  /** Returns the bound port. */
  public int port() {
    return listener.port();
  }

  /** Closes the port and its connections. */
  public CompletionStage<Void> stop() {
    return listener.stop(STOP_TIMEOUT);
  }

  /** Returns the admin API and the dashboard, which a node that is only probed never creates. */
  private synchronized Routes api() {
    if (api == null) {
      handlers.add(DashboardPages.SEGMENT, new DashboardPages());
      AdminRoutes routes = routes();
      AdminGuard guard = new AdminGuard(sources.access(), routes, executor);
      api = request -> guard.handle(request, routes::handle);
    }
    return api;
  }

  AdminRoutes routes() {
    Supplier<NodeStats> localStats =
        () -> NodeStats.of(sources.node(), sources.metrics(), sources.health().warnings());
    MeshRoutes mesh =
        new MeshRoutes(
            sources.mesh(),
            localStats,
            sources.peers(),
            sources.history(),
            sources.consumers(),
            executor);
    return new AdminRoutes(
        Stream.of(
                new ProbeRoutes(readiness, sources.exporter(), executor).routes(),
                mesh.routes(),
                new ChangeRoutes(sources.mesh(), sources.drain(), sources.weight(), executor)
                    .routes(),
                new LostNodesRoute(sources.removal(), executor).routes(),
                new EntityRoutes(sources.mesh(), sources.entities(), executor).routes(),
                new ConsumerRoutes(sources.consumers(), sources.mesh()::applicationTime, executor)
                    .routes(),
                new WorkflowRoutes(sources.consumers(), sources.mesh()::applicationTime, executor)
                    .routes(),
                new LaneRoutes(sources.consumers(), sources.mesh()::applicationTime, executor)
                    .routes(),
                new TapRoute(sources.calls()).routes(),
                new PolicyRoutes(sources.mesh(), sources.policies(), executor).routes())
            .flatMap(List::stream)
            .toList(),
        sources.cluster());
  }

  private CompletionStage<HttpResponse> handle(HttpRequest request, RequestBody body) {
    if (body != RequestBody.COMPLETE && PolicyRequests.needsBody(request)) {
      return CompletableFuture.completedStage(PolicyRequests.bodyReadError(request, body));
    }
    return route(request)
        .exceptionally(failure -> internalError(request, failure))
        .thenApply(response -> CompressedResponses.compressIfAccepted(request, response));
  }

  private CompletionStage<HttpResponse> route(HttpRequest request) {
    try {
      Routes routes = probes.find(request).isPresent() ? probes::handle : api();
      return handlers.find(request).orElse(routes::handle).handle(request);
    } catch (Exception failure) {
      return CompletableFuture.failedStage(failure);
    }
  }

  private static HttpResponse internalError(HttpRequest request, Throwable failure) {
    String path = request.getUri().path();
    LOG.error("Failed to handle a request for {} on the admin port", path, failure);
    return JsonResponses.problem(
        FailureCode.INTERNAL, 500, "Internal error. See the node's log for details.", path);
  }
}
