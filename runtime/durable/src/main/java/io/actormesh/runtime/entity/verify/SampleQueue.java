package io.actormesh.runtime.entity.verify;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.state.StoredSnapshots.Comparison;
import io.actormesh.runtime.state.StoredSnapshots.Verdict;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replays the entities that it is offered, one at a time and within a budget. It drops an offer
 * while it is full, and does nothing while it is empty. Thread-safe.
 */
final class SampleQueue {

  private static final Logger LOG = LoggerFactory.getLogger(SampleQueue.class);

  static final int EVENTS_PER_SECOND = 250;

  /** The budget at the start, and the maximum that an idle queue accumulates. */
  static final int BURST_EVENTS = 20_000;

  private static final int MAX_KEYS = 32;
  private static final long NANOS_PER_EVENT = 1_000_000_000 / EVENTS_PER_SECOND;

  /** The cost of a failed replay, in events, which slows the queue during a database outage. */
  private static final int FAILURE_COST = 2_500;

  private final Function<String, CompletionStage<Comparison>> comparisons;
  private final BiConsumer<String, Verdict> receiver;
  private final Executor blocking;
  private final Timers timers;

  @GuardedBy("this") private final Set<String> keys = new LinkedHashSet<>();

  @GuardedBy("this") private boolean running;

  /** The time at which the budget is full again. */
  @GuardedBy("this") private long refilledNanos;

  SampleQueue(
      Function<String, CompletionStage<Comparison>> comparisons,
      BiConsumer<String, Verdict> receiver,
      Executor blocking,
      Timers timers) {
    this.comparisons = comparisons;
    this.blocking = blocking;
    this.timers = timers;
    this.receiver = receiver;
    this.refilledNanos = timers.nowNanos();
  }

  synchronized void offer(String key) {
    if (keys.size() < MAX_KEYS && keys.add(key) && !running) {
      running = true;
      afterSpending(0).execute(this::startNext);
    }
  }

  private synchronized Optional<String> take() {
    Optional<String> key = keys.stream().findFirst();
    key.ifPresent(keys::remove);
    running = key.isPresent();
    return key;
  }

  private void startNext() {
    take().ifPresent(this::start);
  }

  private void start(String key) {
    var unused =
        CompletableFuture.completedStage(key)
            .thenCompose(comparisons)
            .thenAcceptAsync(comparison -> advance(key, comparison), blocking)
            .whenComplete(
                (started, failure) -> Optional.ofNullable(failure).ifPresent(this::onFailure));
  }

  private void advance(String key, Comparison comparison) {
    try {
      Executor next = afterSpending(comparison.advance());
      Optional<Verdict> verdict = comparison.verdict();
      verdict.ifPresent(reached -> receiver.accept(key, reached));
      next.execute(verdict.isPresent() ? this::startNext : () -> advance(key, comparison));
    } catch (RuntimeException failure) {
      onFailure(failure);
    }
  }

  private void onFailure(Throwable failure) {
    // The check of the database reports an outage.
    LOG.debug("Failed to verify an entity: {}", StageFailures.unwrap(failure).getClass().getName());
    afterSpending(FAILURE_COST).execute(this::startNext);
  }

  /** Charges the budget, and returns an executor that waits until it is no longer overdrawn. */
  private synchronized Executor afterSpending(long events) {
    long now = timers.nowNanos();
    long debtNanos = Math.max(0, refilledNanos - now) + events * NANOS_PER_EVENT;
    refilledNanos = now + debtNanos;
    long waitNanos = debtNanos - BURST_EVENTS * NANOS_PER_EVENT;
    return waitNanos <= 0
        ? blocking
        : timers.delayedExecutor(Duration.ofNanos(waitNanos), blocking);
  }
}
