package io.actormesh.runtime.client;

import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * A wait of a draining node for the messages in its {@link TellBuffer}. It ignores later messages,
 * because a busy node's buffer may never be empty.
 */
final class TellFlush {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /** The time without progress after which the wait ends, because no target may be left. */
  private static final long STALL_TIMEOUT_NANOS = Duration.ofSeconds(5).toNanos();

  private final TellBuffer buffer;
  private final Timers timers;
  private final long startNanos;
  private final CompletableFuture<Done> done = new CompletableFuture<>();

  private TellFlush(TellBuffer buffer, Timers timers) {
    this.buffer = buffer;
    this.timers = timers;
    this.startNanos = timers.nowNanos();
  }

  /** Starts the wait. The stage completes normally even if messages remain. */
  static CompletionStage<Done> start(TellBuffer buffer, Timers timers, Duration timeout) {
    TellFlush flush = new TellFlush(buffer, timers);
    flush.poll(Integer.MAX_VALUE, flush.startNanos);
    return timers.completeOnTimeout(flush.done, Done.getInstance(), timeout);
  }

  private void poll(int previousCount, long previousProgressNanos) {
    long now = timers.nowNanos();
    int count = buffer.countAddedUntil(startNanos);
    long progressNanos = count < previousCount ? now : previousProgressNanos;
    if (count == 0 || now - progressNanos >= STALL_TIMEOUT_NANOS) {
      done.complete(Done.getInstance());
    } else if (!done.isDone()) {
      timers.schedule(POLL_INTERVAL, () -> poll(count, progressNanos));
    }
  }
}
