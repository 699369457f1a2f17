package io.actormesh.runtime.ingress.contract;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.ExposedRoutes;
import io.actormesh.runtime.ingress.contract.FormRequests.Upload;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.OpenStream;
import io.actormesh.runtime.ingress.request.OpenStreams;
import io.actormesh.runtime.ingress.request.Ranges;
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
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.javadsl.Source;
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
  private final FormRequests forms;
  private final RequestCompletion completion;
  private final StreamResponses responses;
  private final WebSocketHandler sockets;

  StreamRequestHandler(
      ExposedRoutes routes,
      OpenStreams openStreams,
      RequestBody bodies,
      RequestMessages messages,
      FormRequests forms,
      RequestCompletion completion,
      StreamResponses responses,
      WebSocketHandler sockets) {
    routes.services().forEach(service -> service.streams().forEach(streams::put));
    this.openStreams = openStreams;
    this.bodies = bodies;
    this.messages = messages;
    this.forms = forms;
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
      if (!stream.servesWebSockets()) {
        throw new InvalidRequestException(
            ProblemDetails.of(
                FailureCode.BAD_REQUEST,
                route.label()
                    + " does not support WebSockets, because it sends only a part of the reply. Use a plain HTTP request."));
      }
      return sockets.handle(exchange, match, route, stream, call);
    }
    boolean sendsFile = route.operation().streamsReply() && route.response().body().isPresent();
    if (exchange.request.method() == HttpMethods.HEAD && !sendsFile) {
      return handleHead(exchange, route);
    }
    Function<C, CompletionStage<Object>> untilResponse =
        sendsFile
            ? message ->
                thenCancelable(call.apply(message), reply -> responses.awaitFile(route, reply))
            : call;
    return route.operation().streamsArgument()
        ? handleStreamingArgument(exchange, match, route, stream, untilResponse)
        : handleStreamingReply(exchange, match, route, stream, untilResponse);
  }

  /** Continues a call with a stage whose cancellation still cancels the call. */
  private static CompletionStage<Object> thenCancelable(
      CompletionStage<Object> call, Function<Object, CompletionStage<Object>> next) {
    CompletableFuture<Object> result = call.thenCompose(next).toCompletableFuture();
    var unused = result.whenComplete((value, failure) -> call.toCompletableFuture().cancel(false));
    return result;
  }

  /**
   * Opens the stream of a request, and sets the factory of its response if the reply is a stream.
   */
  private OpenStream open(RequestExchange exchange, Route<?> route, RouteStream stream) {
    boolean streamsReply = route.operation().streamsReply();
    if (streamsReply && route.response().body().isEmpty()) {
      StreamMedia media = ContentNegotiation.choose(exchange.request.getHeaders());
      OpenStream elements = openStreams.open(exchange);
      exchange.responseFactory =
          reply -> responses.response(exchange, route, stream, media, elements, reply);
      return elements;
    }
    if (!streamsReply && route.request().content().isEmpty()) {
      return openStreams.open(exchange);
    }
    // A file has an end, so a drain waits for it as for any other request.
    OpenStream file = openStreams.openFinite(exchange, true);
    if (streamsReply) {
      exchange.responseFactory = reply -> responses.fileResponse(exchange, route, file, reply);
    }
    return file;
  }

  /**
   * Responds to a {@code HEAD} request with the headers of the corresponding {@code GET} request,
   * without opening a stream.
   */
  private CompletionStage<HttpResponse> handleHead(RequestExchange exchange, Route<?> route) {
    StreamMedia media = ContentNegotiation.choose(exchange.request.getHeaders());
    exchange.responseFactory =
        reply -> ContractConditions.apply(exchange, route, StreamResponses.headResponse(media), 0);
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
    Map<String, List<String>> parameters = parameters(match, route, stream, request);
    boolean json = route.request().content().isEmpty();
    messages.checkBody(route, request);
    if (json) {
      bodies.check(request, exchange.head);
    } else {
      forms.check(exchange, route);
    }
    OpenStream openStream = open(exchange, route, stream);
    return endOnFailure(
        openStream,
        () ->
            readAndCall(exchange, route, parameters, call)
                .handle((reply, failure) -> finishRequest(exchange, openStream, reply, failure)));
  }

  private <C> CompletionStage<Object> readAndCall(
      RequestExchange exchange,
      Route<C> route,
      Map<String, List<String>> parameters,
      Function<C, CompletionStage<Object>> call) {
    if (FormRequests.readsIncrementally(route)) {
      return forms.readIncrementally(exchange, route, parameters).thenCompose(call);
    }
    return bodies
        .readFully(exchange)
        .thenCompose(
            body -> {
              exchange.recordBytes(body.length);
              return route.request().content().isEmpty()
                  ? callForReply(exchange, route, body, parameters, call)
                  : forms.read(exchange, route, parameters, body).thenCompose(call);
            });
  }

  /**
   * Calls the service. A service that can seek receives the start of the requested range, and is
   * called again for the whole file if that range turns out not to apply.
   */
  private <C> CompletionStage<Object> callForReply(
      RequestExchange exchange,
      Route<C> route,
      byte[] body,
      Map<String, List<String>> parameters,
      Function<C, CompletionStage<Object>> call) {
    String component = route.ranges().offset().orElse(null);
    if (component == null) {
      return call.apply(messages.read(route, body, parameters));
    }
    LongFunction<CompletionStage<Object>> callAt =
        position -> {
          Map<String, List<String>> all = new HashMap<>(parameters);
          all.put(component, List.of(Long.toString(position)));
          return call.apply(messages.read(route, body, all));
        };
    long offset = Ranges.requestedOffset(exchange.request);
    return callAt
        .apply(offset)
        .thenCompose(
            file ->
                responses
                    .resumeAt(exchange, route, file, offset)
                    .<CompletionStage<Object>>map(CompletableFuture::completedFuture)
                    .orElseGet(() -> callAt.apply(0)));
  }

  private <C> CompletionStage<HttpResponse> handleStreamingArgument(
      RequestExchange exchange,
      RouteMatch match,
      Route<C> route,
      RouteStream stream,
      Function<C, CompletionStage<Object>> call) {
    HttpRequest request = exchange.request;
    Map<String, List<String>> parameters = parameters(match, route, stream, request);
    boolean ndjson = route.request().content().isEmpty();
    if (ndjson) {
      bodies.checkStream(request, exchange.head);
    } else {
      forms.check(exchange, route);
    }
    OpenStream openStream = open(exchange, route, stream);
    RequestBodyStream body = new RequestBodyStream(openStream);
    Function<Upload<C>, CompletionStage<HttpResponse>> send =
        upload ->
            body.replyOrBodyFailure(call.apply(upload.message()))
                .handle(
                    (reply, failure) ->
                        finishUpload(exchange, upload.discard(), openStream, reply, failure))
                .thenCompose(response -> response);
    return endOnFailure(
        openStream,
        () -> {
          bodies.reserveFields(exchange, 0);
          if (ndjson) {
            Source<Object, NotUsed> elements = body.elements(bodies, messages, exchange, route);
            C message = messages.read(route, NO_BODY, parameters, elements);
            exchange.bodyConsumed = true;
            completion.release(exchange);
            return send.apply(
                new Upload<>(
                    message,
                    () -> {
                      bodies.discardElements(request, elements);
                      return CompletableFuture.completedFuture(true);
                    }));
          }
          CompletionStage<Upload<C>> upload = body.file(forms, exchange, route, parameters);
          completion.release(exchange);
          return upload
              .thenCompose(send)
              .exceptionally(failure -> finishRequest(exchange, openStream, null, failure));
        });
  }

  private CompletionStage<HttpResponse> finishUpload(
      RequestExchange exchange,
      Supplier<CompletionStage<?>> discard,
      OpenStream openStream,
      @Nullable Object reply,
      @Nullable Throwable failure) {
    HttpResponse response = finishRequest(exchange, openStream, reply, failure);
    if (exchange.responseFactory != null && !exchange.hasFailed(response)) {
      return CompletableFuture.completedFuture(response);
    }
    CompletionStage<?> discarded = discard.get();
    openStream.end(StreamEnd.COMPLETED);
    return discarded.thenApply(done -> response);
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
