package io.actormesh.runtime.ingress.contract;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.ingress.connection.ClientAddresses;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.Cors;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.request.OpenStream;
import io.actormesh.runtime.ingress.request.RequestBody;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.route.RequestContent;
import io.actormesh.runtime.ingress.route.Route;
import io.actormesh.runtime.ingress.stream.ClientStreamException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.SystemMaterializer;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Decodes the messages of requests whose body is a form or a raw body. Thread-safe. */
final class FormRequests {
  /**
   * A message whose file is still arriving.
   *
   * @param discard discards the file if nothing reads it, and completes when a response can be sent
   */
  record Upload<C>(C message, Supplier<CompletionStage<?>> discard) {}

  private final RequestBody bodies;
  private final RequestMessages messages;
  private final IngressSettings settings;
  private final Materializer materializer;
  private final Cors cors;
  private final ClientAddresses proxies;

  FormRequests(IngressContext context, RequestMessages messages) {
    this.bodies = context.bodies;
    this.messages = messages;
    this.settings = context.settings();
    this.materializer = SystemMaterializer.get(context.system()).materializer();
    this.cors = new Cors(settings.security().cors());
    this.proxies = new ClientAddresses(settings.security().trustedProxies());
  }

  /** Rejects a request by its headers. */
  void check(RequestExchange exchange, Route<?> route) {
    // Unlike JSON, a page of any site can send such a body with the user's credentials.
    cors.requireAllowedOrigin(exchange.request, proxies);
    RequestContent content = route.request().content().orElseThrow();
    boolean needsParts = content.isForm() && route.operation().streamsArgument();
    String type = mediaType(exchange);
    boolean accepted =
        needsParts
            ? type.equals(RequestContent.MULTIPART)
            : content.accepts(type)
                || (exchange.request.entity().isKnownEmpty()
                    && exchange.client().contentType() == null);
    if (!accepted) {
      throw new InvalidRequestException(
          ProblemDetails.of(
              FailureCode.MEDIA_TYPE,
              "Unsupported Content-Type "
                  + type
                  + " (expected: "
                  + (needsParts
                      ? RequestContent.MULTIPART
                      : String.join(" or ", content.mediaTypes()))
                  + ")."));
    }
    bodies.checkUnparsed(
        exchange,
        route.request().bodyLimit(settings.requests().maxBody()),
        route.operation().streamsArgument());
  }

  private static String mediaType(RequestExchange exchange) {
    String header = exchange.client().contentType();
    return header == null
        ? "application/octet-stream"
        : header.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
  }

  /** Reads the message of a body that has arrived. */
  <C> CompletionStage<C> read(
      RequestExchange exchange, Route<C> route, Map<String, List<String>> parameters, byte[] body) {
    BodyValues values = new BodyValues(route, exchange.request);
    CompletionStage<?> parsed = CompletableFuture.completedFuture(values);
    if (!route.request().isForm()) {
      values.addRawBody(body, exchange.client().contentType());
    } else if (!mediaType(exchange).equals(RequestContent.MULTIPART)) {
      values.addUrlEncoded(body, exchange.client().contentType());
    } else {
      PartReader parts = multipart(exchange, Source.single(ByteString.fromArrayUnsafe(body)));
      parsed =
          new FormParts(parts, values, null, size -> {}, name -> false)
              .readFields()
              .whenComplete((file, failure) -> parts.cancel());
    }
    return parsed.thenApply(done -> messages.read(route, values, parameters, null));
  }

  /**
   * Reads a request up to the start of its streamed file.
   *
   * @param bodyFailure completed exceptionally if the rest of the body turns out to be invalid
   */
  <C> CompletionStage<Upload<C>> start(
      RequestExchange exchange,
      Route<C> route,
      Map<String, List<String>> parameters,
      OpenStream stream,
      CompletableFuture<Object> bodyFailure) {
    RequestContent content = route.request().content().orElseThrow();
    Source<ByteString, NotUsed> body =
        bodies.limitedBytes(exchange, route.request().bodyLimit(settings.requests().maxBody()));
    String file = route.operation().argumentName().orElseThrow();
    BodyValues values = new BodyValues(route, exchange.request);
    PartReader parts =
        content.isForm() ? multipart(exchange, body) : PartReader.ofRawBody(body, materializer);
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    Runnable discardRest =
        () -> {
          var unused =
              parts
                  .discard(bodies.maxDiscardedBytes(), settings.requests().bodyTimeout())
                  .whenComplete((done, failure) -> ended.complete(true));
        };
    // The body has one reader. A second one would take chunks from the middle of the file.
    AtomicBoolean claimed = new AtomicBoolean();
    Supplier<CompletionStage<?>> discard =
        () -> {
          if (claimed.compareAndSet(false, true)) {
            discardRest.run();
          }
          // Many clients lose a response that arrives while they are still sending.
          return ended.isDone() || bodyFailure.isDone()
              ? CompletableFuture.completedFuture(true)
              : bodies.withinTimeout(ended).exceptionally(timeout -> false);
        };
    exchange.bodyConsumed = true;
    FormParts form =
        new FormParts(
            parts,
            values,
            file,
            size -> bodies.reserveFields(exchange, size),
            name -> messages.ignoresField(route, values, parameters, name));
    CompletionStage<?> fields = CompletableFuture.completedFuture(values);
    if (content.isForm()) {
      fields = bodies.withinTimeout(form.readFields());
    } else {
      values.describeFile(file, null, exchange.client().contentType());
    }
    Source<Object, NotUsed> chunks =
        Source.<Object, FormParts>unfoldResourceAsync(
                () ->
                    claimed.compareAndSet(false, true)
                        ? CompletableFuture.completedFuture(form)
                        : CompletableFuture.failedFuture(
                            new ClientStreamException(
                                "The uploaded file is no longer available. Read it once, and reply afterward.")),
                rest ->
                    rest.nextChunk()
                        .exceptionally(
                            failure -> {
                              throw report(failure, bodyFailure);
                            })
                        .thenApply(chunk -> chunk.map(bytes -> toElement(bytes, stream))),
                rest -> {
                  discardRest.run();
                  return CompletableFuture.completedFuture(Done.done());
                })
            // Nothing blocks here, and the default dispatcher of this source would add a handoff.
            .withAttributes(PartReader.NO_LOGGING)
            .via(stream.throttle());
    return fields
        .thenApply(done -> new Upload<>(messages.read(route, values, parameters, chunks), discard))
        .whenComplete(
            (upload, failure) -> {
              if (failure != null) {
                var unused = discard.get();
              }
            });
  }

  private static Object toElement(ByteString chunk, OpenStream stream) {
    stream.recordElementReceived(chunk.size());
    // The server has copied these bytes for this request alone.
    return chunk.toArrayUnsafe();
  }

  /** Fails the request, and returns the failure of the service's stream. */
  private static ClientStreamException report(
      Throwable failure, CompletableFuture<Object> bodyFailure) {
    InvalidRequestException invalid = (InvalidRequestException) StageFailures.unwrap(failure);
    bodyFailure.completeExceptionally(invalid);
    return new ClientStreamException("Client stream failed: " + invalid.problem().detail());
  }

  private PartReader multipart(RequestExchange exchange, Source<ByteString, ?> body) {
    return PartReader.ofMultipart(
        body, requireNonNull(exchange.client().contentType()), materializer);
  }
}
