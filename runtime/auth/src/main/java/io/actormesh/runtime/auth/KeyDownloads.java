package io.actormesh.runtime.auth;

import io.actormesh.runtime.config.IngressSecurity.Jwt;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;

/**
 * Limits the downloads of a key set to one at a time, and to two per cooldown. Only {@link #urgent}
 * may start the second one, so other triggers cannot use up the limit before a key rotation. The
 * returned futures are shared and never fail. Thread-safe.
 */
final class KeyDownloads {

  private final Timers timers;
  private final Executor blocking;
  private final LongConsumer download;
  private final Duration cooldown;
  private final Duration timeout;
  private CompletableFuture<Void> latest = CompletableFuture.completedFuture(null);
  private long count;
  private long latestStartNanos;
  private long previousStartNanos;

  /**
   * Creates a limiter that has not yet started a download.
   *
   * @param download performs the download with the given number, which starts at 1
   */
  KeyDownloads(Jwt settings, Timers timers, Executor blocking, LongConsumer download) {
    this.timers = timers;
    this.blocking = blocking;
    this.download = download;
    this.cooldown =
        settings.cooldown().compareTo(settings.refresh()) < 0
            ? settings.cooldown()
            : settings.refresh();
    this.timeout = settings.timeout();
    this.latestStartNanos = timers.nowNanos() - settings.refresh().toNanos();
    this.previousStartNanos = latestStartNanos;
  }

  /** Returns the number of downloads that have started. */
  synchronized long count() {
    return count;
  }

  /** Returns the latest download, which may be in flight. */
  synchronized CompletableFuture<Void> latest() {
    return latest;
  }

  /** Starts a download unless one has started within the cooldown, and returns the latest one. */
  CompletableFuture<Void> routine() {
    return ifOlderThan(cooldown);
  }

  /** Starts a download unless one has started within the interval, and returns the latest one. */
  synchronized CompletableFuture<Void> ifOlderThan(Duration interval) {
    return timers.nowNanos() - latestStartNanos < interval.toNanos() ? latest : start();
  }

  /**
   * Returns the download in flight, or the next one that the limit allows. If that is more than the
   * timeout away, the result is already complete.
   */
  synchronized CompletableFuture<Void> urgent() {
    Duration delay = cooldown.minusNanos(timers.nowNanos() - previousStartNanos);
    if (!latest.isDone() || delay.compareTo(timeout) >= 0) {
      return latest;
    }
    if (delay.compareTo(Duration.ZERO) <= 0) {
      return start();
    }
    return timers
        .completeOnTimeout(new CompletableFuture<Long>(), count, delay)
        .thenCompose(this::startAfter);
  }

  private synchronized CompletableFuture<Void> startAfter(long started) {
    return count == started ? start() : latest;
  }

  private CompletableFuture<Void> start() {
    if (latest.isDone()) {
      previousStartNanos = latestStartNanos;
      latestStartNanos = timers.nowNanos();
      long number = ++count;
      latest =
          CompletableFuture.runAsync(() -> download.accept(number), blocking)
              .exceptionally(failure -> null);
    }
    return latest;
  }
}
