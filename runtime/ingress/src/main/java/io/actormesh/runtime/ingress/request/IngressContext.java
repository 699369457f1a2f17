package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.auth.AccessRules;
import io.actormesh.runtime.auth.CredentialRejection;
import io.actormesh.runtime.auth.GuardedCall;
import io.actormesh.runtime.auth.GuardedRoute;
import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.ingress.form.FormReader;
import io.actormesh.runtime.ingress.form.Spool;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.throttle.share.SharedLimit;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** The parts of an ingress that its {@linkplain IngressExtension extensions} use. */
public final class IngressContext {

  private final ActorSystem<?> system;
  private final IngressSettings settings;
  private final IngressWiring wiring;
  private final List<ExposedService<?>> services;
  private final AccessRules accessRules;
  private final Map<String, Map<String, OperationRestrictions<?>>> restrictions;
  private final Map<String, BooleanSupplier> proxiedGrpcServices = new HashMap<>();

  public final RequestCompletion completion;
  public final RequestBody bodies;
  public final FormReader forms;
  public final OpenStreams streams;
  public final PriorityReserve reserve;
  public final CallHeaderParser headerParser;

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
    this.accessRules = new AccessRules(settings.security(), GuardedRoutes.of(services, handlers));
    this.restrictions = OperationRestrictions.of(services, wiring.ticker());
    this.completion = completion;
    this.bodies = bodies;
    this.forms =
        new FormReader(spool, bodies.maxDiscardedBytes(), settings.requests().bodyTimeout());

    this.streams = streams;
    this.reserve = new PriorityReserve(limiter);
    this.headerParser = new CallHeaderParser(settings);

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
   * Calls an operation for a client, if the access rules of all its routes permit the message.
   * Every route that calls a contract for a client must use this method.
   *
   * @param route the route that the request has matched, or null if it uses another protocol
   * @throws InvalidRequestException if the rules deny the call
   */
  public <C> CompletionStage<Object> call(
      RequestExchange exchange,
      @Nullable GuardedRoute route,
      ServiceContract<C> contract,
      Operation<C> operation,
      C message,
      CallOptions options) {
    var call =
        new GuardedCall(
            contract.name(),
            operation.name(),
            route,
            exchange.request.method() == HttpMethods.HEAD,
            message,
            options.entityKey());
    if (!accessRules.isEmpty() && !accessRules.of(call).allows(exchange.effectiveCaller())) {
      throw new InvalidRequestException(recordDenial(exchange));
    }
    if (operation.streamsReply() || operation.streamsArgument()) {
      exchange.streamCall = call;
    }
    return wiring.gateway().call(contract, operation, message, options);
  }

  /** Counts a call that the access rules deny, and returns its problem. */
  public ProblemDetails recordDenial(RequestExchange exchange) {
    boolean anonymous = !exchange.challenges.isEmpty();
    var reason = anonymous ? CredentialRejection.MISSING : CredentialRejection.FORBIDDEN;
    wiring.observer().onRejected(reason.label());
    return ProblemDetails.of(
        anonymous ? FailureCode.UNAUTHENTICATED : FailureCode.FORBIDDEN, reason.message());
  }

  /** Returns whether a rule or a route option can deny a call that is bound to a request. */
  public boolean restrictsBoundCalls() {
    return !accessRules.isEmpty() || !restrictions.isEmpty();
  }

  /** Returns the route options that restrict the bound calls of an operation, or null. */
  public @Nullable OperationRestrictions<?> restrictions(String service, String operation) {
    return restrictions.getOrDefault(service, Map.of()).get(operation);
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
