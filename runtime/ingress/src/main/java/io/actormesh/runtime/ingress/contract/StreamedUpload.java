package io.actormesh.runtime.ingress.contract;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.ingress.contract.FormRequests.Upload;
import io.actormesh.runtime.ingress.form.BodyChunks;
import io.actormesh.runtime.ingress.form.BodyPart;
import io.actormesh.runtime.ingress.form.FormParts;
import io.actormesh.runtime.ingress.form.PartReader;
import io.actormesh.runtime.ingress.form.SpoolFile;
import io.actormesh.runtime.ingress.form.StreamedFile;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.OpenStream;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.route.Route;
import io.actormesh.runtime.ingress.stream.ClientStreamException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** One request whose form or raw body supplies the stream of a message. */
final class StreamedUpload<C> {
  private final IngressContext context;
  private final RequestMessages messages;
  private final RequestExchange exchange;
  private final Route<C> route;
  private final Map<String, List<String>> parameters;
  private final CompletableFuture<Object> bodyFailure;

  /** The stream of the body, or null if the body has arrived whole. */
  private final @Nullable Source<ByteString, NotUsed> source;

  private final BodyChunks body;
  private final PartReader reader;
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  /**
   * Whether the body has its reader. A second one would take chunks from the middle of the file.
   */
  private final AtomicBoolean claimed = new AtomicBoolean();

  /** Whether a slow client fails the body. Before the call, nothing else limits the wait. */
  private final AtomicBoolean paced = new AtomicBoolean(true);

  /**
   * Creates an upload without reading it.
   *
   * @param bodyFailure completed exceptionally if the body turns out to be invalid after the call
   */
  StreamedUpload(
      IngressContext context,
      RequestMessages messages,
      RequestExchange exchange,
      Route<C> route,
      Map<String, List<String>> parameters,
      CompletableFuture<Object> bodyFailure) {
    this.context = context;
    this.messages = messages;
    this.exchange = exchange;
    this.route = route;
    this.parameters = parameters;
    this.bodyFailure = bodyFailure;
    OptionalLong limit = route.request().bodyLimit(context.settings().requests().maxBody());
    ByteString whole = context.bodies.whole(exchange, limit);
    if (whole == null) {
      this.source = context.bodies.limitedBytes(exchange, limit, paced::get);
      this.body = context.bodies.chunks(source);
    } else {
      this.source = null;
      this.body = BodyChunks.of(whole);
    }
    this.reader =
        route.request().isForm()
            ? PartReader.ofMultipart(body, requireNonNull(exchange.client().contentType()))
            : PartReader.ofRawBody(body);
  }

  /**
   * Reads the request until its message is complete.
   *
   * @param checkRoom throws if the request is already known not to fit in the spool
   */
  CompletionStage<Upload<C>> start(OpenStream stream, Runnable checkRoom) {
    exchange.bodyConsumed = true;
    SpoolFile spool = context.forms.spool().newFile();
    // A service that has replied can read its file for as long as the rest of a body is awaited.
    exchange.releaseWithBody(
        () -> {
          var unused = discard().whenComplete((done, failure) -> spool.close());
        });
    String name = route.operation().argumentName().orElseThrow();
    BodyValues values = new BodyValues(route, exchange.request);
    FormParts form =
        new FormParts(
            reader, spool, values::storageOf, size -> context.bodies.reserveFields(exchange, size));
    StreamedFile file = new StreamedFile(reader, spool, form, name, late -> ignores(late, values));
    CompletionStage<BodyPart.Start> head =
        route.request().isForm()
            ? file.start(part -> fieldsBefore(part, form), checkRoom)
            : CompletableFuture.completedFuture(
                new BodyPart.Start(name, null, exchange.client().contentType()));
    return head.thenApply(
            part -> {
              values.addAll(form);
              context.bodies.reserveJsonFields(exchange, values.parts.json().values());
              values.describeFile(name, part.fileName(), part.mediaType());
              paced.set(RequestBodyStream.isPaced(route));
              return new Upload<>(
                  messages.read(route, values, parameters, chunks(file, stream)), this::discard);
            })
        .exceptionallyCompose(
            failure -> {
              spool.close();
              return discard().thenCompose(done -> CompletableFuture.failedFuture(failure));
            });
  }

  private boolean ignores(BodyPart.Start late, BodyValues values) {
    if (late.fileName() != null) {
      values.unknownFiles.add(late.name());
    }
    return messages.ignoresField(route, values, parameters, late.name());
  }

  private StreamedFile.Fields fieldsBefore(BodyPart.Start file, FormParts form) {
    BodyValues values = new BodyValues(route, exchange.request);
    try {
      values.addAll(form);
      if (values.isFinal()) {
        return StreamedFile.Fields.FINAL;
      }
      // If the values do not fit, the same check fails the request when its message is decoded.
      context.bodies.reserveJsonFields(exchange, values.parts.json().values());
      values.describeFile(file.name(), file.fileName(), file.mediaType());
      messages.read(route, values, parameters, Source.empty());
      return StreamedFile.Fields.SUFFICIENT;
    } catch (InvalidRequestException incomplete) {
      return StreamedFile.Fields.INSUFFICIENT;
    }
  }

  private Source<Object, NotUsed> chunks(StreamedFile file, OpenStream stream) {
    return (route.request().isForm() || source == null ? partChunks(file) : rawChunks(source))
        .map(bytes -> toElement(bytes, stream))
        .via(stream.throttle());
  }

  private Source<ByteString, NotUsed> rawChunks(Source<ByteString, NotUsed> arriving) {
    RawUpload upload =
        new RawUpload(
            context.bodies.maxDiscardedBytes(),
            context.settings().requests().bodyTimeout(),
            this::report,
            () -> ended.complete(true));
    return Source.<ByteString, NotUsed>fromMaterializer(
            (materializer, attributes) ->
                claimed.compareAndSet(false, true)
                    ? PartReader.combined(arriving)
                        .via(upload)
                        .mapMaterializedValue(value -> NotUsed.getInstance())
                    : Source.failed(unavailable()))
        .addAttributes(PartReader.NO_LOGGING)
        .mapMaterializedValue(value -> NotUsed.getInstance());
  }

  private Source<ByteString, NotUsed> partChunks(StreamedFile file) {
    return Source.<ByteString, StreamedFile>unfoldResourceAsync(
            () ->
                claimed.compareAndSet(false, true)
                    ? CompletableFuture.completedFuture(file)
                    : CompletableFuture.failedFuture(unavailable()),
            rest ->
                rest.nextChunk()
                    .exceptionally(
                        failure -> {
                          throw report(failure);
                        }),
            rest -> {
              discardRest();
              return CompletableFuture.completedFuture(Done.done());
            })
        // Nothing blocks here, and the default dispatcher of this source would add a handoff.
        .withAttributes(PartReader.NO_LOGGING);
  }

  private static ClientStreamException unavailable() {
    return new ClientStreamException(
        "The uploaded file is no longer available. Read it once, and reply afterward.");
  }

  private CompletionStage<?> discard() {
    if (claimed.compareAndSet(false, true)) {
      discardRest();
    }
    // Many clients lose a response that arrives while they are still sending.
    return ended.isDone() || bodyFailure.isDone()
        ? CompletableFuture.completedFuture(true)
        : context.bodies.withinTimeout(ended).exceptionally(timeout -> false);
  }

  private void discardRest() {
    var unused =
        body.discard(
                context.bodies.maxDiscardedBytes(), context.settings().requests().bodyTimeout())
            .whenComplete((done, failure) -> ended.complete(true));
  }

  private static Object toElement(ByteString chunk, OpenStream stream) {
    stream.recordElementReceived(chunk.size());
    // The server has copied these bytes for this request alone.
    return chunk.toArrayUnsafe();
  }

  /** Fails the request, and returns the failure of the service's stream. */
  private ClientStreamException report(Throwable failure) {
    InvalidRequestException invalid = PartReader.translate(failure);
    bodyFailure.completeExceptionally(invalid);
    return new ClientStreamException("Client stream failed: " + invalid.problem().detail());
  }
}
