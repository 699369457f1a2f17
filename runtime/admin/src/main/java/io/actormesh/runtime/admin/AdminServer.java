package io.actormesh.runtime.admin;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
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
import org.apache.pekko.http.javadsl.ConnectionContext;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.ServerBinding;
import org.apache.pekko.http.javadsl.ServerBuilder;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.Host;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.stream.javadsl.Flow;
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

  private final ServerBinding binding;
  private final MountedHandlers handlers;
  private final Readiness readiness;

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

  /**
   * Lenient HTTP parser settings for browsers. Browsers leave the characters [ ] | { } unescaped in
   * query strings. They can also send a very long Cookie header, because it includes the cookies of
   * all applications on the same host.
   */
  private static final Config RELAXED_PARSING =
      ConfigFactory.parseString(
          """
          pekko.http.server.parsing {
            uri-parsing-mode = relaxed
            max-header-value-length = 32k
          }
          """);

  /** Pekko HTTP would log a malformed Authorization header with its token. */
  private static final Config NO_HEADER_LOGGING =
      ConfigFactory.parseString("illegal-header-warnings = off, error-logging-verbosity = simple")
          .atPath("pekko.http.server.parsing");

  private AdminServer(ServerBinding binding, MountedHandlers handlers, Readiness readiness) {
    this.binding = binding;
    this.handlers = handlers;
    this.readiness = readiness;
  }

  /**
   * Starts the server.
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
    ExecutionContextExecutor executor = HttpThreads.ADMIN.executor(system);
    Readiness readiness = new Readiness(sources.health(), system.scheduler(), executor);
    sources.metrics().add(readiness::writeMetrics);
    AdminRoutes adminRoutes = routes(sources, readiness, executor);
    AdminGuard guard = new AdminGuard(sources.access(), adminRoutes, executor);
    Routes routes = request -> guard.handle(request, adminRoutes::handle);
    MountedHandlers handlers = new MountedHandlers();
    handlers.add(DashboardPages.SEGMENT, new DashboardPages());
    Function<HttpRequest, CompletionStage<HttpResponse>> handler =
        request ->
            handlers
                .find(request)
                .orElse(req -> handle(system, routes, req))
                .handle(request)
                .thenApply(response -> CompressedResponses.compressIfAccepted(request, response));
    ServerBuilder builder = Http.get(system).newServerAt(host, port);
    return tls.map(engines -> builder.enableHttps(ConnectionContext.httpsServer(engines::get)))
        .orElse(builder)
        .withSettings(
            ServerSettings.create(
                    RELAXED_PARSING
                        .withFallback(NO_HEADER_LOGGING)
                        .withFallback(system.settings().config()))
                .withRemoteAddressAttribute(true)
                .withMaxConnections(maxConnections(system))
                // HEAD is handled like GET, but the response has no body.
                .withTransparentHeadRequests(true)
                // Load balancer health checks use HTTP/1.0, which may omit the Host header.
                .withDefaultHostHeader(Host.create("localhost")))
        .withMaterializer(HttpThreads.ADMIN.materializer(system))
        // Use bindFlow(), because bind() would process the responses on the application's
        // dispatcher.
        .bindFlow(Flow.of(HttpRequest.class).mapAsync(1, handler))
        .thenApply(binding -> new AdminServer(binding, handlers, readiness));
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
    return binding.localAddress().getPort();
  }

  /**
   * Unbinds the port and closes each connection once its responses are sent or the timeout expires.
   */
  public CompletionStage<Void> stop(Duration timeout) {
    return binding.terminate(timeout).thenAccept(terminated -> {});
  }

  private static int maxConnections(ActorSystem<?> system) {
    int configured = system.settings().config().getInt("pekko.http.server.max-connections");
    return Math.min(configured, ResourceLimits.ofJvm().adminConnections());
  }

  private static AdminRoutes routes(
      Sources sources, Readiness readiness, ExecutionContextExecutor executor) {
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

  private static CompletionStage<HttpResponse> handle(
      ActorSystem<?> system, Routes routes, HttpRequest request) {
    if (PolicyRequests.needsBody(request)) {
      return PolicyRequests.withBody(request, system)
          .handle(
              (buffered, failure) ->
                  failure == null
                      ? routes.handle(buffered)
                      : CompletableFuture.completedStage(
                          DiscardedBody.withConnectionClose(
                              PolicyRequests.bodyReadError(request, failure))))
          .thenCompose(response -> response)
          .exceptionally(failure -> internalError(request, failure));
    }
    return DiscardedBody.discard(request, system)
        .thenCompose(
            fullyRead -> {
              CompletionStage<HttpResponse> response = routes.handle(request);
              return fullyRead ? response : response.thenApply(DiscardedBody::withConnectionClose);
            })
        .exceptionally(failure -> internalError(request, failure));
  }

  private static HttpResponse internalError(HttpRequest request, Throwable failure) {
    String path = request.getUri().path();
    LOG.error("Failed to handle a request for {} on the admin port", path, failure);
    return JsonResponses.problem(
        FailureCode.INTERNAL, 500, "Internal error. See the node's log for details.", path);
  }
}
