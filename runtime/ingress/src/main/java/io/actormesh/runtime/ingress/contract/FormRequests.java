package io.actormesh.runtime.ingress.contract;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.form.BodyChunks;
import io.actormesh.runtime.ingress.form.FormParts;
import io.actormesh.runtime.ingress.form.FormReader;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.request.OpenStream;
import io.actormesh.runtime.ingress.request.RequestBody;
import io.actormesh.runtime.ingress.request.RequestCompletion;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.route.FieldKind;
import io.actormesh.runtime.ingress.route.RequestContent;
import io.actormesh.runtime.ingress.route.Route;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.apache.pekko.util.ByteString;

/** Decodes the messages of requests whose body is a form or a raw body. Thread-safe. */
final class FormRequests {
  /**
   * A message whose file is still arriving.
   *
   * @param discard discards the file if nothing reads it, and completes when a response can be sent
   */
  record Upload<C>(C message, Supplier<CompletionStage<?>> discard) {}

  private final IngressContext context;
  private final RequestBody bodies;
  private final FormReader forms;
  private final RequestCompletion permits;
  private final RequestMessages messages;
  private final IngressSettings settings;
  private final Ticker ticker;

  FormRequests(IngressContext context, RequestMessages messages) {
    this.context = context;
    this.bodies = context.bodies;
    this.forms = context.forms;
    this.permits = context.completion;
    this.messages = messages;
    this.settings = context.settings();
    this.ticker = context.wiring().ticker();
  }

  /** Rejects a request by its headers. */
  void check(RequestExchange exchange, Route<?> route) {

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
        bodyLimit(route),
        route.operation().streamsArgument() || readsIncrementally(route));
  }

  private OptionalLong bodyLimit(Route<?> route) {
    return route.request().bodyLimit(settings.requests().maxBody());
  }

  private static String mediaType(RequestExchange exchange) {
    String header = exchange.client().contentType();
    return header == null
        ? "application/octet-stream"
        : header.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
  }

  /** Returns whether a route's body needs {@link #readIncrementally}, because it may be large. */
  static boolean readsIncrementally(Route<?> route) {
    return route
        .request()
        .content()
        .filter(content -> content.maxBytes().isPresent() || route.hasFormFiles())
        .isPresent();
  }

  /** Reads the message of a body that has arrived, and that has no {@code FormFile}. */
  <C> CompletionStage<C> read(
      RequestExchange exchange, Route<C> route, Map<String, List<String>> parameters, byte[] body) {
    BodyValues values = new BodyValues(route, exchange.request);
    CompletionStage<?> parsed = CompletableFuture.completedFuture(values);
    if (isMultipart(exchange, route)) {
      BodyChunks bytes = BodyChunks.of(ByteString.fromArrayUnsafe(body));
      parsed = readParts(exchange, bytes, values, size -> {}).form().thenAccept(values::addAll);
    } else {
      values.addBody(body, exchange.client().contentType());
    }
    return parsed.thenApply(done -> decode(exchange, route, values, parameters));
  }

  /**
   * Reads the message of a body as it arrives, and spools its large files until the request ends.
   * The request holds no concurrency permit meanwhile, so that slow uploads block no other request.
   */
  <C> CompletionStage<C> readIncrementally(
      RequestExchange exchange, Route<C> route, Map<String, List<String>> parameters) {
    BodyValues values = new BodyValues(route, exchange.request);
    OptionalLong fieldLimit = fieldLimit(route);
    LongConsumer reserve = bytes -> bodies.reserveForm(exchange, bytes, fieldLimit);
    reserve.accept(0);
    if (route.hasFormFiles()) {
      checkRoom(exchange, route);
    }
    AtomicLong size = new AtomicLong();
    BodyChunks body = meteredChunks(exchange, bodyLimit(route), size);
    String type = exchange.client().contentType();
    exchange.bodyConsumed = true;
    permits.release(exchange);
    FormReader.Reading<?> reading;
    CompletionStage<?> added;
    if (isMultipart(exchange, route)) {
      var parts = readParts(exchange, body, values, reserve);
      reading = parts;
      added = parts.form().thenAccept(values::addAll);
    } else if (route.hasFormFiles() && !route.request().isForm()) {
      var raw = forms.readFile(body, type, reserve);
      reading = raw;
      added =
          raw.form().thenAccept(form -> form.forEachFile((name, file) -> values.addRawFile(file)));
    } else {
      var whole = forms.readBytes(body, reserve);
      reading = whole;
      added = whole.form().thenAccept(all -> values.addBody(all, type));
    }
    exchange.releaseWithBody(reading.release());
    return added.thenApply(
        done -> {
          if (exchange.record != null) {
            exchange.record.onBodyRead(size.get(), ticker.nowNanos() - exchange.startedNanos);
          }
          permits.acquire(exchange);
          return decode(exchange, route, values, parameters);
        });
  }

  private BodyChunks meteredChunks(RequestExchange exchange, OptionalLong limit, AtomicLong size) {
    ByteString whole = bodies.whole(exchange, limit);
    if (whole == null) {
      return bodies.chunks(
          exchange.metered(bodies.limitedBytes(exchange, limit, () -> true), size));
    }
    size.set(whole.size());
    exchange.recordBytes(whole.size());
    return BodyChunks.of(whole);
  }

  private <C> C decode(
      RequestExchange exchange,
      Route<C> route,
      BodyValues values,
      Map<String, List<String>> parameters) {
    bodies.reserveJsonFields(exchange, values.parts.json().values());
    return messages.read(route, values, parameters, null);
  }

  private static boolean isMultipart(RequestExchange exchange, Route<?> route) {
    return route.request().isForm() && FormReader.isMultipart(exchange.client().contentType());
  }

  private FormReader.Reading<FormParts> readParts(
      RequestExchange exchange, BodyChunks body, BodyValues values, LongConsumer reserve) {
    return forms.readParts(
        body, requireNonNull(exchange.client().contentType()), values::storageOf, reserve);
  }

  /**
   * Returns the limit of the parts in memory, which {@code maxBody} raises only for a byte array.
   */
  private static OptionalLong fieldLimit(Route<?> route) {
    RequestContent content = route.request().content().orElseThrow();
    boolean holdsFile =
        !route.operation().streamsArgument()
            && (!route.hasFormFiles()
                || route.formFields().stream()
                    .anyMatch(
                        name -> FieldKind.of(route.component(name).shape()) == FieldKind.BYTES));
    return holdsFile ? content.maxBytes() : OptionalLong.empty();
  }

  /** Rejects a request whose declared length shows that its files cannot fit in the spool. */
  private void checkRoom(RequestExchange exchange, Route<?> route) {
    long length = exchange.request.entity().getContentLengthOption().orElse(0);
    long inMemory = fieldLimit(route).orElse(settings.requests().maxBody());
    forms.spool().checkRoom(length - inMemory - FormReader.BUFFER_BYTES);
  }

  /**
   * Reads a request with a streamed file until its message is complete.
   *
   * @param bodyFailure completed exceptionally if the rest of the body turns out to be invalid
   */
  <C> CompletionStage<Upload<C>> start(
      RequestExchange exchange,
      Route<C> route,
      Map<String, List<String>> parameters,
      OpenStream stream,
      CompletableFuture<Object> bodyFailure) {
    return new StreamedUpload<>(context, messages, exchange, route, parameters, bodyFailure)
        .start(stream, () -> checkRoom(exchange, route));
  }
}
