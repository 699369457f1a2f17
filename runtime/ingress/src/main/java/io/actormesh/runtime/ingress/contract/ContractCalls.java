package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.ingress.ExposedRoutes;
import io.actormesh.runtime.ingress.problem.Responses;
import io.actormesh.runtime.ingress.request.CallHeaderParser;
import io.actormesh.runtime.ingress.request.ClientByteLimit;
import io.actormesh.runtime.ingress.request.HttpSession;
import io.actormesh.runtime.ingress.request.IdempotencyKeyHeader;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.request.IngressWiring;
import io.actormesh.runtime.ingress.request.PriorityReserve;
import io.actormesh.runtime.ingress.request.RequestBody;
import io.actormesh.runtime.ingress.request.RequestCompletion;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.request.RequestHead;
import io.actormesh.runtime.ingress.route.Route;
import io.actormesh.runtime.ingress.route.RouteMatch;
import io.actormesh.runtime.stream.RequestStreams;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Decodes the message of a request to a contract's route, and calls the service. Thread-safe. */
final class ContractCalls {

  private final IngressContext context;
  private final IngressWiring wiring;
  private final PriorityReserve reserve;
  private final RequestBody bodies;
  private final CallHeaderParser headerParser;
  private final RequestCompletion completion;
  private final RequestMessages messages;
  private final FormRequests forms;
  private final StreamRequestHandler streams;

  ContractCalls(IngressContext context, ExposedRoutes routes, RequestMessages messages) {
    this.context = context;
    this.wiring = context.wiring();
    this.reserve = context.reserve;
    this.bodies = context.bodies;
    this.headerParser = context.headerParser;
    this.completion = context.completion;
    this.messages = messages;
    this.forms = new FormRequests(context, messages);
    IngressSettings settings = context.settings();
    var responses =
        new StreamResponses(
            context.system(), messages, completion, settings.stream(), wiring.ticker());
    var webSockets =
        new WebSocketHandler(
            settings, context.streams, messages, completion, responses, wiring.ticker());
    this.streams =
        new StreamRequestHandler(
            routes, context.streams, bodies, messages, forms, completion, responses, webSockets);
  }

  <C> CompletionStage<HttpResponse> serve(
      RequestExchange exchange, RouteMatch match, Route<C> route) {
    HttpRequest request = exchange.request;
    RequestHead head = exchange.head;
    RequestedOptions requested =
        new RequestedOptions(
            headerParser.deadline(head.deadline()), headerParser.priority(head.priority()));
    IdempotencyKeyHeader.apply(exchange, route);
    ClientByteLimit.check(
        exchange, route.contract().name(), requested.priority(), wiring.gateway());
    checkPriorityReserve(exchange, route, requested);
    Operation<C> operation = route.operation();
    if (operation.streamsArgument() && !head.webSocket()) {
      // The body and the call each have a timeout that progress restarts.
      exchange.client().disableTimeout();
      exchange.uploadDeadline =
          requested.deadline() == null
              ? wiring.gateway().deadline(route.contract().name(), operation.name())
              : requested.deadline();
      return streams.handle(
          exchange,
          match,
          route,
          message -> call(exchange, route, requested, paced(route, message)));
    }
    if (route.isStreaming()) {
      return streams.handle(
          exchange, match, route, message -> call(exchange, route, requested, message));
    }
    Map<String, List<String>> parameters = messages.parameters(route, match.values(), request);
    messages.checkBody(route, request);
    if (route.request().content().isPresent()) {
      forms.check(exchange, route);
    } else {
      // The type of a body that the route discards does not matter.
      bodies.check(request, head, route.method().takesBody());
    }
    if (FormRequests.readsIncrementally(route)) {
      return forms
          .readIncrementally(exchange, route, parameters)
          .thenCompose(
              message -> {
                checkPriorityReserve(exchange, route, requested);
                return call(exchange, route, requested, message);
              })
          .handle((reply, failure) -> completion.finish(exchange, reply, failure));
    }
    if (RequestBody.isBuffered(request)) {
      return send(exchange, route, parameters, requested, bodies.bytes(exchange))
          .handle((reply, failure) -> completion.finish(exchange, reply, failure));
    }
    return bodies
        .readFully(exchange)
        .thenCompose(
            body -> {
              checkPriorityReserve(exchange, route, requested);
              return send(exchange, route, parameters, requested, body);
            })
        .handle((reply, failure) -> completion.finish(exchange, reply, failure));
  }

  /** Declares to the call path that the ingress times the client of the message's stream. */
  private static <C> C paced(Route<C> route, C message) {
    Operation<C> operation = route.operation();
    var stream = operation.argument(message);
    return stream != null && RequestBodyStream.isPaced(route)
        ? operation.withArgument(message, RequestStreams.paced(stream))
        : message;
  }

  private void checkPriorityReserve(
      RequestExchange exchange, Route<?> route, RequestedOptions requested) {
    if (reserve.isInUse(exchange)) {
      reserve.rejectIfSheddable(
          wiring
              .gateway()
              .priority(
                  route.contract().name(),
                  route.operation().name(),
                  options(exchange, requested, null)));
    }
  }

  /** The deadline and priority that the client requested in its headers. */
  private record RequestedOptions(@Nullable Duration deadline, @Nullable Priority priority) {}

  private <C> CompletionStage<Object> send(
      RequestExchange exchange,
      Route<C> route,
      Map<String, List<String>> parameters,
      RequestedOptions requested,
      byte[] body) {
    exchange.recordBytes(body.length);
    if (exchange.record != null) {
      exchange.record.onBodyRead(body.length, wiring.ticker().nowNanos() - exchange.startedNanos);
    }
    return route.request().content().isEmpty()
        ? call(exchange, route, requested, messages.read(route, body, parameters))
        : forms
            .read(exchange, route, parameters, body)
            .thenCompose(message -> call(exchange, route, requested, message));
  }

  private <C> CompletionStage<Object> call(
      RequestExchange exchange, Route<C> route, RequestedOptions requested, C message) {
    if (route.response().readsMessage()) {
      exchange.message = message;
    }
    if (exchange.session == null) {
      // Create the sticky session only once per request. A WebSocket request can make many calls.
      exchange.session =
          HttpSession.of(
              exchange.request, wiring.sessions().apply(route.contract().name()), wiring.random());
    }
    Duration deadline =
        requested.deadline() == null
            ? null
            : exchange.remainingTime(requested.deadline(), wiring.ticker().nowNanos());
    CallOptions options = options(exchange, requested, deadline);
    if (exchange.request.getHeader(RequestHead.EXPLAIN).isPresent()) {
      // The handler has authorized the header. A request with it must never make the call.
      exchange.responseFactory = Responses::explanation;
      return CompletableFuture.completedFuture(
          wiring.gateway().explain(route.contract(), route.operation(), message, options));
    }
    return context.call(
        exchange, route.guarded(), route.contract(), route.operation(), message, options);
  }

  private CallOptions options(
      RequestExchange exchange, RequestedOptions requested, @Nullable Duration deadline) {
    return exchange.callOptions(
        deadline, requested.priority(), context.caller, wiring.baggage().get());
  }
}
