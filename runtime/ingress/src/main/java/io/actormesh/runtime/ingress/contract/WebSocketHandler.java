package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.http.WebSocketMessage;
import io.actormesh.runtime.ingress.http.WebSocketStreams;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.request.OpenStream;
import io.actormesh.runtime.ingress.request.OpenStreams;
import io.actormesh.runtime.ingress.request.RequestCompletion;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.route.Route;
import io.actormesh.runtime.ingress.route.RouteBinding;
import io.actormesh.runtime.ingress.route.RouteMatch;
import io.actormesh.runtime.ingress.route.RouteMethod;
import io.actormesh.runtime.ingress.route.RouteStream;
import io.actormesh.runtime.ingress.stream.ClientStreamException;
import io.actormesh.runtime.ingress.stream.StreamSettings;
import io.actormesh.runtime.ingress.stream.WebSocketProtocols;
import io.actormesh.runtime.telemetry.StreamEnd;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/**
 * Serves streaming operations over WebSockets, with one element per text message. Thread-safe.
 *
 * <p>If the operation has no streaming argument, the upgrade waits for its reply, so that a failure
 * is reported as a normal HTTP error response. If the operation has a streaming argument, the
 * connection is upgraded without waiting for the reply.
 */
final class WebSocketHandler {

  private static final byte[] NO_BODY = {};

  /** The length of a {@code Sec-WebSocket-Key}, which is 16 bytes in Base64. */
  private static final int KEY_LENGTH = 24;

  private final OpenStreams openStreams;
  private final RequestMessages messages;
  private final RequestCompletion completion;
  private final StreamResponses responses;
  private final StreamSettings settings;

  private final Ticker ticker;

  WebSocketHandler(
      IngressSettings settings,
      OpenStreams openStreams,
      RequestMessages messages,
      RequestCompletion completion,
      StreamResponses responses,
      Ticker ticker) {
    this.openStreams = openStreams;
    this.messages = messages;
    this.completion = completion;
    this.responses = responses;
    this.settings = settings.stream();

    this.ticker = ticker;
  }

  /**
   * Handles a WebSocket upgrade request.
   *
   * @param call calls the service with the request's message
   * @throws InvalidRequestException if the request is rejected before the service is called
   */
  <C> CompletionStage<HttpResponse> handle(
      RequestExchange exchange,
      RouteMatch match,
      Route<C> route,
      RouteStream stream,
      Function<C, CompletionStage<Object>> call) {
    HttpRequest request = exchange.request;

    checkHandshake(exchange);
    WebSocketProtocols.select(request)
        .ifPresent(
            name -> exchange.addResponseHeader(RawHeader.create(WebSocketProtocols.HEADER, name)));
    // A handshake has no body, so all arguments come from the path and query, regardless of the
    // route's method.
    Set<String> query =
        Set.copyOf(RouteBinding.query(RouteMethod.GET, route.template(), route.operation()));
    Map<String, List<String>> parameters =
        StreamRequestHandler.withLastEventId(
            stream, request, messages.parameters(route, query, match.values(), request));
    OpenStream openStream = openStreams.open(exchange);
    return StreamRequestHandler.endOnFailure(
        openStream,
        () ->
            route.operation().streamsArgument()
                ? handleStreamingArgument(exchange, route, openStream, parameters, call)
                : handleStreamingReply(exchange, route, openStream, parameters, call));
  }

  private static void checkHandshake(RequestExchange exchange) {
    if (exchange.head.http2()) {
      throw invalid("WebSockets are supported only over HTTP/1.1.");
    }
    if (!exchange.request.entity().isKnownEmpty()) {
      throw invalid("A WebSocket handshake must not have a body.");
    }
    if (!headerValue(exchange, "Connection").toLowerCase(Locale.ROOT).contains("upgrade")
        || !headerValue(exchange, "Sec-WebSocket-Version").equals("13")
        || headerValue(exchange, "Sec-WebSocket-Key").length() != KEY_LENGTH) {
      throw invalid(
          "Invalid WebSocket handshake. The required headers are Connection: Upgrade,"
              + " Sec-WebSocket-Version: 13 and Sec-WebSocket-Key.");
    }
  }

  private static String headerValue(RequestExchange exchange, String header) {
    return exchange.request.getHeader(header).map(HttpHeader::value).orElse("");
  }

  private static InvalidRequestException invalid(String detail) {
    return new InvalidRequestException(ProblemDetails.of(FailureCode.BAD_REQUEST, detail));
  }

  private <C> CompletionStage<HttpResponse> handleStreamingReply(
      RequestExchange exchange,
      Route<C> route,
      OpenStream openStream,
      Map<String, List<String>> parameters,
      Function<C, CompletionStage<Object>> call) {
    exchange.responseFactory =
        reply -> {
          Source<Object, NotUsed> elements = StreamResponses.elements(reply);
          responses.abandonIfUnread(openStream, elements);
          Sink<WebSocketMessage, ?> in = incoming(route, openStream, false).to(Sink.ignore());
          return new WebSocketStreams(in, outgoing(exchange, route, openStream, elements))
              .response();
        };
    return call.apply(messages.read(route, NO_BODY, parameters))
        .handle((reply, failure) -> finishRequest(exchange, openStream, reply, failure));
  }

  private HttpResponse finishRequest(
      RequestExchange exchange,
      OpenStream openStream,
      @Nullable Object reply,
      @Nullable Throwable failure) {
    HttpResponse response = completion.finish(exchange, reply, failure);
    if (response.status().isFailure()) {
      OpenStream.Abort abort = openStream.abortReason();
      openStream.end(abort == null ? StreamEnd.REFUSED : abort.end());
    }
    return response;
  }

  private <C> CompletionStage<HttpResponse> handleStreamingArgument(
      RequestExchange exchange,
      Route<C> route,
      OpenStream openStream,
      Map<String, List<String>> parameters,
      Function<C, CompletionStage<Object>> call) {
    CompletableFuture<SinkQueueWithCancel<Object>> queue = new CompletableFuture<>();
    C message = messages.read(route, NO_BODY, parameters, elements(queue));
    completion.release(exchange);
    CompletionStage<Object> pendingReply = call.apply(message);
    Source<Object, NotUsed> elements =
        Source.completionStageSource(pendingReply.thenApply(reply -> elements(route, reply)))
            .watchTermination(
                (value, end) -> {
                  end.whenComplete((done, failure) -> cancelCall(pendingReply, queue));
                  return NotUsed.getInstance();
                });
    exchange.responseFactory =
        ignored -> {
          responses.abandonIfUnread(openStream, elements);
          Sink<WebSocketMessage, ?> in = incoming(route, openStream, true).to(queueSink(queue));
          return new WebSocketStreams(in, outgoing(exchange, route, openStream, elements))
              .response();
        };
    return CompletableFuture.completedFuture(
        finishRequest(exchange, openStream, NotUsed.getInstance(), null));
  }

  /**
   * Returns a source that pulls elements from the queue. {@code Source.asSubscriber} is unsuitable,
   * because its subscription timeout would require the service to run the source within seconds.
   */
  private static Source<Object, NotUsed> elements(
      CompletableFuture<SinkQueueWithCancel<Object>> queue) {
    return Source.unfoldResourceAsync(
            () -> queue,
            SinkQueueWithCancel::pull,
            materialized -> {
              materialized.cancel();
              return CompletableFuture.completedFuture(Done.done());
            })
        // Nothing here blocks, so each element need not pass through Pekko's default for resources,
        // the blocking dispatcher.
        .withAttributes(Attributes.none());
  }

  /** Returns a sink that materializes the queue, which buffers one element at a time. */
  private static Sink<Object, ?> queueSink(CompletableFuture<SinkQueueWithCancel<Object>> queue) {
    return Sink.<Object>queue()
        .withAttributes(Attributes.inputBuffer(1, 1))
        .mapMaterializedValue(queue::complete);
  }

  /**
   * Cancels the call and the request stream after the reply stream has completed, failed or been
   * canceled.
   */
  private static void cancelCall(
      CompletionStage<Object> pendingReply, CompletableFuture<SinkQueueWithCancel<Object>> queue) {
    if (pendingReply instanceof CompletableFuture<Object> future) {
      future.cancel(false);
    }
    queue.completeExceptionally(new ClientStreamException("The client disconnected"));
    var unused = queue.thenAccept(SinkQueueWithCancel::cancel);
  }

  /**
   * Returns a reply as a stream. A non-streaming reply becomes a single element, or an empty stream
   * if it is {@code Done} or {@code NotUsed}.
   */
  private static Source<Object, NotUsed> elements(Route<?> route, Object reply) {
    if (route.operation().streamsReply()) {
      return StreamResponses.elements(reply);
    }
    return reply instanceof Done || reply instanceof NotUsed
        ? Source.empty()
        : Source.single(reply);
  }

  private Flow<WebSocketMessage, Object, NotUsed> incoming(
      Route<?> route, OpenStream openStream, boolean acceptsElements) {
    int max = settings.maxElement();
    UnaryOperator<Object> limit = messages.newStreamCheck(route);
    WebSocketArgumentReader.MessageDecoder element =
        (json, number) -> {
          Object read = messages.readElement(route, json, "Message " + number);
          openStream.recordElementReceived(json.length);
          return limit.apply(read);
        };
    return Flow.of(WebSocketMessage.class)
        .via(new WebSocketArgumentReader(element, openStream, max, acceptsElements))
        .via(openStream.throttle());
  }

  private Source<byte[], NotUsed> outgoing(
      RequestExchange exchange,
      Route<?> route,
      OpenStream openStream,
      Source<Object, NotUsed> elements) {
    Function<Object, byte[]> json =
        route.operation().streamsReply()
            ? element -> messages.writeElement(route, element)
            : reply -> messages.write(route, reply);
    return elements
        .via(openStream.throttle())
        .viaMat(
            new WebSocketReplyWriter(
                json,
                exchange.head.requestId(),
                openStream,
                responses.problemMapper(exchange),
                settings,
                ticker),
            Keep.left());
  }
}
