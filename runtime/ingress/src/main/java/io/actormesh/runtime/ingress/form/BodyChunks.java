package io.actormesh.runtime.ingress.form;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** The bytes of a request body, which one reader requests chunk by chunk. Thread-safe. */
public interface BodyChunks {

  /** Returns a body that has arrived whole. Reading it starts no stream. */
  static BodyChunks of(ByteString whole) {
    return new WholeBody(completedFuture(Optional.of(whole).filter(ByteString::nonEmpty)));
  }

  /** Returns a body that is still arriving. The first read runs its source. */
  static BodyChunks of(Source<ByteString, ?> source, Materializer materializer) {
    return new ArrivingBody(source, materializer);
  }

  /** Returns a body that has arrived whole, and that every read rejects. */
  static BodyChunks rejected(Throwable cause) {
    return new WholeBody(failedFuture(cause));
  }

  /** Returns at least one byte, or empty at the end. The end and a failure repeat. */
  CompletionStage<Optional<ByteString>> next();

  /** Reads the rest of the body up to the limits, so that the client can receive its response. */
  CompletionStage<?> discard(long maxBytes, Duration timeout);

  /** Stops reading. A later read of the remaining bytes fails. */
  void cancel();
}
