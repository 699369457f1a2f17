package io.actormesh.grpc.client;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/** The messages that a stub has sent and the transport has not yet taken. Thread-safe. */
final class StubRequests {

  /** High-water mark: the call is not ready while this many messages wait. */
  private static final int MAX_WAITING = 16;

  private final Queue<Optional<byte[]>> waiting = new ArrayDeque<>();
  private final Runnable onReady;
  private @Nullable CompletableFuture<Optional<byte[]>> demand;
  private boolean aborted;

  StubRequests(Runnable onReady) {
    this.onReady = onReady;
  }

  Source<byte[], NotUsed> source() {
    return Source.unfoldAsync(
        NotUsed.getInstance(),
        state -> take().thenApply(next -> next.map(bytes -> Pair.create(state, bytes))));
  }

  synchronized boolean isReady() {
    return !aborted && waiting.size() < MAX_WAITING;
  }

  /** Adds a message, or the end of the stream if it is empty. */
  synchronized void add(Optional<byte[]> message) {
    if (!aborted && (demand == null || !demand.complete(message))) {
      waiting.add(message);
    }
  }

  /** Fails the source, so that the service does not take a part of the stream for all of it. */
  synchronized void abort() {
    aborted = true;
    waiting.clear();
    if (demand != null) {
      demand.cancel(false);
    }
  }

  private CompletionStage<Optional<byte[]>> take() {
    var next = new CompletableFuture<Optional<byte[]>>();
    boolean becomesReady;
    synchronized (this) {
      demand = next;
      becomesReady = waiting.size() == MAX_WAITING;
      if (aborted) {
        next.cancel(false);
      } else if (!waiting.isEmpty()) {
        next.complete(waiting.remove());
      }
    }
    if (becomesReady) {
      onReady.run();
    }
    return next;
  }
}
