package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.call.Ticker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends open streams when the node drains, before the connections are closed. This is a separate
 * step because the HTTP server considers a request done once its response has started.
 */
public final class StreamShutdown {

  private static final Logger LOG = LoggerFactory.getLogger(StreamShutdown.class);

  /**
   * The time reserved for aborted streams to send their error message, and for clients to read it.
   */
  private static final Duration FAILURE_DELIVERY = Duration.ofSeconds(3);

  /**
   * The time to wait after the last stream has ended before closing the connections, so that the
   * last bytes can be flushed.
   */
  private static final Duration FLUSH_DELAY = Duration.ofMillis(300);

  private final ActorSystem<?> system;
  private final OpenStreams streams;
  private final Ticker ticker;

  public StreamShutdown(ActorSystem<?> system, OpenStreams streams, Ticker ticker) {
    this.system = system;
    this.streams = streams;
    this.ticker = ticker;
  }

  public int openCount() {
    return streams.count();
  }

  /** Aborts all streams after the given grace period. */
  public void abortAfter(Duration gracePeriod) {
    schedule(gracePeriod, streams::abortAll);
  }

  /**
   * Waits for all streams to end, and aborts the remaining streams shortly before the timeout
   * expires.
   *
   * @return a stage that completes with the unused part of the timeout
   */
  public CompletionStage<Duration> end(Duration timeout) {
    long transfers = streams.countTransfers();
    if (streams.count() == 0 && transfers == 0) {
      return CompletableFuture.completedFuture(timeout);
    }
    long startNanos = ticker.nowNanos();
    Duration half = timeout.dividedBy(2);
    Duration delivery = half.compareTo(FAILURE_DELIVERY) < 0 ? half : FAILURE_DELIVERY;
    Duration transferTimeout = timeout.minus(delivery.dividedBy(4));
    if (transfers > 0) {
      LOG.info(
          "Waiting up to {} ms (drain.patience) for uploads and downloads in progress: {}",
          transferTimeout.toMillis(),
          transfers);
    }
    schedule(transferTimeout, this::abortTransfers);
    if (streams.count() == 0) {
      // Only uploads remain, and the server itself waits for requests that have no response.
      return CompletableFuture.completedFuture(timeout);
    }
    CompletableFuture<Done> finished = new CompletableFuture<>();
    schedule(timeout.minus(delivery), streams::abortAll);
    var unused =
        streams
            .drained()
            .thenRun(() -> schedule(FLUSH_DELAY, () -> finished.complete(Done.done())));
    schedule(timeout.minus(delivery.dividedBy(8)), () -> finished.complete(Done.done()));
    return finished.thenApply(
        done -> nonNegative(timeout.minusNanos(ticker.nowNanos() - startNanos)));
  }

  private void abortTransfers() {
    long transfers = streams.countTransfers();
    if (transfers > 0) {
      LOG.warn(
          "Aborting uploads and downloads that did not complete during the drain: {}. To give them"
              + " more time, raise actormesh.drain.patience",
          transfers);
    }
    streams.abortTransfers();
  }

  private static Duration nonNegative(Duration duration) {
    return duration.isNegative() ? Duration.ZERO : duration;
  }

  private void schedule(Duration delay, Runnable step) {
    system.scheduler().scheduleOnce(delay, step, system.executionContext());
  }
}
