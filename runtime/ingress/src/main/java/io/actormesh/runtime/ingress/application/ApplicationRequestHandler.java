package io.actormesh.runtime.ingress.application;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.client.RequestScope;
import io.actormesh.runtime.ingress.observe.IngressObserver;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.request.AttachedRequest;
import io.actormesh.runtime.ingress.request.AttachedRoute;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.IngressWiring;
import io.actormesh.runtime.ingress.request.RequestExchange;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Admits requests to the application's Pekko HTTP routes. Thread-safe. */
public final class ApplicationRequestHandler {

  private final ApplicationRoutes routes;
  private final IngressWiring wiring;
  private final ApplicationExchange.Shared shared;
  private final String caller;

  public ApplicationRequestHandler(ApplicationRoutes routes, IngressContext context) {
    this.routes = routes;
    this.wiring = context.wiring();
    this.shared =
        new ApplicationExchange.Shared(
            context.settings(), wiring.ticker(), context.bodies, context.completion);
    this.caller = context.caller;
  }

  /**
   * Returns the route for a request that no other route matches.
   *
   * @param unmatched the error to report if the application's routes do not know the path, or null
   *     to respond with Pekko's 404
   */
  public AttachedRoute route(@Nullable InvalidRequestException unmatched) {
    return new AttachedRoute() {
      @Override
      public String label() {
        return IngressObserver.APPLICATION;
      }

      @Override
      public CompletionStage<HttpResponse> handle(AttachedRequest request) {
        return run(request, unmatched);
      }
    };
  }

  private CompletionStage<HttpResponse> run(
      AttachedRequest attached, @Nullable InvalidRequestException unmatched) {
    RequestExchange exchange = attached.exchange;
    ApplicationExchange request =
        new ApplicationExchange(exchange, shared, scopes(exchange, attached.priority()));
    request.reserveBodyMemory();
    return routes.handle(request, attached.timeout(), unmatched);
  }

  /** Returns a function that creates the request's scope for a given deadline. */
  private ApplicationExchange.Scopes scopes(RequestExchange exchange, @Nullable Priority priority) {
    var baggage = exchange.baggage(wiring.baggage().get());
    int flow = exchange.flow();
    return (deadlineNanos, awaited) ->
        new RequestScope(
            new CallContext(
                "",
                "",
                caller,
                priority == null ? Priority.NORMAL : priority,
                deadlineNanos,
                1,
                exchange.trace,
                exchange.identity,
                baggage,
                null,
                exchange.inherited()),
            priority != null,
            flow,
            awaited);
  }
}
