package io.actormesh.runtime.ingress.server;

import io.actormesh.runtime.http.IngressTls;
import io.actormesh.runtime.ingress.ExposedRoutes;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.ingress.application.ApplicationRequestHandler;
import io.actormesh.runtime.ingress.application.ApplicationRoutes;
import io.actormesh.runtime.ingress.cluster.ClusterIngress;
import io.actormesh.runtime.ingress.connection.ClientAddresses;
import io.actormesh.runtime.ingress.connection.ClientConnections;
import io.actormesh.runtime.ingress.connection.ConnectionCapacity;
import io.actormesh.runtime.ingress.http.DateHeader;
import io.actormesh.runtime.ingress.http.FrameLimits;
import io.actormesh.runtime.ingress.http.HttpServerContext;
import io.actormesh.runtime.ingress.http.ProxyHeaderRejection;
import io.actormesh.runtime.ingress.http.WebSocketLimits;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.IngressExtension;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.request.IngressWiring;
import io.actormesh.runtime.ingress.request.OpenStreams;
import io.actormesh.runtime.ingress.request.RequestBody;
import io.actormesh.runtime.ingress.request.RequestCompletion;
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
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.actor.typed.ActorSystem;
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
  final BufferBudget buffers;
  final ClientConnections clients;
  final OpenStreams streams;
  final IngressAuthorization authorization;
  final IngressHandler handler;
  final Optional<IngressTls> tls;
  final HttpServerContext server;

  IngressParts(
      ActorSystem<?> system,
      IngressSettings settings,
      Collection<? extends ExposedService<?>> services,
      List<Route> applicationRoutes,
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
    buffers = new BufferBudget("ingress-buffers", jvm.ingressBuffers(), wiring.ticker());
    clients =
        new ClientConnections(
            settings.connections(), capacity, buffers, wiring.observer(), wiring.ticker());
    streams = new OpenStreams(streamLimit, wiring.ticker());
    var routes = new ExposedRoutes(services);
    authorization = IngressAuthorization.of(system, settings.security(), wiring);
    var completion = new RequestCompletion(limiter, wiring, settings);
    var bodies = new RequestBody(settings, materializer(), bodyBudget, completion);
    var context =
        new IngressContext(
            system, settings, wiring, services, limiter, completion, bodies, streams);
    List<IngressExtension> all = new ArrayList<>(extensions);
    ServiceLoader.load(IngressExtension.class, IngressExtension.class.getClassLoader())
        .forEach(all::add);
    var application =
        applicationRoutes.isEmpty() ? null : applicationHandler(applicationRoutes, context);
    handler =
        new IngressHandler(
            context,
            new RouteTable(context, routes, all, application),
            authorization.authorizer(context));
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
                        files,
                        settings.listener().http2(),
                        wiring.clock(),
                        clusters == null ? null : clusters::clientAuthorities));
    tls.ifPresent(loaded -> wiring.observer().registerCertificate(loaded::snapshot));
    server = serverContext(handler, clusters);
  }

  private ApplicationRequestHandler applicationHandler(List<Route> routes, IngressContext context) {
    int limit = (int) limiter.limit();
    return new ApplicationRequestHandler(
        new ApplicationRoutes(system, routes, settings, limit, streams, wiring.ticker()), context);
  }

  private HttpServerContext serverContext(
      IngressHandler ingress, @Nullable ClusterIngress clusters) {
    return new HttpServerContext(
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
