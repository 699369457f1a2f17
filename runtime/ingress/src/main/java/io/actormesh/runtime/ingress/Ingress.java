package io.actormesh.runtime.ingress;

import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.config.ProxyRouteSettings;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.http.IngressTls;
import io.actormesh.runtime.ingress.application.ApplicationRoutes;
import io.actormesh.runtime.ingress.auth.Authenticator;
import io.actormesh.runtime.ingress.auth.RuleFindings;
import io.actormesh.runtime.ingress.cluster.ClusterIngress;
import io.actormesh.runtime.ingress.connection.ClientConnections;
import io.actormesh.runtime.ingress.connection.ConnectionAdmission;
import io.actormesh.runtime.ingress.connection.ConnectionCapacity;
import io.actormesh.runtime.ingress.http.DateHeader;
import io.actormesh.runtime.ingress.http.FrameLimits;
import io.actormesh.runtime.ingress.http.HttpServer;
import io.actormesh.runtime.ingress.http.HttpServerContext;
import io.actormesh.runtime.ingress.http.ProxyHeaderRejection;
import io.actormesh.runtime.ingress.http.WebSocketLimits;
import io.actormesh.runtime.ingress.route.RouteTable;
import io.actormesh.runtime.ingress.stream.OpenStreams;
import io.actormesh.runtime.ingress.stream.StreamRequestHandler;
import io.actormesh.runtime.ingress.stream.StreamResponses;
import io.actormesh.runtime.ingress.stream.StreamShutdown;
import io.actormesh.runtime.ingress.stream.WebSocketHandler;
import io.actormesh.runtime.memory.BufferBudget;
import io.actormesh.runtime.memory.DefaultLimits;
import io.actormesh.runtime.memory.MemoryBudget;
import io.actormesh.runtime.memory.MemoryUsage;
import io.actormesh.runtime.memory.ResourceLimits;
import io.actormesh.runtime.telemetry.HardLimitUsage;
import io.actormesh.throttle.share.SharedLimit;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.SystemMaterializer;
import org.jetbrains.annotations.ApiStatus;

/**
 * The HTTP ingress of a node, which accepts requests from {@link #start} until {@link #terminate}.
 * It serves HTTP/1.1 and HTTP/2 (with prior knowledge or by upgrade) on a single port. Thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class Ingress {

  private final ActorSystem<?> system;
  private final IngressSettings settings;
  private final HttpServer server;
  private final SharedLimit limiter;
  private final ClientConnections clients;
  private final Cancellable sweepTask;
  private final IngressAuthorization authorization;
  private final StreamShutdown streams;
  private final Optional<IngressTls> tls;
  private final Budgets budgets;
  private final AttachedRoutes attached;

  private record Budgets(MemoryBudget bodies, BufferBudget buffers, SharedLimit streams) {}

  private Ingress(
      ActorSystem<?> system,
      IngressSettings settings,
      HttpServer server,
      SharedLimit limiter,
      ClientConnections clients,
      IngressAuthorization authorization,
      StreamShutdown streams,
      Optional<IngressTls> tls,
      Budgets budgets,
      AttachedRoutes attached) {
    this.attached = attached;
    this.budgets = budgets;
    this.system = system;
    this.settings = settings;
    this.server = server;
    this.limiter = limiter;
    this.clients = clients;
    this.streams = streams;
    this.tls = tls;
    Duration sweep = settings.connections().sweepInterval();
    this.sweepTask =
        system
            .scheduler()
            .scheduleWithFixedDelay(
                sweep,
                sweep,
                () -> {
                  clients.sweep();
                  server.sweep();
                },
                system.executionContext());
    this.authorization = authorization;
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
    return start(system, settings, services, applicationRoutes, List.of(), wiring);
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
      List<? extends IngressExtension> extensions,
      IngressWiring wiring) {
    ResourceLimits jvm = ResourceLimits.ofJvm();
    ConnectionCapacity capacity =
        ConnectionCapacity.of(
            settings.connections().max(), jvm, settings.listener().tls().isPresent());
    SharedLimit limiter =
        newLimit(
            "ingress.max-in-flight",
            settings.requests().maxInFlight(),
            DefaultLimits.ingressRequests(capacity.max()),
            wiring);
    SharedLimit streamLimit =
        newLimit(
            OpenStreams.LIMIT,
            settings.stream().maxOpen(),
            DefaultLimits.ingressStreams(capacity.max()),
            wiring);
    RequestMessages messages = new RequestMessages(settings);
    RequestCompletion completion = new RequestCompletion(limiter, wiring, messages, settings);
    Materializer materializer = SystemMaterializer.get(system).materializer();
    RouteTable routes = new RouteTable(services);
    IngressAuthorization authorization =
        IngressAuthorization.of(system, settings.security(), routes, wiring);
    Budgets budgets =
        new Budgets(
            new MemoryBudget(
                "request-bodies",
                jvm.requestBodies(),
                wiring.ticker(),
                wiring.observer()::onLimitHeld),
            new BufferBudget("ingress-buffers", jvm.ingressBuffers(), wiring.ticker()),
            streamLimit);
    RequestBody bodies = new RequestBody(settings, materializer, budgets.bodies(), completion);
    ClientConnections clients =
        new ClientConnections(
            settings.connections(),
            capacity,
            budgets.buffers(),
            wiring.observer(),
            wiring.ticker());
    OpenStreams streams = new OpenStreams(streamLimit, wiring.ticker());
    StreamResponses streamResponses =
        new StreamResponses(system, messages, completion, settings.stream(), wiring.ticker());
    WebSocketHandler webSockets =
        new WebSocketHandler(
            settings, streams, messages, completion, streamResponses, wiring.ticker());
    IngressContext context =
        new IngressContext(
            system, settings, wiring, services, limiter, completion, bodies, streams);
    AttachedRoutes attached = new AttachedRoutes(context, extensions);
    ApplicationRequestHandler application =
        applicationRoutes.isEmpty()
            ? null
            : new ApplicationRequestHandler(
                new ApplicationRoutes(
                    system,
                    applicationRoutes,
                    settings,
                    (int) limiter.limit(),
                    streams,
                    wiring.ticker()),
                context);
    IngressHandler ingress =
        new IngressHandler(
            context,
            routes,
            messages,
            authorization.authorizer(),
            new StreamRequestHandler(
                routes, streams, bodies, messages, completion, streamResponses, webSockets),
            attached,
            application);
    ClusterIngress clusters =
        extensions.stream()
            .filter(ClusterIngress.class::isInstance)
            .map(ClusterIngress.class::cast)
            .findAny()
            .orElse(null);
    Optional<IngressTls> tls =
        settings
            .listener()
            .tls()
            .map(
                files ->
                    IngressTls.load(
                        "ingress",
                        files,
                        settings.listener().http2(),
                        wiring.clock(),
                        clusters == null ? null : clusters::clientAuthorities));
    HttpServerContext server =
        new HttpServerContext(
            clusters == null ? ingress::handle : clusters.withHealthChecks(ingress::handle),
            settings.listener().http2(),
            settings.http().h2cUpgrade(),
            tls.<Supplier<SSLEngine>>map(loaded -> loaded::newEngine).orElse(null),
            settings.requests().timeout(),
            clients,
            settings.security().limits(),
            FrameLimits.of(
                settings.security().limits(),
                settings.http().maxConcurrentStreams(),
                (int) (limiter.limit() + streamLimit.limit()),
                wiring),
            new WebSocketLimits(
                settings.stream().maxElement(),
                settings.stream().pingInterval(),
                settings.stream().writeTimeout(),
                settings.stream().minReadRate()),
            new ClientAddresses(settings.security().trustedProxies()),
            new ProxyHeaderRejection(wiring.ticker()),
            new DateHeader(wiring.clock()),
            materializer);
    tls.ifPresent(loaded -> wiring.observer().registerCertificate(loaded::snapshot));
    ConnectionAdmission admission =
        new ConnectionAdmission(system, settings, clients, wiring.observer(), wiring.ticker());
    return authorization
        .start(system)
        .thenCompose(
            fetched ->
                HttpServer.bind(
                    wiring.loops(),
                    settings.listener().host(),
                    settings.listener().port(),
                    server,
                    admission))
        .handle(
            (bound, failure) -> {
              if (failure != null) {
                authorization.close();
                throw new CompletionException(bindFailure(settings, failure));
              }
              tls.ifPresent(loaded -> loaded.watch(system));
              StreamShutdown drain = new StreamShutdown(system, streams, wiring.ticker());
              return new Ingress(
                  system,
                  settings,
                  bound,
                  limiter,
                  clients,
                  authorization,
                  drain,
                  tls,
                  budgets,
                  attached);
            });
  }

  /**
   * Validates the security settings against the exposed services. Returns findings for problems
   * such as unreadable files and access rules that match no route.
   *
   * @param applicationRoutes whether the node also serves Pekko HTTP routes
   */
  public static List<Finding> check(
      IngressSecurity security,
      Collection<? extends ExposedService<?>> services,
      boolean applicationRoutes) {
    return check(security, services, applicationRoutes, List.of());
  }

  /** Validates the security settings of a node that also has proxy routes. */
  public static List<Finding> check(
      IngressSecurity security,
      Collection<? extends ExposedService<?>> services,
      boolean applicationRoutes,
      List<ProxyRouteSettings> proxied) {
    List<Finding> findings = new ArrayList<>(Authenticator.check(security.auth()));
    findings.addAll(
        new RuleFindings(security, ExposedService.guardedRoutes(services), applicationRoutes)
            .errors(proxied));
    return findings;
  }

  /**
   * Returns the bound address. If port 0 was configured, the address contains the ephemeral port
   * that was assigned.
   */
  public InetSocketAddress address() {
    return server.localAddress();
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
  public List<String> warnings() {
    List<String> all = new ArrayList<>(tls.map(IngressTls::warnings).orElse(List.of()));
    all.addAll(authorization.warnings());
    return all;
  }

  /**
   * Returns the maximum and current numbers of in-flight requests, connections and open streams.
   */
  public List<HardLimitUsage> limitUsage() {
    return List.of(
        HardLimitUsage.of(limiter),
        new HardLimitUsage("ingress.max-connections", clients.max(), connections()),
        HardLimitUsage.of(budgets.streams()));
  }

  /** Returns a supplier of usage statistics for each memory budget of the ingress. */
  public List<Supplier<MemoryUsage>> memoryBudgets() {
    return List.of(budgets.bodies()::usage, budgets.buffers()::usage);
  }

  /** Returns the number of in-flight requests. */
  public int inFlight() {
    return (int) limiter.used();
  }

  /**
   * Returns the number of open connections, including connections that are being closed. This
   * method iterates over all connections.
   */
  public int connections() {
    return clients.count();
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
    attached.onDrain();
    server.startDrain();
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
    authorization.close();
    return server
        .unbind()
        .thenCompose(unbound -> streams.end(hardDeadline))
        .thenCompose(server::terminate)
        .whenComplete((closed, failure) -> sweepTask.cancel());
  }

  /** Calls {@link #drain} and then {@link #terminate} with the configured drain timeout. */
  public CompletionStage<Done> stop() {
    return drain().thenCompose(quiet -> terminate(settings.drain().timeout()));
  }

  private static SharedLimit newLimit(String name, int configured, int auto, IngressWiring wiring) {
    boolean isDefault = configured == DefaultLimits.AUTO;
    return new SharedLimit(
        name, isDefault ? auto : configured, isDefault, wiring.observer()::onLimitHeld);
  }

  private static IllegalStateException bindFailure(IngressSettings settings, Throwable failure) {
    return new IllegalStateException(
        "Failed to bind the HTTP ingress to "
            + settings.listener().host()
            + ":"
            + settings.listener().port()
            + ". The port may already be in use. Set MESH_HTTP_PORT or actormesh.ingress.port to"
            + " another port, or to 0 for an ephemeral port",
        StageFailures.unwrap(failure));
  }
}
