package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.ingress.auth.AccessRules;
import io.actormesh.runtime.ingress.auth.GuardedRoute;
import io.actormesh.runtime.ingress.form.FormReader;
import io.actormesh.runtime.ingress.form.Spool;
import io.actormesh.throttle.share.SharedLimit;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.SystemMaterializer;

/** The parts of an ingress that its {@linkplain IngressExtension extensions} use. */
public final class IngressContext {

  private final ActorSystem<?> system;
  private final IngressSettings settings;
  private final IngressWiring wiring;
  private final List<ExposedService<?>> services;
  private final AccessRules accessRules;
  private final Map<String, BooleanSupplier> proxiedGrpcServices = new HashMap<>();

  public final RequestCompletion completion;
  public final RequestBody bodies;
  public final FormReader forms;
  public final OpenStreams streams;
  public final PriorityReserve reserve;
  public final CallHeaderParser headerParser;
  public final IdempotencyKeyHeader idempotencyKeys;
  public final String caller;

  public IngressContext(
      ActorSystem<?> system,
      IngressSettings settings,
      IngressWiring wiring,
      Collection<? extends ExposedService<?>> services,
      List<GuardedRoute> handlers,
      SharedLimit limiter,
      RequestCompletion completion,
      RequestBody bodies,
      OpenStreams streams,
      Spool spool) {
    this.system = system;
    this.settings = settings;
    this.wiring = wiring;
    this.services = List.copyOf(services);
    this.accessRules =
        new AccessRules(settings.security(), ExposedService.guardedRoutes(services, handlers));
    this.completion = completion;
    this.bodies = bodies;
    this.forms =
        new FormReader(
            spool,
            SystemMaterializer.get(system).materializer(),
            bodies.maxDiscardedBytes(),
            settings.requests().bodyTimeout());
    this.streams = streams;
    this.reserve = new PriorityReserve(limiter);
    this.headerParser = new CallHeaderParser(settings);
    this.idempotencyKeys = new IdempotencyKeyHeader(wiring.observer());
    this.caller = MeshCaller.ingress(wiring.node());
  }

  public ActorSystem<?> system() {
    return system;
  }

  public IngressSettings settings() {
    return settings;
  }

  public IngressWiring wiring() {
    return wiring;
  }

  /** Returns the services that the node exposes. */
  public List<ExposedService<?>> services() {
    return services;
  }

  /** Announces a proxied gRPC service and its availability to the extensions that start later. */
  public void addProxiedGrpcService(String fullName, BooleanSupplier available) {
    proxiedGrpcServices.merge(
        fullName,
        available,
        (first, second) -> () -> first.getAsBoolean() || second.getAsBoolean());
  }

  /** Returns the availability of each proxied gRPC service, by its full name. */
  public Map<String, BooleanSupplier> proxiedGrpcServices() {
    return Map.copyOf(proxiedGrpcServices);
  }

  public AccessRules accessRules() {
    return accessRules;
  }

  /**
   * Returns a stage that completes with the response after any unread request body has been
   * discarded. A gRPC client gets the response immediately, because it may never end its request.
   */
  public CompletionStage<HttpResponse> afterDiscardingBody(
      RequestExchange exchange, HttpResponse response) {
    return exchange.bodyConsumed || RequestBody.isBuffered(exchange.request) || exchange.isGrpc()
        ? CompletableFuture.completedFuture(response)
        : bodies.discard(exchange.request, exchange.head).thenApply(end -> response);
  }

  /** Completes a request without reading its body. */
  public CompletionStage<HttpResponse> respond(RequestExchange exchange, HttpResponse response) {
    return afterDiscardingBody(exchange, completion.complete(exchange, response));
  }
}
