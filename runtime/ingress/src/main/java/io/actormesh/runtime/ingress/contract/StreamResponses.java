package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.problem.Responses;
import io.actormesh.runtime.ingress.request.ConditionalResponses;
import io.actormesh.runtime.ingress.request.OpenStream;
import io.actormesh.runtime.ingress.request.Ranges;
import io.actormesh.runtime.ingress.request.RequestCompletion;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.route.ResponseCase;
import io.actormesh.runtime.ingress.route.ResponseContent;
import io.actormesh.runtime.ingress.route.Route;
import io.actormesh.runtime.ingress.route.RouteStream;
import io.actormesh.runtime.ingress.stream.JsonArrayEncoder;
import io.actormesh.runtime.ingress.stream.NdjsonEncoder;
import io.actormesh.runtime.ingress.stream.SseEncoder;
import io.actormesh.runtime.ingress.stream.StreamEncoder;
import io.actormesh.runtime.ingress.stream.StreamMedia;
import io.actormesh.runtime.ingress.stream.StreamSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.ResponseEntity;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds streamed responses. */
final class StreamResponses {

  private static final Logger LOG = LoggerFactory.getLogger(StreamResponses.class);

  /** The time after which a stream is abandoned if the HTTP server has not started to send it. */
  private static final Duration UNREAD_TIMEOUT = Duration.ofSeconds(10);

  // nginx and similar proxies buffer a response unless X-Accel-Buffering disables that.
  private static final List<HttpHeader> HEADERS =
      List.of(
          Responses.NO_CACHE,
          RawHeader.create("X-Accel-Buffering", "no"),
          RawHeader.create("Vary", "Accept"));

  private final ActorSystem<?> system;
  private final RequestMessages messages;
  private final RequestCompletion completion;
  private final StreamSettings settings;
  private final Ticker ticker;

  StreamResponses(
      ActorSystem<?> system,
      RequestMessages messages,
      RequestCompletion completion,
      StreamSettings settings,
      Ticker ticker) {
    this.system = system;
    this.messages = messages;
    this.completion = completion;
    this.settings = settings;
    this.ticker = ticker;
  }

  /** Returns a response with the headers of a stream and an empty body. */
  static HttpResponse headResponse(StreamMedia media) {
    return chunkedResponse(media, Source.empty());
  }

  /** Returns a response that streams the elements of a reply. */
  HttpResponse response(
      RequestExchange exchange,
      Route<?> route,
      RouteStream stream,
      StreamMedia media,
      OpenStream openStream,
      Object reply) {
    Source<Object, NotUsed> elements = elements(reply);
    abandonIfUnread(openStream, elements);
    StreamEncoder encoder = newEncoder(exchange, route, stream, media);
    HttpResponse whole =
        chunkedResponse(
            media,
            elements
                .via(openStream.throttle())
                .via(
                    new StreamBody(
                        encoder, openStream, problemMapper(exchange), settings, ticker)));
    HttpResponse selected = ContractConditions.apply(exchange, route, whole, 0);
    if (ConditionalResponses.dropsBody(whole, selected)) {
      openStream.abandon();
    }
    return selected;
  }

  /**
   * A streamed reply whose first element has been read, unless it is empty or no header needs it.
   *
   * @param offset the position in the file at which the elements start
   */
  private record File(@Nullable Object first, Source<Object, NotUsed> elements, long offset) {}

  /** Completes with the argument for {@link #fileResponse} when the headers of a file are known. */
  CompletionStage<Object> awaitFile(Route<?> route, Object reply) {
    if (!(reply instanceof Source)) {
      // The reply is the explanation of the request.
      return CompletableFuture.completedFuture(reply);
    }
    if (!route.response().readsReply()) {
      return CompletableFuture.completedFuture(new File(null, elements(reply), 0));
    }
    return elements(reply)
        .initialTimeout(settings.writeTimeout())
        .prefixAndTail(1)
        .runWith(Sink.head(), system)
        .handle(
            (start, failure) -> {
              if (failure != null) {
                Throwable cause = StageFailures.unwrap(failure);
                throw cause instanceof MeshFailure mesh
                    ? mesh
                    : new InvalidRequestException(serviceFailure(cause));
              }
              return new File(
                  start.first().isEmpty() ? null : start.first().get(0),
                  Source.from(start.first()).concat(start.second()),
                  0);
            });
  }

  /**
   * Returns a file that the service has started at an offset, or cancels it and returns empty if
   * the response does not start there. The file may have changed, or may end before the offset.
   */
  Optional<Object> resumeAt(RequestExchange exchange, Route<?> route, Object awaited, long offset) {
    if (offset == 0 || !(awaited instanceof File file)) {
      return Optional.of(awaited);
    }
    boolean resumes = false;
    try {
      ResponseCase only = route.response().cases().get(0);
      DeclaredHeaders headers = new DeclaredHeaders(exchange, route.response(), file.first());
      HttpResponse head = HttpResponse.create().withHeaders(headers.of(only));
      resumes = Ranges.startsAt(exchange.request, head, headers.length(only).orElse(0), offset);
    } finally {
      if (!resumes) {
        file.elements().runWith(Sink.cancelled(), system);
      }
    }
    return resumes
        ? Optional.of(new File(file.first(), file.elements(), offset))
        : Optional.empty();
  }

  /** Returns a response whose body is the concatenation of a reply's elements. */
  HttpResponse fileResponse(
      RequestExchange exchange, Route<?> route, OpenStream openStream, Object awaited) {
    File file = (File) awaited;
    abandonIfUnread(openStream, file.elements());
    ResponseContent content = route.response().body().orElseThrow();
    ResponseCase only = route.response().cases().get(0);
    DeclaredHeaders headers = new DeclaredHeaders(exchange, route.response(), file.first());
    ContentType type = headers.contentType(content);
    OptionalLong length = headers.length(only);
    Source<ByteString, NotUsed> bytes =
        file.elements()
            .map(element -> DeclaredHeaders.encode(content.value(element), type))
            .map(ByteString::fromArrayUnsafe);
    HttpResponse head =
        HttpResponse.create().withStatus(only.status()).withHeaders(headers.of(only));
    HttpResponse response =
        ContractConditions.apply(
            exchange,
            route,
            only.body().isEmpty() ? head : head.withEntity(entity(type, length, bytes)),
            file.offset());
    ResponseEntity selected = response.entity();
    if (selected.isStrict() || exchange.request.method() == HttpMethods.HEAD) {
      openStream.abandon();
      return response;
    }
    Source<ByteString, ?> body = selected.getDataBytes();
    if (length.isPresent() && response.status().intValue() == only.status()) {
      // A range has its own check.
      body = body.via(Ranges.requireLength(length.getAsLong()));
    }
    return response.withEntity(
        entity(
            type,
            selected.getContentLengthOption(),
            body.<Object>map(chunk -> chunk)
                .via(openStream.throttle())
                .via(new FileBody(openStream, problemMapper(exchange), settings, ticker))));
  }

  /** Sends an empty file in chunks, because its response could otherwise not be aborted. */
  private static ResponseEntity entity(
      ContentType type, OptionalLong length, Source<ByteString, ?> bytes) {
    return length.orElse(0) > 0
        ? HttpEntities.create(type, length.getAsLong(), bytes)
        : HttpEntities.createChunked(type, bytes);
  }

  @SuppressWarnings("unchecked") // The reply of a streaming operation is always a Source.
  static Source<Object, NotUsed> elements(Object reply) {
    return (Source<Object, NotUsed>) reply;
  }

  /**
   * Returns a function that converts the failure of a running stream to the problem details that
   * are sent to the client.
   */
  Function<Throwable, ProblemDetails> problemMapper(RequestExchange exchange) {
    return failure -> {
      boolean typed =
          failure instanceof MeshFailure
              || failure instanceof InvalidRequestException
              || failure instanceof CompletionException
              || failure instanceof Error;
      return completion.problem(
          exchange, typed ? failure : new InvalidRequestException(serviceFailure(failure)));
    };
  }

  /**
   * Abandons the stream if the HTTP server never runs it. The server silently drops a response
   * whose client has disconnected. A closed connection is detected immediately, and a timeout
   * covers all other cases.
   */
  void abandonIfUnread(OpenStream openStream, Source<Object, NotUsed> elements) {
    Cancellable timeout =
        system
            .scheduler()
            .scheduleOnce(UNREAD_TIMEOUT, openStream::abandon, system.executionContext());
    openStream.awaitReader(() -> elements.runWith(Sink.cancelled(), system), timeout);
  }

  private StreamEncoder newEncoder(
      RequestExchange exchange, Route<?> route, RouteStream stream, StreamMedia media) {
    Function<Object, byte[]> json = element -> messages.writeElement(route, element);
    String requestId = exchange.head.requestId();
    return switch (media) {
      case NDJSON, JSON_LINES -> new NdjsonEncoder(json, requestId);
      case EVENTS -> new SseEncoder(json, stream, requestId, settings.retry());
      case JSON_ARRAY -> new JsonArrayEncoder(json);
    };
  }

  private static HttpResponse chunkedResponse(StreamMedia media, Source<ByteString, NotUsed> body) {
    return HttpResponse.create()
        .withEntity(HttpEntities.createChunked(media.contentType(), body))
        .withHeaders(HEADERS);
  }

  /**
   * Logs an exception from the service and returns a generic problem, because the exception's
   * message must not be exposed to clients.
   */
  private static ProblemDetails serviceFailure(Throwable failure) {
    LOG.warn("The reply stream of a service failed", failure);
    return ProblemDetails.of(
        FailureCode.SERVICE_FAILED,
        "The service's reply stream failed. See this node's log for the cause.");
  }
}
