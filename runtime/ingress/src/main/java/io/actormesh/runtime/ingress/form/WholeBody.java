package io.actormesh.runtime.ingress.form;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.util.ByteString;

/** A body that has arrived whole, as a single chunk. */
final class WholeBody implements BodyChunks {

  private CompletionStage<Optional<ByteString>> rest;

  WholeBody(CompletionStage<Optional<ByteString>> content) {
    this.rest = content;
  }

  @Override
  public synchronized CompletionStage<Optional<ByteString>> next() {
    CompletionStage<Optional<ByteString>> chunk = rest;
    rest = chunk.thenApply(taken -> Optional.empty());
    return chunk;
  }

  @Override
  public CompletionStage<?> discard(long maxBytes, Duration timeout) {
    cancel();
    return completedFuture(true);
  }

  /** Fails later reads, because a reader that is too late must not work only for small bodies. */
  @Override
  public synchronized void cancel() {
    rest =
        rest.thenApply(
            unread -> {
              if (unread.isPresent()) {
                throw ArrivingBody.canceled();
              }
              return unread;
            });
  }
}
