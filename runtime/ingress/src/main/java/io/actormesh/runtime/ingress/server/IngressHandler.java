package io.actormesh.runtime.ingress.server;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.ExposedRoutes;
import io.actormesh.runtime.ingress.application.ApplicationRequestHandler;
import io.actormesh.runtime.ingress.connection.ClientAddresses;
import io.actormesh.runtime.ingress.contract.ApiDocumentRoutes;
import io.actormesh.runtime.ingress.contract.RequestMessages;
import io.actormesh.runtime.ingress.contract.RouteCors;
import io.actormesh.runtime.ingress.contract.RouteCounters;
import io.actormesh.runtime.ingress.contract.StaticPage;
import io.actormesh.runtime.ingress.contract.StreamRequestHandler;
import io.actormesh.runtime.ingress.http.RejectedRequest;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.problem.Responses;
import io.actormesh.runtime.ingress.request.AttachedRequest;
import io.actormesh.runtime.ingress.request.AttachedRoute;
import io.actormesh.runtime.ingress.request.CallHeaderParser;
import io.actormesh.runtime.ingress.request.ClientByteLimit;
import io.actormesh.runtime.ingress.request.Cors;
import io.actormesh.runtime.ingress.request.HttpSession;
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
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/**
 * Handles every HTTP request by admitting, routing and authorizing it, decoding its message,
 * calling the service and creating the response. Each request is completed exactly once by {@link
 * RequestCompletion}, even if a step fails. Thread-safe.
 */
final class IngressHandler {

  /**
   * The header that requests an explanation of how the call would be routed, instead of making the
   * call.
   */
  static final String EXPLAIN_HEADER = "X-Mesh-Explain";

  private final IngressWiring wiring;
  private final ExposedRoutes routes;
  private final RouteCounters counters;
  private final PriorityReserve reserve;
  private final RequestBody bodies;
  private final RequestMessages messages;
  private final CallHeaderParser headerParser;
  private final RequestCompletion completion;
  private final @Nullable RequestAuthorizer authorizer;
  private final Cors cors;
  private final ClientAddresses addresses;
  private final int maxHeaders;
  private final int maxHeaderBytes;
  private final int maxUri;
  private final StreamRequestHandler streams;
  private final ApiDocumentRoutes pages;
  private final @Nullable ApplicationRequestHandler application;
  private final AttachedRoutes attached;
  private final IngressContext context;

  IngressHandler(
      IngressContext context,
      ExposedRoutes routes,
      RequestMessages messages,
      @Nullable RequestAuthorizer authorizer,
      StreamRequestHandler streams,
      AttachedRoutes attached,
      @Nullable ApplicationRequestHandler application) {
    IngressSettings settings = context.settings();
    this.context = context;
    this.attached = attached;
    this.application = application;
    this.wiring = context.wiring();
    this.routes = routes;
    this.counters = new RouteCounters(routes, wiring.observer());
    this.reserve = context.reserve;
    this.bodies = context.bodies;
    this.messages = messages;
    this.headerParser = context.headerParser;
    this.completion = context.completion;
    this.authorizer = authorizer;
    this.cors = new Cors(RouteCors.withRouteHeaders(settings.security().cors(), routes));
    this.addresses = new ClientAddresses(settings.security().trustedProxies());
    this.maxHeaders = settings.security().limits().headers();
    this.maxHeaderBytes = settings.security().limits().headerBytes();
    this.maxUri = settings.security().limits().uri();
    this.streams = streams;
    this.pages = new ApiDocumentRoutes(settings, routes, wiring.observer());
  }

  CompletionStage<HttpResponse> handle(HttpRequest request) {
    long now = wiring.ticker().nowNanos();
    RequestHead head = RequestHead.read(request, wiring.random(), wiring.baggage().get());
    RequestExchange exchange = new RequestExchange(request, head, now, addresses);
    RejectedRequest rejected = request.getAttribute(RejectedRequest.KEY).orElse(null);
    if (rejected != null) {
      exchange.rejectedLine = rejected.line();
      exchange.rejectedOrigin = rejected.origin();
    }
    if (wiring.records() != null) {
      wiring.records().begin(exchange);
    }
    try {
      // Add the CORS headers before any check can reject the request. Without them, a web page
      // cannot read the error response or its Retry-After header.
      if (cors.isEnabled() && cors.addResponseHeaders(exchange)) {
        return discardBodyAndRespond(exchange, completion.preflight(exchange));
      }
      checkParsed(rejected);
      checkHeaderLimits(head);
      String path = exchange.path();
      ProblemDetails irregular = request.getAttribute(RejectedRequest.UNLESS_PROXIED).orElse(null);
      checkUriLength(
          irregular == null
              ? path.length()
                  + request.getUri().rawQueryString().map(query -> query.length() + 1).orElse(0)
              : exchange.client().target().length());
      AttachedRoute attachedRoute = attached.match(exchange, path);
      if (attachedRoute != null
          && !isOverridden(attachedRoute, exchange, path)
          && (irregular == null || attachedRoute.acceptsIrregularTarget())) {
        return call(exchange, attachedRoute);
      }
      if (irregular != null) {
        exchange.client().markMalformed();
        throw new InvalidRequestException(irregular);
      }
      if (exchange.isGrpc()) {
        InvalidRequestException unknown = attached.unknownGrpcMethod(path);
        return application == null
            ? reject(exchange, attached.explain(exchange, unknown))
            : call(exchange, application.route(unknown));
      }
      if (request.method() == HttpMethods.OPTIONS) {
        return application != null && isApplicationOptions(request)
            ? call(exchange, application.route(null))
            : discardBodyAndRespond(exchange, completion.options(exchange, routes));
      }
      StaticPage page = pages.find(request);
      if (page != null) {
        return serve(exchange, page);
      }
      // Route and authorize before reading the body, so that the client does not upload a body for
      // a request that is rejected.
      RouteMatch match;
      try {
        match = route(exchange, path);
      } catch (InvalidRequestException unmatched) {
        int status = unmatched.problem().status();
        if (application == null || (status != 404 && status != 405)) {
          throw unmatched;
        }
        return call(exchange, application.route(status == 405 ? unmatched : null));
      }
      CompletionStage<?> pending =
          authorizer == null ? null : authorizer.authorize(exchange, match);
      return pending == null
          ? call(exchange, match, match.route())
          : pending
              .thenCompose(ignored -> call(exchange, match, match.route()))
              .exceptionallyCompose(failure -> reject(exchange, failure));
    } catch (InvalidRequestException invalid) {
      return reject(exchange, attached.explain(exchange, invalid));
    } catch (Throwable failure) {
      return reject(exchange, failure);
    }
  }

  private CompletionStage<HttpResponse> serve(RequestExchange exchange, StaticPage page) {
    CompletionStage<?> pending = authorizer == null ? null : authorizer.authorize(exchange);
    return pending == null
        ? discardBodyAndRespond(exchange, completion.page(exchange, page))
        : pending
            .thenCompose(
                ignored -> discardBodyAndRespond(exchange, completion.page(exchange, page)))
            .exceptionallyCompose(failure -> reject(exchange, failure));
  }

  /**
   * Returns whether an OPTIONS request refers neither to the server as a whole nor to the path of a
   * generated route.
   */
  private boolean isApplicationOptions(HttpRequest request) {
    String path = request.getUri().getPathString();
    return path.length() > 1 && routes.allow(path).isEmpty();
  }

  /**
   * Returns whether the route is a fallback, and a generated route or a page has the path. Pages
   * that describe no contract do not hide the pages of a proxied service.
   */
  private boolean isOverridden(AttachedRoute route, RequestExchange exchange, String path) {
    return route.isFallback()
        && !exchange.isGrpc()
        && (routes.hasPath(path)
            || (!context.services().isEmpty() && pages.find(exchange.request) != null));
  }

  private CompletionStage<HttpResponse> call(RequestExchange exchange, AttachedRoute route) {
    exchange.attached = route;
    completion.acquire(exchange);
    attached.begin(exchange, route);
    CompletionStage<?> pending = authorizer == null ? null : authorizer.authorize(exchange, route);
    return pending == null
        ? callAuthorized(exchange, route)
        : pending
            .thenComposeAsync(ignored -> callAuthorized(exchange, route), exchange.client().loop())
            .exceptionallyCompose(failure -> reject(exchange, failure));
  }

  private CompletionStage<HttpResponse> callAuthorized(
      RequestExchange exchange, AttachedRoute route) {
    if (exchange.request.getHeader(EXPLAIN_HEADER).isPresent()) {
      // A client that sends this header relies on the request having no effects.
      throw new InvalidRequestException(
          ProblemDetails.of(
              FailureCode.BAD_REQUEST,
              EXPLAIN_HEADER
                  + " is supported only by the HTTP routes of exposed services. Remove the header"
                  + " to send the request."));
    }
    return route.handle(new AttachedRequest(context, exchange, route));
  }

  private void checkParsed(@Nullable RejectedRequest rejected) {
    if (rejected != null) {
      if (rejected.framing()) {
        wiring.observer().onRejected("framing");
      }
      throw new InvalidRequestException(rejected.problem());
    }
  }

  private void checkHeaderLimits(RequestHead head) {
    if (head.count() > maxHeaders) {
      throw new InvalidRequestException(
          ProblemDetails.of(
                  FailureCode.HEADERS_TOO_LARGE,
                  "The request has "
                      + head.count()
                      + " headers, which exceeds the limit of "
                      + maxHeaders
                      + ".")
              .withLimit("ingress.max-headers", maxHeaders));
    }
    if (head.bytes() > maxHeaderBytes) {
      throw new InvalidRequestException(
          ProblemDetails.of(
                  FailureCode.HEADERS_TOO_LARGE,
                  "The request header size of "
                      + head.bytes()
                      + " bytes exceeds the limit of "
                      + maxHeaderBytes
                      + " bytes.")
              .withLimit("ingress.max-header-bytes", maxHeaderBytes));
    }
  }

  private void checkUriLength(int length) {
    if (length > maxUri) {
      throw new InvalidRequestException(
          ProblemDetails.of(
                  FailureCode.URI_TOO_LONG,
                  "The request URI length of "
                      + length
                      + " characters exceeds the limit of "
                      + maxUri
                      + ".")
              .withLimit("ingress.max-uri", maxUri));
    }
  }

  private RouteMatch route(RequestExchange exchange, String path) {
    HttpRequest request = exchange.request;
    RouteMatch match =
        exchange.head.webSocket() && request.method() == HttpMethods.GET
            ? routes.findForWebSocket(path)
            : routes.find(request.method(), path);
    exchange.route = match.route();
    exchange.entityKey = match.route().entityKey(match.values());
    completion.acquire(exchange);
    exchange.routeObserver = counters.of(match.route());
    if (exchange.record != null) {
      exchange.routeObserver = exchange.record.wrap(exchange.routeObserver);
    }
    exchange.routeObserver.begin();
    return match;
  }

  private <C> CompletionStage<HttpResponse> call(
      RequestExchange exchange, RouteMatch match, Route<C> route) {
    HttpRequest request = exchange.request;
    RequestHead head = exchange.head;
    RequestedOptions requested =
        new RequestedOptions(
            headerParser.deadline(head.deadline()), headerParser.priority(head.priority()));
    context.idempotencyKeys.apply(exchange, route);
    ClientByteLimit.check(
        exchange, route.contract().name(), requested.priority(), wiring.gateway());
    checkPriorityReserve(exchange, route, requested);
    if (route.isStreaming()) {
      return streams.handle(
          exchange, match, route, message -> call(exchange, route, requested, message));
    }
    Map<String, List<String>> parameters = messages.parameters(route, match.values(), request);
    messages.checkBody(route, request);
    bodies.check(request, head);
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

  private void checkPriorityReserve(
      RequestExchange exchange, Route<?> route, RequestedOptions requested) {
    if (reserve.isInUse(exchange)) {
      reserve.rejectIfSheddable(route, options(exchange, requested, null));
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
    return call(exchange, route, requested, messages.read(route, body, parameters));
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
    Optional<HttpHeader> explainHeader = exchange.request.getHeader(EXPLAIN_HEADER);
    return explainHeader.isPresent()
        ? explain(exchange, route, message, options, explainHeader.get().value())
        : exchange.withAuthorities(
            () -> wiring.gateway().call(route.contract(), route.operation(), message, options));
  }

  private CallOptions options(
      RequestExchange exchange, RequestedOptions requested, @Nullable Duration deadline) {
    return exchange.callOptions(
        deadline, requested.priority(), context.caller, wiring.baggage().get());
  }

  /**
   * Returns an explanation of how the call would be routed, if the client has admin credentials.
   * This method must never make the call.
   */
  private <C> CompletionStage<Object> explain(
      RequestExchange exchange,
      Route<C> route,
      C message,
      CallOptions options,
      String credentials) {
    return wiring
        .explainAuthorizer()
        .apply(credentials)
        .thenApply(
            authorized -> {
              if (!authorized) {
                throw new InvalidRequestException(
                    ProblemDetails.of(
                        FailureCode.FORBIDDEN,
                        "Explaining a request requires an admin token. Send the header "
                            + EXPLAIN_HEADER
                            + ": Bearer <token>."));
              }
              exchange.responseFactory = Responses::explanation;
              return wiring
                  .gateway()
                  .explain(route.contract(), route.operation(), message, options);
            });
  }

  private CompletionStage<HttpResponse> reject(RequestExchange exchange, Throwable failure) {
    HttpResponse response = completion.finish(exchange, null, failure);
    return exchange.bodyConsumed
        ? CompletableFuture.completedFuture(response)
        : discardBodyAndRespond(exchange, response);
  }

  /**
   * Returns a stage that completes with the response after any unread request body has been
   * discarded. A gRPC client gets the response immediately, because it may never end its request.
   */
  private CompletionStage<HttpResponse> discardBodyAndRespond(
      RequestExchange exchange, HttpResponse response) {
    return RequestBody.isBuffered(exchange.request) || exchange.isGrpc()
        ? CompletableFuture.completedFuture(response)
        : bodies.discard(exchange.request, exchange.head).thenApply(end -> response);
  }
}
