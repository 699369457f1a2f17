package io.actormesh.runtime.ingress.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.connection.RequestClient;
import io.actormesh.runtime.ingress.form.BodyChunks;
import io.actormesh.runtime.ingress.form.FormReader;
import io.actormesh.runtime.ingress.form.UrlEncodedForm;
import io.actormesh.runtime.ingress.observe.IngressObserver;
import io.actormesh.runtime.ingress.problem.BodyProblems;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.stream.NdjsonElements;
import io.actormesh.runtime.memory.MemoryBudget;
import io.actormesh.throttle.share.Claimant;
import io.actormesh.throttle.stream.ByteLimit;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.MediaType;
import org.apache.pekko.http.javadsl.model.RequestEntity;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.StreamLimitReachedException;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import scala.concurrent.duration.FiniteDuration;

/** Reads or discards request bodies, subject to size limits and timeouts. */
public final class RequestBody {

  /**
   * The maximum amount of a rejected body to read and discard, as a multiple of the body size
   * limit. A client may lose the response if its stream or connection is closed while it is still
   * writing.
   */
  private static final long DISCARD_FACTOR = 64;

  /** The maximum number of bytes that can arrive in a single chunk. */
  private static final int MAX_CHUNK_BYTES = 64 * 1024;

  /**
   * The size in bytes up to which a body is not charged to the memory budget. The concurrency limit
   * already bounds the total memory of such small bodies.
   */
  public static final int UNCOUNTED_BYTES = 1024;

  /** The maximum size of the parts that a request holds in arrays. */
  private static final long MAX_HELD_BYTES = 1 << 30;

  private static final Set<String> STREAM_SUBTYPES = Set.of("x-ndjson", "ndjson", "jsonl");

  private static final Claimant DISCARDED = Claimant.of(IngressObserver.REJECTED, "", null);

  private final IngressSettings settings;
  private final Materializer materializer;

  private final MemoryBudget budget;
  private final RequestCompletion permits;
  private final OpenStreams streams;
  private final Ticker ticker;

  public RequestBody(
      IngressSettings settings,
      Materializer materializer,
      MemoryBudget budget,
      RequestCompletion permits,
      OpenStreams streams,
      Ticker ticker) {
    this.streams = streams;
    this.ticker = ticker;
    this.budget = budget;
    this.permits = permits;
    this.settings = settings;
    this.materializer = materializer;
  }

  /**
   * Returns whether the entire body arrived together with the request headers, as small bodies
   * usually do.
   */
  public static boolean isBuffered(HttpRequest request) {
    return request.entity().isStrict();
  }

  /**
   * Validates the declared length, content type and encoding of the body before it is read.
   *
   * @throws InvalidRequestException if the body is too large, is not JSON or has an unsupported
   *     encoding
   */
  public void check(HttpRequest request, RequestHead head) {
    check(request, head, true);
  }

  /** Validates the declared length, and the type and encoding only if the body has to be JSON. */
  public void check(HttpRequest request, RequestHead head, boolean json) {
    RequestEntity entity = request.entity();
    if (entity.isKnownEmpty()) {
      return;
    }
    OptionalLong length = entity.getContentLengthOption();
    if (length.isPresent() && length.getAsLong() > settings.requests().maxBody()) {
      throw new InvalidRequestException(tooLarge(settings.requests().maxBody()));
    }
    // A body of unknown length may turn out to be empty, so its content type is checked after it
    // has been read.
    if (json && length.isPresent()) {
      checkJson(entity, head);
    }
  }

  private static void checkJson(RequestEntity entity, RequestHead head) {
    if (!isJson(entity.getContentType())) {
      throw unsupportedMediaType(
          "Unsupported Content-Type " + entity.getContentType() + " (expected: application/json).");
    }
    BodyCoding.check(head);
  }

  /**
   * Validates the content type and encoding of a streamed body before it is read.
   *
   * @throws InvalidRequestException if the body is not NDJSON or has an unsupported encoding
   */
  public void checkStream(HttpRequest request, RequestHead head) {
    if (request.entity().isKnownEmpty()) {
      return;
    }
    ContentType type = request.entity().getContentType();
    MediaType media = type.mediaType();
    boolean ndjson =
        STREAM_SUBTYPES.contains(media.subType()) && media.mainType().equals("application");
    if (!ndjson) {
      throw unsupportedMediaType(
          "Unsupported Content-Type " + type + " for a stream (expected: application/x-ndjson).");
    }
    BodyCoding.check(head);
  }

  /**
   * Validates the declared length and the encoding of a form or a raw body.
   *
   * @param routeLimit the route's own limit on the size, if it has one
   * @param streamed whether the route could declare such a limit
   */
  public void checkUnparsed(RequestExchange exchange, OptionalLong routeLimit, boolean streamed) {
    if (exchange.request.entity().getContentLengthOption().orElse(0)
        > routeLimit.orElse(settings.requests().maxBody())) {
      throw new InvalidRequestException(
          streamed ? fileTooLarge(routeLimit) : tooLarge(settings.requests().maxBody()));
    }
    BodyCoding.check(exchange.head);
  }

  private ProblemDetails fileTooLarge(OptionalLong routeLimit) {
    long limit = routeLimit.orElse(settings.requests().maxBody());
    return ProblemDetails.of(
            FailureCode.BODY_TOO_LARGE,
            "The request body exceeds the limit of "
                + limit
                + " bytes. The route's option maxBody sets this limit.")
        .withLimit(routeLimit.isPresent() ? "maxBody" : "ingress.max-body", limit);
  }

  /**
   * Returns the decompressed body if it has arrived whole. Returns null if it must be read with
   * {@link #limitedBytes}, because it is still arriving or expands beyond the buffers of a form.
   *
   * @throws InvalidRequestException if the body cannot be decompressed or exceeds the limit
   */
  public @Nullable ByteString whole(RequestExchange exchange, OptionalLong routeLimit) {
    if (!(exchange.request.entity() instanceof HttpEntity.Strict strict)) {
      return null;
    }
    byte[] body =
        BodyCoding.decompress(
            exchange.head, strict.getData().toArrayUnsafe(), FormReader.BUFFER_BYTES);
    if (body != null && body.length > routeLimit.orElse(settings.requests().maxBody())) {
      throw new InvalidRequestException(fileTooLarge(routeLimit));
    }
    return body == null ? null : ByteString.fromArrayUnsafe(body);
  }

  /** Returns a reader of the stream that {@link #limitedBytes} has returned. */
  public BodyChunks chunks(Source<ByteString, ?> body) {
    return BodyChunks.of(body, materializer);
  }

  /**
   * Returns the decompressed body as a stream that fails if it exceeds the limit or its client is
   * too slow.
   *
   * @param paced whether a slow client still fails the stream; once false, it must remain false
   */
  public Source<ByteString, NotUsed> limitedBytes(
      RequestExchange exchange, OptionalLong routeLimit, BooleanSupplier paced) {
    return upload(exchange.request)
        .via(pace(exchange, false, paced))
        .via(BodyCoding.decompressionFlow(exchange.head))
        .limitWeighted(
            routeLimit.orElse(settings.requests().maxBody()), bytes -> (long) bytes.size())
        .mapError(
            StreamLimitReachedException.class,
            reached -> new InvalidRequestException(fileTooLarge(routeLimit)));
  }

  /** Returns the bytes of a body as a transfer, which fails at the end of a drain. */
  private Source<ByteString, NotUsed> upload(HttpRequest request) {
    return request
        .entity()
        .withoutSizeLimit()
        .getDataBytes()
        .mapMaterializedValue(value -> NotUsed.getInstance())
        .via(streams.upload(request));
  }

  private Flow<ByteString, ByteString, NotUsed> pace(
      RequestExchange exchange, boolean lines, BooleanSupplier enforced) {
    var allowance = new TransferAllowance(settings, exchange.uploadDeadline, ticker);
    return Flow.fromGraph(new BodyPace(allowance, exchange.client(), lines, enforced));
  }

  /**
   * Reserves memory for the fields of a form and for the buffers that read it, or rejects the form.
   *
   * @param limit the limit of the fields, or empty if {@code ingress.max-body} applies
   */
  public void reserveForm(RequestExchange exchange, long fieldBytes, OptionalLong limit) {
    long length = exchange.request.entity().getContentLengthOption().orElse(Long.MAX_VALUE);
    long buffers = Math.min(length, FormReader.BUFFER_BYTES);
    reserveFields(exchange, fieldBytes, limit, buffers + formOverhead(exchange, fieldBytes));
  }

  /**
   * Reserves memory for the fields beside a streamed argument, and for a body that has arrived
   * whole. The limit of open streams bounds the buffers of a body that is still arriving.
   */
  public void reserveFields(RequestExchange exchange, long fieldBytes) {
    reserveFields(exchange, fieldBytes, OptionalLong.empty(), 0);
  }

  private void reserveFields(
      RequestExchange exchange, long fieldBytes, OptionalLong limit, long buffers) {
    int maxBody = settings.requests().maxBody();
    if (fieldBytes > Math.min(limit.orElse(maxBody), MAX_HELD_BYTES)) {
      throw new InvalidRequestException(
          limit.isPresent()
              ? fileTooLarge(OptionalLong.of(Math.min(limit.getAsLong(), MAX_HELD_BYTES)))
              : tooLarge(maxBody)
                  .withDetail("The fields of the form exceed the limit of " + maxBody + " bytes."));
    }
    long bytes = BodyReservation.COPIES * fieldBytes + buffers + wholeBytes(exchange);
    if (bytes > UNCOUNTED_BYTES && !reservation(exchange).tryResize(bytes)) {
      throw new InvalidRequestException(reservation(exchange).exhausted());
    }
  }

  /** Returns the maximum heap size of a body that has arrived whole, or 0 for any other body. */
  private static long wholeBytes(RequestExchange exchange) {
    return exchange.request.entity() instanceof HttpEntity.Strict strict
        ? strict.getData().size()
            + (BodyCoding.isEncoded(exchange.head) ? FormReader.BUFFER_BYTES : 0L)
        : 0;
  }

  /** Reserves memory for the values that the JSON fields of a form are about to be decoded to. */
  public void reserveJsonFields(
      RequestExchange exchange, Collection<? extends List<String>> fields) {
    long bytes = 0;
    for (List<String> field : fields) {
      for (String json : field) {
        bytes += new JsonValueSize().add(json.getBytes(UTF_8));
      }
    }
    if (bytes > UNCOUNTED_BYTES) {
      reservation(exchange).reserveValues(bytes);
    }
  }

  private static long formOverhead(RequestExchange exchange, long length) {
    boolean form =
        length > 0
            && !isJson(exchange.request.entity().getContentType())
            && UrlEncodedForm.matches(exchange.client().contentType());
    return form ? UrlEncodedForm.maxOverhead(length) : 0;
  }

  /**
   * Reserves memory for a body that the application's code will read.
   *
   * @return the charge, or null if the body has arrived and is too small to be charged
   * @throws InvalidRequestException if the memory budget is exhausted
   */
  public @Nullable RetainedBody reserveForApplication(RequestExchange exchange) {
    RequestEntity entity = exchange.request.entity();
    OptionalLong declared = entity.getContentLengthOption();
    long length = declared.orElse(0);
    int maxBody = settings.requests().maxBody();
    long formOverhead = formOverhead(exchange, declared.orElse(maxBody));
    if (entity.isStrict() && length <= UNCOUNTED_BYTES && formOverhead <= 4 * UNCOUNTED_BYTES) {
      return null;
    }
    BodyReservation reservation = reservation(exchange);
    var body =
        new RetainedBody(
            reservation,
            maxBody,
            declared.orElse(RetainedBody.UNKNOWN_LENGTH),
            isJson(entity.getContentType()),
            formOverhead);
    if (entity instanceof HttpEntity.Strict buffered) {
      body.onChunk(buffered.getData());
    }
    body.reserve();
    return body;
  }

  /** Fails a stage that reads a part of a body if it exceeds the body timeout. */
  public <T> CompletionStage<T> withinTimeout(CompletionStage<T> reading) {
    Duration timeout = settings.requests().bodyTimeout();
    CompletableFuture<T> result = reading.toCompletableFuture();
    Cancellable timer =
        materializer.scheduleOnce(
            FiniteDuration.fromNanos(timeout.toNanos()),
            () ->
                result.completeExceptionally(
                    new InvalidRequestException(BodyProblems.timedOut(timeout))));
    return result.whenComplete((value, failure) -> timer.cancel());
  }

  /**
   * Returns the body of a request for which {@link #isBuffered} is true, or an empty array if there
   * is no body. The caller must not modify the array.
   *
   * @throws InvalidRequestException if the body cannot be decompressed or is too large
   */
  public byte[] bytes(RequestExchange exchange) {
    byte[] body = ((HttpEntity.Strict) exchange.request.entity()).getData().toArrayUnsafe();
    return decompressAndReserve(exchange, body);
  }

  private byte[] decompressAndReserve(RequestExchange exchange, byte[] body) {
    byte[] decompressed = BodyCoding.decompress(exchange.head, body, settings.requests().maxBody());
    if (decompressed == null) {
      throw new InvalidRequestException(tooLarge(settings.requests().maxBody()));
    }
    long values =
        isJson(exchange.request.entity().getContentType())
            ? new JsonValueSize().add(decompressed)
            : 0;
    long size =
        (long) BodyReservation.COPIES * decompressed.length
            + values
            + formOverhead(exchange, decompressed.length);
    // A small body of many short values can still be large when it is decoded.
    if (decompressed.length > UNCOUNTED_BYTES || size > 4 * UNCOUNTED_BYTES) {
      BodyReservation reservation = reservation(exchange);
      reservation.reserveValues(values);
      if (!reservation.tryResize(size - values)) {
        throw new InvalidRequestException(reservation.exhausted());
      }
      exchange.messageBytes = (int) Math.min(size, Integer.MAX_VALUE);
    }
    return decompressed;
  }

  public BodyReservation reservation(RequestExchange exchange) {
    BodyReservation reservation = exchange.bodyMemory;
    if (reservation == null) {
      reservation = new BodyReservation(budget, exchange.head, exchange);
      exchange.bodyMemory = reservation;
    }
    return reservation;
  }

  /**
   * Reads the entire body. During the upload, the request releases its concurrency permit and is
   * limited only by the memory budget, so that slow uploads do not block other requests.
   *
   * @return a stage that fails with {@link InvalidRequestException} if the body is rejected
   * @throws InvalidRequestException if the body is rejected before it is read
   */
  public CompletionStage<byte[]> readFully(RequestExchange exchange) {
    if (isBuffered(exchange.request)) {
      return CompletableFuture.completedFuture(bytes(exchange));
    }
    BodyReservation reservation = reservation(exchange);
    if (!reservation.tryStartReading(
        exchange.request.entity().getContentLengthOption().orElse(0))) {
      throw new InvalidRequestException(reservation.exhausted());
    }
    exchange.bodyConsumed = true;
    permits.release(exchange);
    return collect(exchange, reservation)
        .thenApply(
            body -> {
              permits.acquire(exchange);
              if (body.length > 0 && exchange.route.readsJson()) {
                checkJson(exchange.request.entity(), exchange.head);
              }
              return decompressAndReserve(exchange, body);
            });
  }

  private CompletionStage<byte[]> collect(RequestExchange exchange, BodyReservation reservation) {
    return upload(exchange.request)
        .via(ByteLimit.flow(maxDiscardedBytes()))
        .runWith(
            Sink.fromGraph(
                new BodyCollector(
                    settings.requests().maxBody(),
                    new TransferAllowance(settings, ticker),
                    exchange.client(),
                    reservation)),
            materializer);
  }

  /**
   * Discards an unread body that has not fully arrived. The response should be sent only after the
   * returned stage completes, because many clients read the response only after sending the entire
   * request.
   */
  public CompletionStage<?> discard(HttpRequest request, RequestHead head) {
    if (head.expectsContinue() && !head.http2()) {
      // The client is waiting for "100 Continue", which is sent only when the body is read. If the
      // body is left unread, the client receives the final response and uploads nothing.
      return done();
    }
    BodyReservation reservation = new BodyReservation(budget, head, DISCARDED);
    if (!reservation.tryStartDiscarding()) {
      return done();
    }
    CompletionStage<?> dropped =
        drop(request)
            .handle(
                (end, failure) -> {
                  reservation.close();
                  return "discarded or aborted";
                });
    OptionalLong length = request.entity().getContentLengthOption();
    boolean tooLong = length.isPresent() && length.getAsLong() > maxDiscardedBytes();
    return tooLong ? done() : dropped;
  }

  private CompletionStage<Done> drop(HttpRequest request) {
    return upload(request)
        .via(ByteLimit.flow(maxDiscardedBytes()))
        .completionTimeout(settings.requests().bodyTimeout())
        .runWith(Sink.ignore(), materializer);
  }

  /**
   * Returns the body as a stream of elements. The source must be either run once or passed to
   * {@link #discardElements}.
   *
   * @param paced whether the stream fails if its client stalls
   * @param streamFailure completed exceptionally if the stream is invalid, with the problem to
   *     report to the client
   */
  public Source<Object, NotUsed> elements(
      RequestExchange exchange,
      NdjsonElements.LineDecoder line,
      boolean paced,
      CompletableFuture<Object> streamFailure) {
    return exchange
        .request
        .entity()
        .withoutSizeLimit()
        .getDataBytes()
        .mapMaterializedValue(value -> NotUsed.getInstance())
        .via(BodyCoding.decompressionFlow(exchange.head))
        .via(paced ? pace(exchange, true, () -> true) : Flow.<ByteString>create())
        .via(
            new NdjsonElements(
                line,
                streamFailure,
                exchange.request.getAttribute(RequestClient.KEY).orElseThrow().buffers().newClaim(),
                settings.stream().maxElement(),
                maxDiscardedBytes(),
                settings.requests().bodyTimeout()));
  }

  /**
   * Reads and discards a request stream that was never consumed, up to the limit on discarded
   * bytes.
   */
  public void discardElements(HttpRequest request, Source<Object, NotUsed> elements) {
    if (!isBuffered(request)) {
      elements.runWith(Sink.cancelled(), materializer);
    }
  }

  /** Returns the maximum number of bytes to discard, which is at least the size of one chunk. */
  public long maxDiscardedBytes() {
    return Math.max(DISCARD_FACTOR * settings.requests().maxBody(), MAX_CHUNK_BYTES);
  }

  public static ProblemDetails tooLarge(int limit) {
    return ProblemDetails.of(
            FailureCode.BODY_TOO_LARGE,
            "The request body exceeds the limit of " + limit + " bytes.")
        .withLimit("ingress.max-body", limit);
  }

  /**
   * Returns whether the content type is JSON. The charset parameter is ignored, because JSON is
   * always UTF-8 (RFC 8259, section 11).
   */
  private static boolean isJson(ContentType type) {
    if (type == ContentTypes.APPLICATION_JSON) {
      return true;
    }
    MediaType media = type.mediaType();
    boolean application = media.mainType().equals("application");
    return application && (media.subType().equals("json") || media.subType().endsWith("+json"));
  }

  private static CompletionStage<?> done() {
    return CompletableFuture.completedFuture("nothing to wait for");
  }

  private static InvalidRequestException unsupportedMediaType(String detail) {
    return new InvalidRequestException(ProblemDetails.of(FailureCode.MEDIA_TYPE, detail));
  }
}
