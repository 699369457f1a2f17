package io.actormesh.runtime.node;

import io.actormesh.membership.formation.JoinFailedException;
import io.actormesh.runtime.node.NodeState.Phase;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.event.Logging;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The graceful shutdown (drain) of a node. It is triggered by SIGTERM, by the application, or by
 * the node's removal from the cluster.
 */
final class Lifecycle {

  private static final Logger LOG = LoggerFactory.getLogger(Lifecycle.class);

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

  /** The shutdown reason of a regular drain. */
  private enum Reason implements CoordinatedShutdown.Reason {
    DRAIN,
    GUARDIAN_STOPPED
  }

  /** The shutdown reason of a node that joined the cluster and then failed to start. */
  enum FailedStart implements CoordinatedShutdown.Reason {
    INSTANCE
  }

  /** The shutdown reason of a node that is closed by its application. The JVM keeps running. */
  enum Closed implements CoordinatedShutdown.Reason {
    CLOSED
  }

  /** The shutdown reason of a node whose guardian has thrown an exception. */
  enum GuardianFailed implements CoordinatedShutdown.Reason {
    GUARDIAN_FAILED
  }

  private final NodeParts parts;
  private final NodeState state;
  private final FeatureHooks hooks;
  private final ConsulRegistrations registrations;
  private final StartedParts started;
  private final AtomicBoolean drainRequested = new AtomicBoolean();
  private final CompletableFuture<Done> terminated = new CompletableFuture<>();

  Lifecycle(NodeParts parts, FeatureHooks hooks, ConsulRegistrations registrations) {
    this.parts = parts;
    this.state = parts.state();
    this.hooks = hooks;
    this.registrations = registrations;
    this.started = hooks.started;
  }

  /**
   * Registers the node's {@link CoordinatedShutdown} tasks. The drain runs before all of Pekko's
   * own shutdown tasks.
   */
  void install() {
    ActorSystem<?> system = parts.system();
    CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
    shutdown.addTask(
        CoordinatedShutdown.PhaseBeforeServiceUnbind(), "actormesh-drain", this::drainOnce);
    shutdown.addTask(
        CoordinatedShutdown.PhaseBeforeActorSystemTerminate(),
        "actormesh-vitals",
        () -> {
          parts.vitals().close();
          return CompletableFuture.completedStage(Done.getInstance());
        });
    shutdown.addTask(
        CoordinatedShutdown.PhaseBeforeActorSystemTerminate(),
        "actormesh-quiet",
        () -> {
          // Raise the log level, because Pekko aborts its connections on termination and would log
          // two warnings per connection.
          system.classicSystem().eventStream().setLogLevel(Logging.ErrorLevel());
          return CompletableFuture.completedStage(Done.getInstance());
        });
    system.getWhenTerminated().whenComplete((done, failure) -> stopParts());
  }

  /** Starts draining the node. Returns false, and does nothing, if the node is already leaving. */
  boolean tryStartDrain() {
    if (state.isLeaving() || !drainRequested.compareAndSet(false, true)) {
      return false;
    }
    var unused = drainAndStop();
    return true;
  }

  CompletionStage<Done> drainAndStop() {
    return shutDown(Reason.DRAIN);
  }

  /** Drains and stops the node because its guardian has stopped, or has failed with the cause. */
  void onGuardianEnded(@Nullable Throwable cause) {
    if (cause == null) {
      LOG.info("Node {} is shutting down because its guardian has stopped", parts.name());
    } else {
      LOG.error("Node {} is shutting down because its guardian has failed", parts.name(), cause);
    }
    var unused = shutDown(cause == null ? Reason.GUARDIAN_STOPPED : GuardianFailed.GUARDIAN_FAILED);
  }

  /** Drains and stops the node like {@link #drainAndStop}, but never exits the JVM. */
  CompletionStage<Done> close() {
    return shutDown(Closed.CLOSED);
  }

  /**
   * Runs the coordinated shutdown and then stops the node's remaining components. Every shutdown
   * phase has a timeout, so the components are stopped even if the actor system fails to terminate.
   */
  private CompletionStage<Done> shutDown(CoordinatedShutdown.Reason reason) {
    CoordinatedShutdown.get(parts.system())
        .runAll(reason)
        .whenComplete((done, failure) -> stopParts());
    return terminated;
  }

  /**
   * Stops a node that failed to start. If the node has already joined, it leaves the cluster
   * gracefully so that the other nodes do not treat it as crashed.
   */
  CompletionStage<Done> stopAfterFailedStart(Throwable failure) {
    if (failure instanceof JoinFailedException) {
      // A failed join also triggers the coordinated shutdown directly. Both calls use the same
      // reason, so their order does not matter.
      return shutDown(CoordinatedShutdown.clusterJoinUnsuccessfulReason());
    }
    if (parts.membership().view().selfMember().isPresent()) {
      return shutDown(FailedStart.INSTANCE);
    }
    registrations.deregisterAll().whenComplete((ignored, error) -> stopParts());
    return terminated;
  }

  CompletionStage<Done> whenTerminated() {
    return terminated;
  }

  CompletionStage<Done> kill() {
    state.kill();
    // Abort all connections without notifying the peers.
    var unused = parts.loops().shutdown(Duration.ZERO);
    stopParts();
    return terminated;
  }

  private CompletionStage<Done> drainOnce() {
    if (wasRemoved()) {
      parts.removalExit().ifPresent(this::exitAfterShutdown);
    }
    Phase previous = state.drain();
    // The drain is skipped for a killed node, which simulates a crash, and for a starting node,
    // which has not yet announced that it is ready.
    if (previous == Phase.KILLED) {
      return CompletableFuture.completedFuture(Done.getInstance());
    }
    if (previous == Phase.STARTING) {
      return started
          .stopCallers()
          .thenCombine(registrations.deregisterAll(), (done, ignored) -> done);
    }
    return (wasRemoved() ? stopAfterRemoval() : drain()).exceptionally(this::onDrainFailed);
  }

  private void exitAfterShutdown(RemovalExit exit) {
    // The shutdown is already running, so runAll only returns its completion stage.
    CoordinatedShutdown.get(parts.system())
        .runAll(CoordinatedShutdown.clusterDowningReason())
        .whenComplete(
            (done, failure) -> {
              exit.exitAfter(terminated);
              stopParts();
            });
  }

  private boolean wasRemoved() {
    return CoordinatedShutdown.get(parts.system())
        .getShutdownReason()
        .filter(CoordinatedShutdown.clusterDowningReason()::equals)
        .isPresent();
  }

  /**
   * Stops a node that was removed from the cluster. The other nodes no longer communicate with this
   * node, so all drain steps that wait for their response are skipped.
   */
  private CompletionStage<Done> stopAfterRemoval() {
    ExitLogLine.logAfter(
        "Node "
            + parts.name()
            + " terminated because it was removed from the cluster. "
            + parts.membership().describeLostConnections(),
        terminated);
    LOG.warn("Node {} is shutting down because it was removed from the cluster", parts.name());
    hooks.removals.forEach(Runnable::run);
    parts.clients().close();
    CompletableFuture<?> all =
        CompletableFuture.allOf(
            withIngress(ingress -> ingress.terminate(REMOVAL_TIMEOUT)).toCompletableFuture(),
            parts.host().drain(REMOVAL_TIMEOUT).toCompletableFuture(),
            registrations.deregisterAll().toCompletableFuture(),
            parts.telemetry().flush().toCompletableFuture());
    return all.completeOnTimeout(null, 2 * REMOVAL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .thenApply(ignored -> Done.getInstance());
  }

  /**
   * Drains the node. The order of the steps matters, because each step relies on components that a
   * later step shuts down.
   */
  private CompletionStage<Done> drain() {
    long startNanos = parts.ticker().nowNanos();
    LOG.info("Node {} is draining and accepts no new calls", parts.name());
    // First, notify the peers so that they stop routing calls to this node. The node keeps serving
    // calls until all peers have confirmed.
    return parts
        .membership()
        .drain()
        // At the same time, enable maintenance mode in Consul, so that external clients stop using
        // this node's ingress.
        .thenCombine(registrations.drain(), (confirmed, ignored) -> confirmed)
        // Next, signal HTTP clients to close their connections. The ingress still serves all
        // requests.
        .thenCompose(confirmed -> withIngress(IngressPort::drain))
        .thenCompose(ignored -> completeInFlight())
        // Send GOAWAY to the peers that are still connected, to announce that no further calls will
        // be served.
        .thenCompose(drained -> parts.transport().drain())
        // Deregister from Consul while the node is still running.
        .thenCompose(ignored -> registrations.deregisterAll())
        // The node produces no more spans or access log entries, so flush them before the process
        // exits.
        .thenCompose(ignored -> parts.telemetry().flush())
        .thenApply(
            ignored -> {
              long millis = (parts.ticker().nowNanos() - startNanos) / 1_000_000;
              LOG.info("Node {} drained in {} ms and is leaving the cluster", parts.name(), millis);
              return Done.getInstance();
            });
  }

  /**
   * Waits for in-flight HTTP requests and calls to complete, and hands off keyed and singleton
   * services. All steps share a single deadline, so that the configured drain timeout bounds their
   * total duration.
   */
  private CompletionStage<Void> completeInFlight() {
    long deadlineNanos = parts.ticker().nowNanos() + parts.settings().drain().timeout().toNanos();
    // Drain streams concurrently with the ingress, because a streaming HTTP request completes only
    // when its stream is closed.
    CompletionStage<Void> streams = parts.host().drainStreams(remaining(deadlineNanos));
    CompletionStage<Done> steps =
        withIngress(ingress -> ingress.terminate(remaining(deadlineNanos)))
            .thenCombine(streams, (closed, ignored) -> closed);
    for (var drain : hooks.drains) {
      steps = steps.thenCompose(done -> drain.apply(remaining(deadlineNanos)));
    }
    // Finally, drain the hosted instances. Calls in progress run to completion, and queued calls
    // are
    // rejected so that their callers retry them on other nodes.
    return steps
        .thenCompose(done -> parts.host().drain(remaining(deadlineNanos)))
        .thenRun(parts.durable().keyed::onDrained);
  }

  private Duration remaining(long deadlineNanos) {
    return Duration.ofNanos(
        Math.max(MIN_STEP_TIMEOUT_NANOS, deadlineNanos - parts.ticker().nowNanos()));
  }

  private CompletionStage<Done> withIngress(Function<IngressPort, CompletionStage<Done>> step) {
    Optional<IngressPort> ingress = parts.ports().ingress();
    return ingress.map(step).orElseGet(() -> CompletableFuture.completedFuture(Done.getInstance()));
  }

  private Done onDrainFailed(Throwable failure) {
    LOG.warn(
        "Node {} is leaving the cluster without completing its drain: {}",
        parts.name(),
        failure.toString());
    return Done.getInstance();
  }

  private void stopParts() {
    started.stop().thenAccept(terminated::complete);
  }
}
