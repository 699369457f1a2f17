package io.actormesh.runtime.ingress.form;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.ingress.problem.BodyProblems;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.SinkQueueWithCancel;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Reads the events of a request body one at a time. Its stages fail only with {@link
 * InvalidRequestException}. Thread-safe.
 */
public final class PartReader {
  static final int CHUNK_BYTES = 64 * 1024;

  /** Keeps a stage from logging a client's invalid or unread body as an error of the node. */
  public static final Attributes NO_LOGGING =
      Attributes.createLogLevels(
          Attributes.logLevelOff(), Attributes.logLevelOff(), Attributes.logLevelOff());

  private final Source<ByteString, ?> body;
  private final @Nullable MultipartParser parser;
  private final Materializer materializer;
  private @Nullable SinkQueueWithCancel<ByteString> queue;
  private CompletionStage<Optional<ByteString>> previous =
      completedFuture(Optional.of(ByteString.emptyByteString()));

  private PartReader(
      Source<ByteString, ?> body, @Nullable MultipartParser parser, Materializer materializer) {
    this.body = body;
    this.parser = parser;
    this.materializer = materializer;
  }

  /** Returns a reader whose events are the bytes of the body and its end. */
  public static PartReader ofRawBody(Source<ByteString, ?> body, Materializer materializer) {
    return new PartReader(body, null, materializer);
  }

  /**
   * Returns a reader of a multipart form.
   *
   * @throws InvalidRequestException if the content type has no boundary
   */
  public static PartReader ofMultipart(
      Source<ByteString, ?> body, String contentType, Materializer materializer) {
    return new PartReader(body, new MultipartParser(contentType), materializer);
  }

  /** Returns the next event. The caller must wait for it before it requests another one. */
  CompletionStage<BodyPart> next() {
    MultipartParser parts = parser;
    if (parts == null) {
      return pull()
          .thenApply(chunk -> chunk.<BodyPart>map(BodyPart.Data::new).orElse(BodyPart.End.BODY));
    }
    return Stages.repeat(
        () -> {
          BodyPart ready = parts.next();
          return ready != null
              ? completedFuture(Optional.of(ready))
              : pull().thenApply(chunk -> feed(parts, chunk));
        });
  }

  private static Optional<BodyPart> feed(MultipartParser parts, Optional<ByteString> chunk) {
    if (chunk.isEmpty()) {
      parts.finish();
      return Optional.of(BodyPart.End.BODY);
    }
    parts.feed(chunk.get().toArrayUnsafe());
    return Optional.empty();
  }

  /** Returns the next bytes, or empty at the end. The first call starts to read the body. */
  private synchronized CompletionStage<Optional<ByteString>> pull() {
    if (queue == null) {
      queue =
          combined(body)
              .runWith(
                  Sink.<ByteString>queue().addAttributes(Attributes.inputBuffer(1, 1)),
                  materializer);
    }
    SinkQueueWithCancel<ByteString> started = queue;
    // The queue permits one pull at a time, and a canceled reader may have left one pending.
    previous =
        previous
            .thenCompose(last -> last.isEmpty() ? completedFuture(last) : started.pull())
            .exceptionally(
                failure -> {
                  throw translate(failure);
                });
    return previous;
  }

  /**
   * Combines the bytes that arrive while the reader is busy, because each element has a fixed cost.
   */
  public static Source<ByteString, ?> combined(Source<ByteString, ?> body) {
    return body.filter(ByteString::nonEmpty)
        .batchWeighted(
            CHUNK_BYTES, chunk -> (long) chunk.size(), chunk -> chunk, ByteString::concat);
  }

  /** Returns the response to a failure of a body's stream. */
  public static InvalidRequestException translate(Throwable failure) {
    Throwable cause = StageFailures.unwrap(failure);
    return cause instanceof InvalidRequestException known
        ? known
        : new InvalidRequestException(BodyProblems.of(cause));
  }

  /** Reads the rest of the body up to the limits, so that the client can receive its response. */
  public CompletionStage<?> discard(long maxBytes, Duration timeout) {
    return Source.unfoldAsync(
            NotUsed.getInstance(),
            none -> pull().thenApply(chunk -> chunk.map(bytes -> Pair.create(none, bytes))))
        .limitWeighted(maxBytes, bytes -> (long) bytes.size())
        .completionTimeout(timeout)
        .runWith(Sink.ignore(), materializer)
        .whenComplete((done, failure) -> cancel());
  }

  public synchronized void cancel() {
    if (queue != null) {
      queue.cancel();
    }
  }
}
