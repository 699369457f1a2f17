package io.actormesh.runtime.ingress.form;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.ingress.problem.BodyProblems;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.stream.Attributes;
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

  private final BodyChunks body;
  private final @Nullable MultipartParser parser;

  private PartReader(BodyChunks body, @Nullable MultipartParser parser) {
    this.body = body;
    this.parser = parser;
  }

  /** Returns a reader whose events are the bytes of the body and its end. */
  public static PartReader ofRawBody(BodyChunks body) {
    return new PartReader(body, null);
  }

  /**
   * Returns a reader of a multipart form.
   *
   * @throws InvalidRequestException if the content type has no boundary
   */
  public static PartReader ofMultipart(BodyChunks body, String contentType) {
    return new PartReader(body, new MultipartParser(contentType));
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

  private CompletionStage<Optional<ByteString>> pull() {
    return body.next()
        .exceptionally(
            failure -> {
              throw translate(failure);
            });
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
}
