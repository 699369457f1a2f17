package io.actormesh.runtime.ingress.server;

import io.actormesh.runtime.host.dispatch.WorkerPool;
import io.actormesh.runtime.http.IngressTls;
import io.actormesh.runtime.ingress.ExposedRoutes;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.ingress.application.ApplicationRoutes;
import io.actormesh.runtime.ingress.application.ForwardedRequests;
import io.actormesh.runtime.ingress.application.HandlerTable;
import io.actormesh.runtime.ingress.application.PlainHandler;
import io.actormesh.runtime.ingress.application.PlainHandlers;
import io.actormesh.runtime.ingress.cluster.ClusterIngress;
import io.actormesh.runtime.ingress.connection.ClientAddresses;
import io.actormesh.runtime.ingress.connection.ClientConnections;
import io.actormesh.runtime.ingress.connection.ConnectionCapacity;
import io.actormesh.runtime.ingress.form.Spool;
import io.actormesh.runtime.ingress.http.DateHeader;
import io.actormesh.runtime.ingress.http.FrameLimits;
import io.actormesh.runtime.ingress.http.HttpServerContext;
import io.actormesh.runtime.ingress.http.ProxyHeaderRejection;
import io.actormesh.runtime.ingress.http.WebSocketLimits;
import io.actormesh.runtime.ingress.proxy.HttpsRedirect;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.IngressExtension;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.request.IngressWiring;
import io.actormesh.runtime.ingress.request.OpenStreams;
import io.actormesh.runtime.ingress.request.RequestBody;
import io.actormesh.runtime.ingress.request.RequestCompletion;
import io.actormesh.runtime.ingress.request.StreamGuard;
import io.actormesh.runtime.memory.BufferBudget;
import io.actormesh.runtime.memory.DefaultLimits;
import io.actormesh.runtime.memory.MemoryBudget;
import io.actormesh.runtime.memory.ResourceLimits;
import io.actormesh.throttle.share.SharedLimit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.SystemMaterializer;
import org.jspecify.annotations.Nullable;

/** The components of an ingress, created before its port is bound. */
final class IngressParts {

  final ActorSystem<?> system;
  final IngressSettings settings;
  final IngressWiring wiring;
  final SharedLimit limiter;
  final SharedLimit streamLimit;
  final MemoryBudget bodyBudget;
  private final Spool spool;
  final BufferBudget buffers;
  final ClientConnections clients;
  final OpenStreams streams;
  final IngressAuthorization authorization;
  volatile IngressHandler handler;
  private final List<ExposedService<?>> services;
  private final ExposedRoutes exposed;
  private final List<Route> applicationRoutes;
  private final List<PlainHandler> handlers;
  final WorkerPool handlerThreads;
  final Optional<IngressTls> tls;
  final HttpServerContext server;

  IngressParts(
      ActorSystem<?> system,
      IngressSettings settings,
      Collection<? extends ExposedService<?>> services,
      List<Route> applicationRoutes,
      List<PlainHandler> handlers,
      List<? extends IngressExtension> extensions,
      IngressWiring wiring) {
    this.system = system;
    this.settings = settings;
    this.wiring = wiring;
    ResourceLimits jvm = ResourceLimits.ofJvm();
    var capacity =
        ConnectionCapacity.of(
            settings.connections().max(), jvm, settings.listener().tls().isPresent());
    int requests = DefaultLimits.ingressRequests(capacity.max());
    limiter = newLimit("ingress.max-in-flight", settings.requests().maxInFlight(), requests);
    int openStreams = DefaultLimits.ingressStreams(capacity.max());
    streamLimit = newLimit(OpenStreams.LIMIT, settings.stream().maxOpen(), openStreams);
    bodyBudget =
        new MemoryBudget(
            "request-bodies", jvm.requestBodies(), wiring.ticker(), wiring.observer()::onLimitHeld);
    spool =
        new Spool(
            settings.http().spool(), system.dispatchers().lookup(DispatcherSelector.blocking()));
    wiring.observer().registerSpool(spool::stats);
    buffers = new BufferBudget("ingress-buffers", jvm.ingressBuffers(), wiring.ticker());
    clients =
        new ClientConnections(
            settings.connections(), capacity, buffers, wiring.observer(), wiring.ticker());
    streams = new OpenStreams(streamLimit, wiring.ticker(), newStreamGuard());
    this.services = List.copyOf(services);
    this.applicationRoutes = applicationRoutes;
    this.handlers = List.copyOf(handlers);
    handlerThreads =
        new WorkerPool(
            "actormesh-http-handler",
            PlainHandlers.MAX_THREADS,
            system.dynamicAccess().classLoader());
    // A node that is killed, or whose start fails, does not terminate its ingress.
    var unused = system.getWhenTerminated().thenRun(handlerThreads::close);
    exposed = new ExposedRoutes(services);
    authorization = IngressAuthorization.of(system, settings.security(), wiring);
    handler = newHandler(settings, extensions);
    ClusterIngress clusters =
        extensions.stream()
            .filter(ClusterIngress.class::isInstance)
            .map(ClusterIngress.class::cast)
            .findAny()
            .orElse(null);
    tls =
        settings
            .listener()
            .tls()
            .map(
                files ->
                    IngressTls.load(
                        "ingress",
                        Stream.concat(Stream.of(files), settings.listener().certificates().stream())
                            .toList(),
                        settings.listener().http2(),
                        wiring.clock(),
                        clusters == null ? null : clusters::clientAuthorities));
    tls.ifPresent(loaded -> wiring.observer().registerCertificate(loaded::snapshot));
    server =
        serverContext(
            clusters == null ? this::handle : clusters.withHealthChecks(this::handle),
            tls.<Supplier<SSLEngine>>map(loaded -> loaded::newEngine).orElse(null));
  }

  private StreamGuard newStreamGuard() {
    return new StreamCredentials(
        () -> handler.streamCheck(),
        wiring.clock(),
        wiring.ticker(),
        system.dispatchers().lookup(DispatcherSelector.blocking()));
  }

  private CompletionStage<HttpResponse> handle(HttpRequest request) {
    return handler.handle(request);
  }

  /** Creates a handler, which shares the limits and the open streams with its predecessors. */
  IngressHandler newHandler(IngressSettings current, List<? extends IngressExtension> extensions) {
    IngressContext context = newContext(current);
    List<IngressExtension> all = new ArrayList<>(extensions);
    ServiceLoader.load(IngressExtension.class, IngressExtension.class.getClassLoader())
        .forEach(all::add);
    int limit = (int) limiter.limit();
    var application =
        applicationRoutes.isEmpty()
            ? null
            : new ApplicationRoutes(context, applicationRoutes, limit);
    return new IngressHandler(
        context,
        routeTable(context, all, application, handlers),
        authorization.authorizer(context, limit));
  }

  /** Returns the server for the cleartext port that redirects to HTTPS. */
  HttpServerContext redirectServer(int httpsPort) {
    IngressContext context = newContext(settings);
    var routes = routeTable(context, List.of(new HttpsRedirect(httpsPort)), null, List.of());
    return serverContext(new IngressHandler(context, routes, null)::handle, null);
  }

  private IngressContext newContext(IngressSettings current) {
    var completion = new RequestCompletion(limiter, wiring, current);
    var bodies =
        new RequestBody(current, materializer(), bodyBudget, completion, streams, wiring.ticker());
    var guarded = handlers.stream().map(handler -> handler.route().guarded()).toList();
    return new IngressContext(
        system, current, wiring, services, guarded, limiter, completion, bodies, streams, spool);
  }

  private RouteTable routeTable(
      IngressContext context,
      List<? extends IngressExtension> extensions,
      @Nullable ApplicationRoutes application,
      List<PlainHandler> served) {
    var plain =
        served.isEmpty()
            ? null
            : new PlainHandlers(
                context,
                handlerThreads,
                (int) limiter.limit(),
                new ForwardedRequests(this::handle));
    return new RouteTable(
        context, exposed, extensions, application, new HandlerTable(served), plain);
  }

  private HttpServerContext serverContext(
      Function<HttpRequest, CompletionStage<HttpResponse>> requests,
      @Nullable Supplier<SSLEngine> engines) {
    return new HttpServerContext(
        requests,
        settings.listener().http2(),
        settings.http().h2cUpgrade(),
        engines,
        settings.requests().timeout(),
        clients,
        settings.security().limits(),
        FrameLimits.of(
            settings.security().limits(),
            settings.http().maxConcurrentStreams(),
            (int) (limiter.limit() + streamLimit.limit()),
            wiring.ticker(),
            wiring.observer()),
        new WebSocketLimits(
            settings.stream().maxElement(),
            settings.stream().pingInterval(),
            settings.stream().writeTimeout(),
            settings.stream().minReadRate()),
        new ClientAddresses(settings.security().trustedProxies()),
        new ProxyHeaderRejection(wiring.ticker()),
        new DateHeader(wiring.clock()),
        materializer());
  }

  private Materializer materializer() {
    return SystemMaterializer.get(system).materializer();
  }

  private SharedLimit newLimit(String name, int configured, int auto) {
    boolean isDefault = configured == DefaultLimits.AUTO;
    return new SharedLimit(
        name, isDefault ? auto : configured, isDefault, wiring.observer()::onLimitHeld);
  }
}
