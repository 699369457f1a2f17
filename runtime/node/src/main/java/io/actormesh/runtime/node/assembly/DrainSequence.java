package io.actormesh.runtime.node.assembly;

import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/** The order and the timeouts of the steps that stop a node's traffic before it leaves. */
final class DrainSequence {

  /**
   * The minimum timeout of each drain step, which applies even if earlier steps have used up the
   * drain timeout.
   */
  private static final long MIN_STEP_TIMEOUT_NANOS = 1_000_000_000;

  /**
   * The drain timeout of a node that was removed from the cluster. It is short because the other
   * nodes stopped routing calls to this node well before its removal.
   */
  private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(1);

  private final DrainSteps steps;
  private final Timers timers;
  private final Duration timeout;
  private volatile boolean mayLeave = true;

  DrainSequence(DrainSteps steps, Timers timers, Duration timeout) {
    this.steps = steps;
    this.timers = timers;
    this.timeout = timeout;
  }

  /**
   * Drains the node, and returns the time that this took. The order of the steps matters, because
   * each step relies on components that a later step shuts down.
   */
  CompletionStage<Duration> drain() {
    long startNanos = timers.nowNanos();
    // The node keeps serving calls until all peers have confirmed that they no longer route to it.
    return steps
        .announce()
        .thenCompose(confirmed -> steps.drainIngress())
        .thenCompose(ignored -> completeInFlight())
        .thenCompose(drained -> steps.drainLinks())
        // Deregister from Consul while the node is still running.
        .thenCompose(ignored -> steps.deregister())
        // The node produces no more spans or access log entries, so flush them before the process
        // exits.
        .thenCompose(ignored -> steps.flushTelemetry())
        .thenApply(ignored -> Duration.ofNanos(timers.nowNanos() - startNanos));
  }

  void stopStatefulWork() {
    steps.stopStatefulWork();
  }

  /** Completes the stateless calls of a node that has kept serving until its removal. */
  CompletionStage<?> drainAfterRemoval() {
    long deadlineNanos = timers.nowNanos() + timeout.toNanos();
    // Only the peers that were removed too can still confirm the announcement.
    CompletableFuture<Void> announced = steps.announce().thenRun(() -> {}).toCompletableFuture();
    return timers
        .completeOnTimeout(announced.exceptionally(failure -> null), null, REMOVAL_TIMEOUT)
        .thenAcceptBoth(steps.drainIngress(), (confirmed, quiet) -> {})
        .thenCompose(
            done ->
                steps
                    .terminateIngress(remaining(deadlineNanos))
                    .thenAcceptBoth(
                        steps.drainStreams(remaining(deadlineNanos)), (closed, drained) -> {}))
        .thenCompose(done -> steps.drainHost(remaining(deadlineNanos)))
        .thenRun(steps::abort)
        .thenCompose(
            done ->
                timers.completeOnTimeout(
                    CompletableFuture.allOf(
                        steps.deregister().toCompletableFuture(),
                        steps.flushTelemetry().toCompletableFuture()),
                    null,
                    REMOVAL_TIMEOUT.multipliedBy(2)));
  }

  /**
   * Stops a node that was removed from the cluster. The other nodes no longer communicate with this
   * node, so all drain steps that wait for their response are skipped.
   */
  CompletionStage<Void> stopAfterRemoval() {
    steps.abort();
    CompletableFuture<Void> all =
        CompletableFuture.allOf(
            steps.terminateIngress(REMOVAL_TIMEOUT).toCompletableFuture(),
            steps.drainHost(REMOVAL_TIMEOUT).toCompletableFuture(),
            steps.deregister().toCompletableFuture(),
            steps.flushTelemetry().toCompletableFuture());
    return timers.completeOnTimeout(all, null, REMOVAL_TIMEOUT.multipliedBy(2));
  }

  /**
   * Waits for in-flight HTTP requests and calls to complete, and hands off keyed and singleton
   * services. All steps share a single deadline, so that the configured drain timeout bounds their
   * total duration. They can overrun it by 3.75 s, because partitions, singletons and instances
   * still get 1 s each, and stuck handlers 0.75 s.
   */
  private CompletionStage<?> completeInFlight() {
    long deadlineNanos = timers.nowNanos() + timeout.toNanos();
    // Drain streams concurrently with the ingress, because a streaming HTTP request completes only
    // when its stream is closed.
    CompletionStage<?> streams = steps.drainStreams(remaining(deadlineNanos));
    CompletionStage<?> previous =
        steps
            .terminateIngress(remaining(deadlineNanos))
            .thenAcceptBoth(streams, (closed, drained) -> {})
            // No other node may host the targets, so flush while this node still serves them. Half
            // of the time is reserved for the handoffs.
            .thenCompose(done -> steps.flushTells(timeLeft(deadlineNanos).dividedBy(2)));
    for (var drain : steps.featureDrains()) {
      previous =
          previous
              .thenCompose(done -> awaitSpareVote(deadlineNanos))
              .thenCompose(
                  spare ->
                      spare
                          ? drain.apply(remaining(deadlineNanos))
                          : CompletableFuture.completedFuture(Done.getInstance()));
    }
    return previous
        .thenCompose(done -> steps.drainHost(remaining(deadlineNanos)))
        .thenRun(steps::stopShardRegions)
        // The last calls of the services may have sent more messages.
        .thenCompose(done -> steps.flushTells(timeLeft(deadlineNanos)))
        .thenCompose(done -> keepVoteIfNeeded(deadlineNanos));
  }

  /** Prevents the leave of a node that has not become ready, if the mesh needs its vote. */
  CompletionStage<?> keepVoteIfNeeded() {
    return keepVoteIfNeeded(timers.nowNanos() + timeout.toNanos());
  }

  private CompletionStage<?> keepVoteIfNeeded(long deadlineNanos) {
    return awaitSpareVote(deadlineNanos)
        .thenAccept(
            spare -> {
              if (!spare) {
                steps.stopStatefulWork();
                steps.stopWithoutLeaving();
              }
            });
  }

  /** Reserves a quarter of the time for the handoffs, which a failed member would block anyway. */
  private CompletionStage<Boolean> awaitSpareVote(long deadlineNanos) {
    return mayLeave
        ? steps
            .awaitSpareVote(remaining(deadlineNanos).multipliedBy(3).dividedBy(4))
            .thenApply(spare -> mayLeave = spare)
        : CompletableFuture.completedFuture(false);
  }

  private Duration timeLeft(long deadlineNanos) {
    return Duration.ofNanos(Math.max(0, deadlineNanos - timers.nowNanos()));
  }

  private Duration remaining(long deadlineNanos) {
    return Duration.ofNanos(Math.max(MIN_STEP_TIMEOUT_NANOS, deadlineNanos - timers.nowNanos()));
  }
}
