package io.actormesh.runtime.ingress.contract;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.ingress.ExposedRoutes;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.request.OpenStream;
import io.actormesh.runtime.ingress.request.OpenStreams;
import io.actormesh.runtime.ingress.request.RequestBody;
import io.actormesh.runtime.ingress.request.RequestCompletion;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.route.Route;
import io.actormesh.runtime.ingress.route.RouteMatch;
import io.actormesh.runtime.ingress.route.RouteStream;
import io.actormesh.runtime.ingress.stream.ContentNegotiation;
import io.actormesh.runtime.ingress.stream.StreamMedia;
import io.actormesh.runtime.telemetry.StreamEnd;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/**
 * Handles requests for streaming operations. Thread-safe.
 *
 * <p>A streaming request counts against the limit on in-flight requests until its response starts
 * or, if its argument is a stream, until the service is called. It counts against the limit on open
 * streams until its stream ends.
 */
final class StreamRequestHandler {

  private static final byte[] NO_BODY = {};

  private final IdentityHashMap<Route<?>, RouteStream> streams = new IdentityHashMap<>();
  private final OpenStreams openStreams;
  private final RequestBody bodies;
  private final RequestMessages messages;
  private final RequestCompletion completion;
  private final StreamResponses responses;
  private final WebSocketHandler sockets;

  StreamRequestHandler(
      ExposedRoutes routes,
      OpenStreams openStreams,
      RequestBody bodies,
      RequestMessages messages,
      RequestCompletion completion,
      StreamResponses responses,
      WebSocketHandler sockets) {
    routes.services().forEach(service -> service.streams().forEach(streams::put));
    this.openStreams = openStreams;
    this.bodies = bodies;
    this.messages = messages;
    this.completion = completion;
    this.responses = responses;
    this.sockets = sockets;
  }

  /**
   * Handles a request and returns the response.
   *
   * @param call calls the service with the request's message
   * @throws InvalidRequestException if the request is rejected before its body is read
   */
  <C> CompletionStage<HttpResponse> handle(
      RequestExchange exchange,
      RouteMatch match,
      Route<C> route,
      Function<C, CompletionStage<Object>> call) {
    RouteStream stream = requireNonNull(streams.get(route));
    if (exchange.head.webSocket() && exchange.request.method() == HttpMethods.GET) {
      return sockets.handle(exchange, match, route, stream, call);
    }
    if (exchange.request.method() == HttpMethods.HEAD) {
      return handleHead(exchange);
    }
    return route.operation().streamsArgument()
        ? handleStreamingArgument(exchange, match, route, stream, call)
        : handleStreamingReply(exchange, match, route, stream, call);
  }

  /**
   * Responds to a {@code HEAD} request with the headers of the corresponding {@code GET} request,
   * without opening a stream.
   */
  private CompletionStage<HttpResponse> handleHead(RequestExchange exchange) {
    StreamMedia media = ContentNegotiation.choose(exchange.request.getHeaders());
    exchange.responseFactory = reply -> StreamResponses.headResponse(media);
    return CompletableFuture.completedFuture(
        completion.finish(exchange, NotUsed.getInstance(), null));
  }

  private <C> CompletionStage<HttpResponse> handleStreamingReply(
      RequestExchange exchange,
      RouteMatch match,
      Route<C> route,
      RouteStream stream,
      Function<C, CompletionStage<Object>> call) {
    HttpRequest request = exchange.request;
    StreamMedia media = ContentNegotiation.choose(request.getHeaders());
    Map<String, List<String>> parameters = parameters(match, route, stream, request);
    messages.checkBody(route, request);
    bodies.check(request, exchange.head);
    OpenStream openStream = openStreams.open(exchange);
    exchange.responseFactory =
        reply -> responses.response(exchange, route, stream, media, openStream, reply);
    return endOnFailure(
        openStream,
        () ->
            bodies
                .readFully(exchange)
                .thenCompose(
                    body -> {
                      exchange.recordBytes(body.length);
                      return call.apply(messages.read(route, body, parameters));
                    })
                .handle((reply, failure) -> finishRequest(exchange, openStream, reply, failure)));
  }

  private <C> CompletionStage<HttpResponse> handleStreamingArgument(
      RequestExchange exchange,
      RouteMatch match,
      Route<C> route,
      RouteStream stream,
      Function<C, CompletionStage<Object>> call) {
    HttpRequest request = exchange.request;
    boolean streamsReply = route.operation().streamsReply();
    StreamMedia media = streamsReply ? ContentNegotiation.choose(request.getHeaders()) : null;
    Map<String, List<String>> parameters = parameters(match, route, stream, request);
    bodies.checkStream(request, exchange.head);
    OpenStream openStream = openStreams.open(exchange);
    if (media != null) {
      exchange.responseFactory =
          reply -> responses.response(exchange, route, stream, media, openStream, reply);
    }
    return endOnFailure(
        openStream,
        () -> {
          RequestBodyStream upload =
              new RequestBodyStream(bodies, messages, exchange, route, openStream);
          C message = messages.read(route, NO_BODY, parameters, upload.elements());
          exchange.bodyConsumed = true;
          completion.release(exchange);
          return upload
              .replyOrBodyFailure(call.apply(message))
              .handle(
                  (reply, failure) -> finishUpload(exchange, upload, openStream, reply, failure));
        });
  }

  private HttpResponse finishUpload(
      RequestExchange exchange,
      RequestBodyStream upload,
      OpenStream openStream,
      @Nullable Object reply,
      @Nullable Throwable failure) {
    HttpResponse response = finishRequest(exchange, openStream, reply, failure);
    if (exchange.responseFactory == null || exchange.hasFailed(response)) {
      upload.discardRemaining();
      openStream.end(StreamEnd.COMPLETED);
    }
    return response;
  }

  private HttpResponse finishRequest(
      RequestExchange exchange,
      OpenStream openStream,
      @Nullable Object reply,
      @Nullable Throwable failure) {
    HttpResponse response = completion.finish(exchange, reply, failure);
    if (exchange.hasFailed(response)) {
      OpenStream.Abort abort = openStream.abortReason();
      openStream.end(abort == null ? StreamEnd.REFUSED : abort.end());
    }
    return response;
  }

  /**
   * Returns the path and query parameters, including the resume position from the {@code
   * Last-Event-ID} header.
   */
  private Map<String, List<String>> parameters(
      RouteMatch match, Route<?> route, RouteStream stream, HttpRequest request) {
    Map<String, List<String>> parameters = messages.parameters(route, match.values(), request);
    return withLastEventId(stream, request, parameters);
  }

  /**
   * Returns the parameters with the resume position from the {@code Last-Event-ID} header. The
   * header overrides the URL parameter, because a reconnecting client reuses its original URL.
   */
  static Map<String, List<String>> withLastEventId(
      RouteStream stream, HttpRequest request, Map<String, List<String>> parameters) {
    Optional<HttpHeader> header =
        stream.lastEventId().isEmpty() ? Optional.empty() : request.getHeader("Last-Event-ID");
    if (header.isEmpty() || header.get().value().isEmpty()) {
      return parameters;
    }
    Map<String, List<String>> all = new HashMap<>(parameters);
    all.put(stream.lastEventId().get(), List.of(header.get().value()));
    return all;
  }

  static <T> T endOnFailure(OpenStream openStream, Supplier<T> step) {
    try {
      return step.get();
    } catch (Throwable failure) {
      openStream.end(StreamEnd.REFUSED);
      throw failure;
    }
  }
}
