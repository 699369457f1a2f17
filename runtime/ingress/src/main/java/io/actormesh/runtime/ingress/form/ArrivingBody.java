package io.actormesh.runtime.ingress.form;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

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

/** A body that is read from a stream while the client sends it. */
final class ArrivingBody implements BodyChunks {

  private final Source<ByteString, ?> source;
  private final Materializer materializer;
  private @Nullable SinkQueueWithCancel<ByteString> queue;
  private boolean canceled;
  private CompletionStage<Optional<ByteString>> previous =
      completedFuture(Optional.of(ByteString.emptyByteString()));

  ArrivingBody(Source<ByteString, ?> source, Materializer materializer) {
    this.source = source;
    this.materializer = materializer;
  }

  static IllegalStateException canceled() {
    return new IllegalStateException(
        "The request body has been closed. Read it before closing it, and before responding");
  }

  @Override
  public synchronized CompletionStage<Optional<ByteString>> next() {
    if (queue == null) {
      if (canceled) {
        return failedFuture(canceled());
      }
      queue =
          PartReader.combined(source)
              .runWith(
                  Sink.<ByteString>queue().addAttributes(Attributes.inputBuffer(1, 1)),
                  materializer);
    }
    SinkQueueWithCancel<ByteString> started = queue;
    // The queue permits one pull at a time, and a canceled reader may have left one pending.
    previous =
        previous.thenCompose(last -> last.isEmpty() ? completedFuture(last) : started.pull());
    return previous;
  }

  @Override
  public CompletionStage<?> discard(long maxBytes, Duration timeout) {
    return Source.unfoldAsync(
            NotUsed.getInstance(),
            none -> next().thenApply(chunk -> chunk.map(bytes -> Pair.create(none, bytes))))
        .limitWeighted(maxBytes, bytes -> (long) bytes.size())
        .completionTimeout(timeout)
        .runWith(Sink.ignore(), materializer)
        .whenComplete((done, failure) -> cancel());
  }

  @Override
  public synchronized void cancel() {
    canceled = true;
    if (queue != null) {
      queue.cancel();
    }
  }
}
