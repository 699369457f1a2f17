package io.actormesh.runtime.ingress.server;

import io.actormesh.runtime.auth.Authenticator;
import io.actormesh.runtime.auth.GuardedRoute;
import io.actormesh.runtime.auth.RuleFindings;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.http.IngressTls;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.ingress.RouteException;
import io.actormesh.runtime.ingress.application.PlainHandler;
import io.actormesh.runtime.ingress.connection.ConnectionAdmission;
import io.actormesh.runtime.ingress.http.HttpServer;
import io.actormesh.runtime.ingress.http.HttpServerContext;
import io.actormesh.runtime.ingress.request.GuardedRoutes;
import io.actormesh.runtime.ingress.request.IngressExtension;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.request.IngressWiring;
import io.actormesh.runtime.ingress.request.StreamShutdown;
import io.actormesh.runtime.memory.MemoryUsage;
import io.actormesh.runtime.telemetry.HardLimitUsage;
import io.actormesh.runtime.telemetry.NodeWarning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.http.javadsl.server.Route;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP ingress of a node, which accepts requests from {@link #start} until {@link #terminate}.
 * It serves HTTP/1.1 and HTTP/2 (with prior knowledge or by upgrade) on a single port. Thread-safe.
 */
public final class Ingress {

  private static final String PORT_SETTING =
      "MESH_HTTP_PORT or actormesh.ingress.port to another port, or to 0 for an ephemeral port";

  private final ActorSystem<?> system;
  private final IngressSettings settings;
  private final HttpServer server;
  private final @Nullable HttpServer redirect;
  private final IngressParts parts;
  private final Cancellable sweepTask;
  private final StreamShutdown streams;

  private Ingress(IngressParts parts, HttpServer server, @Nullable HttpServer redirect) {
    this.redirect = redirect;
    this.parts = parts;
    this.system = parts.system;
    this.settings = parts.settings;
    this.server = server;
    this.streams = new StreamShutdown(system, parts.streams, parts.wiring.ticker());
    parts.tls.ifPresent(loaded -> loaded.watch(system));
    Duration sweep = settings.connections().sweepInterval();
    this.sweepTask =
        system
            .scheduler()
            .scheduleWithFixedDelay(
                sweep,
                sweep,
                () -> {
                  parts.clients.sweep();
                  server.sweep();
                },
                system
                    .dispatchers()
                    .lookup(DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher")));
  }

  /** Starts an ingress that serves only generated routes. */
  public static CompletionStage<Ingress> start(
      ActorSystem<?> system,
      IngressSettings settings,
      Collection<? extends ExposedService<?>> services,
      IngressWiring wiring) {
    return start(system, settings, services, List.of(), wiring);
  }

  /** Starts an ingress whose only extensions are those on the class path. */
  public static CompletionStage<Ingress> start(
      ActorSystem<?> system,
      IngressSettings settings,
      Collection<? extends ExposedService<?>> services,
      List<Route> applicationRoutes,
      IngressWiring wiring) {
    return start(system, settings, services, applicationRoutes, List.of(), List.of(), wiring);
  }

  /**
   * Starts the ingress.
   *
   * @param applicationRoutes the application's Pekko HTTP routes, which receive the requests that
   *     match no route of a service
   * @param extensions the sources of further routes, in addition to those on the class path
   * @return a stage that completes when the port is bound, or fails with an exception whose message
   *     contains the address
   * @throws RouteException if the routes of two services conflict
   */
  public static CompletionStage<Ingress> start(
      ActorSystem<?> system,
      IngressSettings settings,
      Collection<? extends ExposedService<?>> services,
      List<Route> applicationRoutes,
      List<PlainHandler> handlers,
      List<? extends IngressExtension> extensions,
      IngressWiring wiring) {
    var parts =
        new IngressParts(
            system, settings, services, applicationRoutes, handlers, extensions, wiring);
    var admission =
        new ConnectionAdmission(
            system, settings.security(), parts.clients, wiring.observer(), wiring.ticker());
    IngressSettings.Listener listener = settings.listener();
    return parts
        .authorization
        .start(system)
        .thenCompose(fetched -> bind(parts, listener.port(), parts.server, admission, PORT_SETTING))
        .thenCompose(bound -> bindRedirect(parts, bound, admission))
        .whenComplete(
            (started, failure) -> {
              if (failure != null) {
                parts.authorization.close();
              }
            });
  }

  private static CompletionStage<Ingress> bindRedirect(
      IngressParts parts, HttpServer main, ConnectionAdmission admission) {
    OptionalInt port = parts.settings.listener().redirectPort();
    if (port.isEmpty()) {
      return CompletableFuture.completedFuture(new Ingress(parts, main, null));
    }
    HttpServerContext server = parts.redirectServer(main.localAddress().getPort());
    return bind(
            parts,
            port.getAsInt(),
            server,
            admission,
            "actormesh.ingress.tls.redirect-port to another port")
        .thenApply(redirect -> new Ingress(parts, main, redirect))
        .exceptionallyCompose(
            failure ->
                main.terminate(Duration.ZERO)
                    .thenCompose(closed -> CompletableFuture.failedFuture(failure)));
  }

  private static CompletionStage<HttpServer> bind(
      IngressParts parts,
      int port,
      HttpServerContext server,
      ConnectionAdmission admission,
      String setting) {
    String host = parts.settings.listener().host();
    return HttpServer.bind(parts.wiring.loops(), host, port, server, admission)
        .exceptionally(
            failure -> {
              throw new IllegalStateException(
                  "Failed to bind the HTTP ingress to "
                      + host
                      + ":"
                      + port
                      + ". The port may already be in use. Set "
                      + setting,
                  StageFailures.unwrap(failure));
            });
  }

  /** Validates the security settings against the routes of a node. */
  public static List<Finding> check(
      IngressSecurity security,
      Collection<? extends ExposedService<?>> services,
      List<GuardedRoute> handlers,
      RuleFindings.Destinations others) {
    List<Finding> findings = new ArrayList<>(Authenticator.check(security.auth()));
    findings.addAll(RuleFindings.check(security, GuardedRoutes.of(services, handlers), others));
    return findings;
  }

  /**
   * Replaces the routes, the access rules, the CORS settings and the sites' certificates.
   * Connections stay open, and running requests keep their routes. If this method throws, nothing
   * has changed.
   */
  public void reload(IngressSettings next, List<? extends IngressExtension> extensions) {
    IngressHandler handler = parts.newHandler(next, extensions);
    parts.tls.ifPresent(tls -> tls.replaceSites(next.listener().certificates()));
    parts.handler = handler;
  }

  /**
   * Describes the route that a request would match, without sending it.
   *
   * @throws IllegalArgumentException if the URL is invalid
   */
  public Map<String, String> explain(String method, String url, Map<String, String> headers) {
    return new RouteExplanation(parts).of(method, url, headers);
  }

  /** Returns the bound port. */
  public int port() {
    return server.localAddress().getPort();
  }

  /**
   * Returns a one-sentence warning for each problem that needs attention while the ingress is
   * running: a certificate that expires soon, or a failure to reload certificate files, key files
   * or a JWKS.
   */
  public List<NodeWarning> warnings() {
    List<NodeWarning> all = new ArrayList<>(parts.tls.map(IngressTls::warnings).orElse(List.of()));
    all.addAll(NodeWarning.ofAll(parts.authorization.warnings()));
    return all;
  }

  /**
   * Returns the maximum and current numbers of in-flight requests, connections and open streams.
   */
  public List<HardLimitUsage> limitUsage() {
    return List.of(
        HardLimitUsage.of(parts.limiter),
        new HardLimitUsage("ingress.max-connections", parts.clients.max(), connections()),
        HardLimitUsage.of(parts.streamLimit));
  }

  /** Returns a supplier of usage statistics for each memory budget of the ingress. */
  public List<Supplier<MemoryUsage>> memoryBudgets() {
    return List.of(parts.bodyBudget::usage, parts.buffers::usage);
  }

  /** Returns the number of in-flight requests. */
  public int inFlight() {
    return (int) parts.limiter.used();
  }

  /**
   * Returns the number of open connections, including connections that are being closed. This
   * method iterates over all connections.
   */
  public int connections() {
    return parts.clients.count();
  }

  /** Returns the number of open streams. */
  public int openStreams() {
    return streams.openCount();
  }

  /**
   * Starts draining. All requests are still served, but every HTTP/1.1 response has a {@code
   * Connection: close} header, and HTTP/2 clients receive a GOAWAY frame that rejects no streams.
   * Clients therefore stop using their connections before the ingress closes them. Open streams
   * continue for a separate grace period, and then end with an error that instructs the client to
   * reconnect.
   *
   * @return a stage that completes when the configured quiet period has elapsed
   */
  public CompletionStage<Done> drain() {
    parts.handler.routes().onDrain();
    server.startDrain();
    if (redirect != null) {
      redirect.startDrain();
    }
    streams.abortAfter(settings.stream().drainTimeout());
    CompletableFuture<Done> quietPeriodElapsed = new CompletableFuture<>();
    system
        .scheduler()
        .scheduleOnce(
            settings.drain().quietPeriod(),
            () -> quietPeriodElapsed.complete(Done.done()),
            system.executionContext());
    return quietPeriodElapsed;
  }

  /**
   * Stops the ingress. New connections and requests are no longer accepted, idle connections are
   * closed immediately, and HTTP/2 clients receive a GOAWAY frame. In-flight requests receive a
   * response if they complete before the deadline.
   *
   * @param hardDeadline the maximum time to wait for in-flight requests before closing their
   *     connections
   * @return a stage that completes when all connections are closed
   */
  public CompletionStage<Done> terminate(Duration hardDeadline) {
    parts.authorization.close();
    CompletionStage<Done> redirectClosed =
        redirect == null
            ? CompletableFuture.completedFuture(Done.done())
            : redirect.terminate(hardDeadline);
    return server
        .unbind()
        .thenCompose(unbound -> streams.end(hardDeadline))
        .thenCompose(server::terminate)
        .thenCompose(closed -> redirectClosed)
        .whenComplete(
            (closed, failure) -> {
              sweepTask.cancel();
              parts.handlerThreads.close();
            });
  }

  /** Calls {@link #drain} and then {@link #terminate} with the configured drain timeout. */
  public CompletionStage<Done> stop() {
    return drain().thenCompose(quiet -> terminate(settings.drain().timeout()));
  }
}
