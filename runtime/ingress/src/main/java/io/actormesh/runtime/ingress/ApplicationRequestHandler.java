package io.actormesh.runtime.ingress;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.client.RequestScope;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.IngressObserver.RouteObserver;
import io.actormesh.runtime.ingress.application.ApplicationRoutes;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.throttle.Limiter;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Admits requests to the application's Pekko HTTP routes. Thread-safe. */
final class ApplicationRequestHandler {

  private final ApplicationRoutes routes;
  private final IngressWiring wiring;
  private final RouteObserver observer;
  private final CallHeaderParser headerParser;
  private final PriorityReserve reserve;
  private final ApplicationExchange.Shared shared;
  private final String caller;

  ApplicationRequestHandler(
      ApplicationRoutes routes,
      IngressSettings settings,
      IngressWiring wiring,
      Limiter limiter,
      RequestBody bodies,
      RequestCompletion completion) {
    this.routes = routes;
    this.wiring = wiring;
    this.observer = wiring.observer().route(IngressObserver.APPLICATION);
    this.headerParser = new CallHeaderParser(settings);
    this.reserve = new PriorityReserve(limiter, wiring.gateway());
    this.shared = new ApplicationExchange.Shared(settings, wiring.ticker(), bodies, completion);
    this.caller = MeshCaller.ingress(wiring.node());
  }

  /** Attributes the request to the application's routes in metrics and the access log. */
  void begin(RequestExchange exchange) {
    exchange.applicationRoute = true;
    exchange.routeObserver = exchange.record == null ? observer : exchange.record.wrap(observer);
    exchange.routeObserver.begin();
  }

  /**
   * Passes an authorized request to the routes. The returned stage never fails.
   *
   * @param methodNotAllowed the error to report if the routes do not know the path, or null if no
   *     generated route has this path either
   * @throws InvalidRequestException if the request is rejected before the routes run
   */
  CompletionStage<HttpResponse> handle(
      RequestExchange exchange, @Nullable InvalidRequestException methodNotAllowed) {
    if (exchange.request.getHeader(IngressHandler.EXPLAIN_HEADER).isPresent()) {
      // A client that sends this header relies on the request having no effects.
      throw new InvalidRequestException(
          ProblemDetails.of(
              FailureCode.BAD_REQUEST,
              IngressHandler.EXPLAIN_HEADER
                  + " is supported only by the routes of exposed services. Remove the header to"
                  + " send the request to the application's routes."));
    }
    Duration deadline = headerParser.deadline(exchange.head.deadline());
    Priority priority = headerParser.priority(exchange.head.priority());
    if (reserve.isInUse()) {
      reserve.rejectIfSheddable(priority);
    }
    ApplicationExchange request =
        new ApplicationExchange(exchange, shared, scopes(exchange, priority));
    request.reserveBodyMemory();
    return routes.handle(request, deadline, methodNotAllowed);
  }

  /** Returns a function that creates the request's scope for a given deadline. */
  private LongFunction<RequestScope> scopes(RequestExchange exchange, @Nullable Priority priority) {
    var baggage = BaggageHeaders.extract(exchange.head.baggageHeaders(), wiring.baggage().get());
    int flow = exchange.flow();
    return deadlineNanos ->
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
                baggage),
            priority != null,
            flow);
  }
}
