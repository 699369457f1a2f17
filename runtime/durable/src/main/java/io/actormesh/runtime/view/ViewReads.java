package io.actormesh.runtime.view;

import io.actormesh.runtime.client.ScopedStages;
import io.actormesh.runtime.memory.DefaultLimits;
import io.actormesh.runtime.state.StoreUnavailableException;
import io.actormesh.runtime.state.view.ViewTable;
import io.actormesh.throttle.share.Claimant;
import io.actormesh.throttle.share.Share;
import io.actormesh.throttle.share.SharedLimit;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the reads of all views of a node on a few threads, with limits. Thread-safe. */
final class ViewReads {

  private static final Logger LOG = LoggerFactory.getLogger(ViewReads.class);

  /**
   * The limit applies separately to reads that await a key, so that they cannot crowd out others.
   */
  private static final int MAX_IN_FLIGHT = DefaultLimits.MIN_CALLS;

  /** The time limit of a read, in addition to the time for which it may await a key. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final long MIN_POLL_NANOS = Duration.ofMillis(2).toNanos();
  private static final long MAX_POLL_NANOS = Duration.ofMillis(250).toNanos();
  private static final long LOG_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

  private final LocalViews.Environment environment;
  private final Executor threads;
  private final SharedLimit plainReads =
      new SharedLimit("view-reads", MAX_IN_FLIGHT, true, holder -> {});
  private final SharedLimit awaitingReads =
      new SharedLimit("view-waits", MAX_IN_FLIGHT, true, holder -> {});
  private volatile long nextLogNanos;

  ViewReads(LocalViews.Environment environment, Executor threads) {
    this.environment = environment;
    this.threads = threads;
    this.nextLogNanos = environment.timers().nowNanos();
  }

  /**
   * Runs a read until it has a result. The stage completes on the node's callback pool.
   *
   * @param maxWait the longest time for which {@code attempt} may return empty
   * @param attempt receives the time since the start of the read, and may block
   */
  <T> CompletionStage<T> run(
      ViewTable table, Duration maxWait, Function<Duration, Optional<T>> attempt) {
    SharedLimit limit = maxWait.isZero() ? plainReads : awaitingReads;
    long now = environment.timers().nowNanos();
    Share share = limit.tryAcquire(Claimant.of(table.toString(), "", null), 1, now);
    if (share == null) {
      return CompletableFuture.failedFuture(
          ViewFailures.unavailable(
              String.format(
                  Locale.ROOT,
                  "The query of %s was rejected, because %s queries are in flight on this node%s."
                      + " Reduce the query rate, or raise actormesh.state.connections",
                  table,
                  limit.used(),
                  limit.reportRejection(now))));
    }
    CompletableFuture<T> outcome = new CompletableFuture<>();
    CompletableFuture<T> result = new ScopedStages.Cancelable<>();
    var unusedCancel = result.whenComplete((value, failure) -> outcome.cancel(false));
    var unused =
        environment
            .timers()
            .orTimeout(outcome, maxWait.plus(TIMEOUT))
            .whenComplete(
                (value, failure) -> {
                  share.release(1);
                  complete(result, value, failure == null ? null : translate(table, failure));
                });
    submit(attempt, now, outcome);
    return result;
  }

  private <T> void submit(
      Function<Duration, Optional<T>> attempt, long startNanos, CompletableFuture<T> outcome) {
    try {
      threads.execute(() -> runAttempt(attempt, startNanos, outcome));
    } catch (RejectedExecutionException stopped) {
      outcome.completeExceptionally(ViewFailures.unavailable("The node has stopped"));
    }
  }

  private <T> void runAttempt(
      Function<Duration, Optional<T>> attempt, long startNanos, CompletableFuture<T> outcome) {
    if (outcome.isDone()) {
      return;
    }
    try {
      long elapsedNanos = environment.timers().nowNanos() - startNanos;
      Optional<T> value = attempt.apply(Duration.ofNanos(elapsedNanos));
      if (value.isPresent()) {
        outcome.complete(value.get());
        return;
      }
      long delayNanos = Math.max(MIN_POLL_NANOS, Math.min(MAX_POLL_NANOS, elapsedNanos / 4));
      environment
          .timers()
          .schedule(Duration.ofNanos(delayNanos), () -> submit(attempt, startNanos, outcome));
    } catch (Throwable e) {
      outcome.completeExceptionally(e);
    }
  }

  private <T> void complete(CompletableFuture<T> result, T value, @Nullable Throwable failure) {
    Runnable completion =
        failure == null
            ? () -> result.complete(value)
            : () -> result.completeExceptionally(failure);
    try {
      environment.callbacks().execute(completion);
    } catch (RejectedExecutionException stopped) {
      completion.run();
    }
  }

  private Throwable translate(ViewTable table, Throwable failure) {
    if (failure instanceof TimeoutException) {
      return ViewFailures.unavailable(
          String.format(
              Locale.ROOT,
              "The database did not answer a query of %s within %s s",
              table,
              TIMEOUT.toSeconds()));
    }
    if (!(failure instanceof StoreUnavailableException)) {
      return failure;
    }
    long now = environment.timers().nowNanos();
    if (now - nextLogNanos >= 0) {
      nextLogNanos = now + LOG_INTERVAL_NANOS;
      LOG.warn("A query of {} failed. {}", table, failure.getMessage());
    }
    return ViewFailures.unavailable(
        "The database failed to answer a query of " + table + ". See the node's log for the cause");
  }
}
