package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.BodyProblems;
import io.actormesh.runtime.ingress.route.MediaTypeText;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.Multipart;
import org.apache.pekko.http.javadsl.unmarshalling.Unmarshaller;
import org.apache.pekko.http.scaladsl.model.EntityStreamException;
import org.apache.pekko.http.scaladsl.model.ExceptionWithErrorInfo;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.StreamDetachedException;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Reads the events of a request body one at a time. Its stages fail only with {@link
 * InvalidRequestException}. Thread-safe.
 */
final class PartReader {
  private static final int MAX_CHUNK_BYTES = 64 * 1024;
  private static final int MAX_PARTS = 1_000;

  /** Keeps a stage from logging a client's invalid or unread body as an error of the node. */
  static final Attributes NO_LOGGING =
      Attributes.createLogLevels(
          Attributes.logLevelOff(), Attributes.logLevelOff(), Attributes.logLevelOff());

  private final Source<BodyPart, ?> events;
  private final Materializer materializer;
  private @Nullable SinkQueueWithCancel<BodyPart> queue;
  private CompletionStage<?> previous = CompletableFuture.completedFuture(true);

  private PartReader(Source<BodyPart, ?> events, Materializer materializer) {
    this.events = events;
    this.materializer = materializer;
  }

  static PartReader ofRawBody(Source<ByteString, ?> body, Materializer materializer) {
    return new PartReader(data(body), materializer);
  }

  /** Returns a reader that uses Pekko HTTP's multipart parser. */
  static PartReader ofMultipart(
      Source<ByteString, ?> body, String contentType, Materializer materializer) {
    ContentType type =
        MediaTypeText.parse(contentType)
            .filter(parsed -> contentType.toLowerCase(Locale.ROOT).contains("boundary="))
            .orElseThrow(
                () ->
                    invalid(
                        "The Content-Type of a multipart form must have a valid boundary parameter."));
    AtomicInteger parts = new AtomicInteger();
    return new PartReader(
        Source.lazyCompletionStage(
                () ->
                    Unmarshaller.entityToMultipartFormData()
                        .unmarshal(HttpEntities.create(type, body), materializer))
            .<Multipart.FormData.BodyPart, Object>flatMapConcat(
                form ->
                    form.getParts()
                        .<Multipart.FormData.BodyPart>map(part -> part)
                        .addAttributes(NO_LOGGING))
            .flatMapConcat(
                part -> {
                  if (parts.incrementAndGet() > MAX_PARTS) {
                    throw invalid("The form has more than " + MAX_PARTS + " parts.");
                  }
                  return Source.<BodyPart>single(
                          new BodyPart.Start(
                              part.getName(),
                              part.getFilename().orElse(null),
                              part.getEntity().getContentType().toString()))
                      .concat(data(part.getEntity().withoutSizeLimit().getDataBytes()));
                }),
        materializer);
  }

  /**
   * Combines the bytes that arrive while the reader is busy, because each element has a fixed cost.
   */
  private static Source<BodyPart, ?> data(Source<ByteString, ?> bytes) {
    return bytes
        .filter(ByteString::nonEmpty)
        .batchWeighted(
            MAX_CHUNK_BYTES, chunk -> (long) chunk.size(), chunk -> chunk, ByteString::concat)
        .<BodyPart>map(BodyPart.Data::new);
  }

  /** Returns the next event, or empty at the end. The first call starts to read the body. */
  private synchronized CompletionStage<Optional<BodyPart>> next() {
    if (queue == null) {
      queue =
          events.runWith(
              Sink.<BodyPart>queue().addAttributes(Attributes.inputBuffer(1, 1)), materializer);
    }
    SinkQueueWithCancel<BodyPart> started = queue;
    // The queue permits one pull at a time, and a canceled reader may have left one pending.
    CompletionStage<Optional<BodyPart>> next =
        previous
            .thenCompose(done -> started.pull())
            .exceptionally(
                failure -> {
                  throw translate(StageFailures.unwrap(failure));
                });
    previous = next;
    return next;
  }

  /**
   * Passes events to a function until it returns a result, which it must do at the end of the body.
   */
  <T> CompletionStage<T> until(Function<Optional<BodyPart>, Optional<T>> handler) {
    CompletableFuture<T> result = new CompletableFuture<>();
    continueUntil(handler, result);
    return result;
  }

  /** Uses a loop for the events that are ready, because recursion could overflow the stack. */
  private <T> void continueUntil(
      Function<Optional<BodyPart>, Optional<T>> handler, CompletableFuture<T> result) {
    while (!result.isDone()) {
      CompletableFuture<?> step =
          next()
              .thenApply(handler)
              .handle(
                  (value, failure) ->
                      failure == null
                          ? value.map(result::complete).isPresent()
                          : result.completeExceptionally(failure))
              .toCompletableFuture();
      if (!step.isDone()) {
        var unused = step.thenRun(() -> continueUntil(handler, result));
        return;
      }
    }
  }

  /** Reads the rest of the body up to the limits, so that the client can receive its response. */
  CompletionStage<?> discard(long maxBytes, Duration timeout) {
    return Source.unfoldAsync(
            NotUsed.getInstance(),
            none -> next().thenApply(event -> event.map(value -> Pair.create(none, value))))
        .limitWeighted(
            maxBytes,
            event -> event instanceof BodyPart.Data data ? (long) data.bytes().size() : 0L)
        .completionTimeout(timeout)
        .runWith(Sink.ignore(), materializer)
        .whenComplete((done, failure) -> cancel());
  }

  synchronized void cancel() {
    if (queue != null) {
      queue.cancel();
    }
  }

  private static InvalidRequestException translate(Throwable failure) {
    if (failure instanceof InvalidRequestException known) {
      return known;
    }
    if (failure instanceof EntityStreamException
        || failure instanceof IOException
        || failure instanceof StreamDetachedException) {
      return new InvalidRequestException(BodyProblems.of(failure));
    }
    return invalid(
        "The body is not a valid multipart form"
            + (failure instanceof ExceptionWithErrorInfo known
                ? ": " + known.info().summary() + "."
                : "."));
  }

  static InvalidRequestException invalid(String detail) {
    return new InvalidRequestException(ProblemDetails.of(FailureCode.BAD_REQUEST, detail));
  }
}
