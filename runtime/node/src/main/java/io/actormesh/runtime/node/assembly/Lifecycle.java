package io.actormesh.runtime.node.assembly;

import io.actormesh.membership.database.DatabaseClient;
import io.actormesh.membership.formation.rule.JoinFailedException;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.node.parts.ConsulRegistrations;
import io.actormesh.runtime.node.parts.FeatureHooks;
import io.actormesh.runtime.node.parts.NodeParts;
import io.actormesh.runtime.node.plan.Hosting;
import io.actormesh.runtime.node.process.ExitLogLine;
import io.actormesh.runtime.node.process.ForcedExit;
import io.actormesh.runtime.node.process.NodeState;
import io.actormesh.runtime.node.process.NodeState.Phase;
import io.actormesh.runtime.node.process.RemovalExit;
import io.actormesh.runtime.node.process.RestartTurn;
import io.actormesh.runtime.node.process.ShutdownReasons;
import io.actormesh.runtime.node.process.StartedParts;
import io.actormesh.runtime.state.StateStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.event.Logging;
import org.jspecify.annotations.Nullable;

/**
 * The graceful shutdown (drain) of a node. It is triggered by SIGTERM, by the application, or by
 * the node's removal from the cluster.
 */
final class Lifecycle {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(Lifecycle.class);

  /** The time for which an unresponsive database can delay the shutdown of a rejected node. */
  private static final Duration REVOCATION_WAIT = Duration.ofSeconds(1);

  /** The shutdown reason of a regular drain. */
  private enum Reason implements CoordinatedShutdown.Reason {
    DRAIN,
    GUARDIAN_STOPPED
  }

  private final NodeParts parts;
  private final RestartTurn restartTurn;
  private final NodeState state;
  private final DrainSequence sequence;
  private final ConsulRegistrations registrations;
  private final StartedParts started;
  private final AtomicBoolean drainRequested = new AtomicBoolean();
  private final CompletableFuture<Done> terminated = new CompletableFuture<>();

  /** The reason why this node may not use its database, with the fix, or null. */
  private volatile @Nullable String rejection;

  Lifecycle(NodeParts parts, FeatureHooks hooks, ConsulRegistrations registrations) {
    this.parts = parts;
    this.restartTurn = new RestartTurn(parts.membership(), parts.timers());
    this.state = parts.state();
    this.sequence =
        new DrainSequence(
            new NodeDrainSteps(parts, hooks, registrations),
            parts.timers(),
            parts.settings().drain().timeout());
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
          // The JVM may exit as soon as the coordinated shutdown has finished.
          NonBlockingLogger.flush();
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

  /** Takes the first step of a drain, which the application completes with {@link #close}. */
  void announceDrain() {
    if (state.isReady() && state.drain() == Phase.READY) {
      var unused = parts.membership().drain();
    }
  }

  boolean wasStoppedByApplication() {
    return state.isKilled()
        || CoordinatedShutdown.get(parts.system())
            .getShutdownReason()
            .filter(ShutdownReasons.Closed.CLOSED::equals)
            .isPresent();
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
    var unused =
        shutDown(
            cause == null
                ? Reason.GUARDIAN_STOPPED
                : ShutdownReasons.GuardianFailed.GUARDIAN_FAILED);
  }

  /** Ends the node's access to its database, and then drains and stops the node. */
  void onDatabaseRejected(String problem) {
    rejection = problem;
    parts.membership().database().ifPresent(DatabaseClient::revoke);
    CompletableFuture<Done> revoked =
        CompletableFuture.supplyAsync(this::revokeStores, parts.durable().node.blocking());
    var unused =
        parts
            .timers()
            .completeOnTimeout(revoked, Done.getInstance(), REVOCATION_WAIT)
            .whenComplete((done, failure) -> stopAfterRejection(problem));
  }

  private Done revokeStores() {
    parts.plan().state().store().ifPresent(StateStore::revoke);
    parts.policyStore().ifPresent(StateStore::revoke);
    return Done.getInstance();
  }

  private void stopAfterRejection(String problem) {
    String cause = "because it cannot use the state database of its mesh. " + problem;
    LOG.error("Node {} is shutting down {}", parts.name(), cause);
    ExitLogLine.logAfter("Node " + parts.name() + " terminated " + cause, terminated);
    var unused = shutDown(ShutdownReasons.DatabaseRejected.DATABASE_REJECTED);
  }

  /** Returns the reason why this node may not use its database, or null if it may. */
  @Nullable String rejection() {
    return rejection;
  }

  /** Drains and stops the node, because a step of its startup has failed after a late join. */
  void onLateStartFailure(Throwable cause) {
    ExitLogLine.logAfter(
        "Node " + parts.name() + " terminated because it failed to complete its startup. " + cause,
        terminated);
    LOG.error(
        "Node {} is shutting down because it failed to complete its startup", parts.name(), cause);
    var unused = shutDown(ShutdownReasons.LateStartFailed.LATE_START_FAILED);
  }

  /** Drains and stops the node like {@link #drainAndStop}, but never exits the JVM. */
  CompletionStage<Done> close() {
    return shutDown(ShutdownReasons.Closed.CLOSED);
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
      return shutDown(ShutdownReasons.FailedStart.INSTANCE);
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
    if (!wasRemoved() || !state.isReady() || !parts.membership().servesWithoutMajority()) {
      return stopTraffic();
    }
    sequence.stopStatefulWork();
    List<String> services =
        parts.plan().hostings().stream()
            .filter(Hosting::isStateless)
            .map(hosting -> hosting.contract().name())
            .toList();
    return restartTurn.await(services).thenCompose(turn -> stopTraffic());
  }

  private CompletionStage<Done> stopTraffic() {
    if (wasRemoved()) {
      stopAfterShutdown();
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
          .thenCombine(registrations.deregisterAll(), (done, ignored) -> done)
          .thenCombine(sequence.keepVoteIfNeeded(), (done, ignored) -> done);
    }
    return (wasRemoved() ? stopAfterRemoval() : drain()).exceptionally(this::onDrainFailed);
  }

  /**
   * Stops the components of a removed node and, if configured, exits the JVM. This does not depend
   * on the termination of the actor system, which waits for Pekko's logger and so for the appender.
   */
  private void stopAfterShutdown() {
    Optional<RemovalExit> removalExit = parts.removalExit();
    removalExit.ifPresent(RemovalExit::onShutdownStarted);
    // The shutdown is already running, so runAll only returns its completion stage.
    CoordinatedShutdown.get(parts.system())
        .runAll(CoordinatedShutdown.clusterDowningReason())
        .whenComplete(
            (done, failure) -> {
              removalExit.ifPresent(exit -> exit.exitAfter(terminated));
              stopParts();
            });
  }

  private boolean wasRemoved() {
    return CoordinatedShutdown.get(parts.system())
        .getShutdownReason()
        .filter(CoordinatedShutdown.clusterDowningReason()::equals)
        .isPresent();
  }

  private CompletionStage<Done> stopAfterRemoval() {
    ExitLogLine.logAfter(
        "Node "
            + parts.name()
            + " terminated because it was removed from the cluster. "
            + parts.membership().describeLostConnections(),
        terminated);
    LOG.warn("Node {} is shutting down because it was removed from the cluster", parts.name());
    CompletionStage<?> stopped =
        parts.membership().servesWithoutMajority()
            ? sequence.drainAfterRemoval()
            : sequence.stopAfterRemoval();
    return stopped.thenApply(ignored -> Done.getInstance());
  }

  private CompletionStage<Done> drain() {
    LOG.info("Node {} is draining and accepts no new calls", parts.name());
    ForcedExit exit = new ForcedExit(parts.system(), parts.overdueHandlers(), parts.timers());
    return sequence
        .drain()
        // This also runs after a failed drain, which Pekko would follow with a graceful leave.
        .exceptionallyCompose(
            failure ->
                exit.runIfNeeded().thenCompose(done -> CompletableFuture.failedStage(failure)))
        .thenCompose(elapsed -> exit.runIfNeeded().thenApply(done -> elapsed))
        .thenApply(
            elapsed -> {
              LOG.info(
                  "Node {} drained in {} ms and is leaving the cluster",
                  parts.name(),
                  elapsed.toMillis());
              return Done.getInstance();
            });
  }

  private Done onDrainFailed(Throwable failure) {
    LOG.warn(
        "Node {} is leaving the cluster without completing its drain: {}",
        parts.name(),
        failure.toString());
    return Done.getInstance();
  }

  private void stopParts() {
    started
        .stop()
        .thenAccept(
            done -> {
              if (!terminated.isDone()) {
                NonBlockingLogger.flush();
                terminated.complete(done);
              }
            });
  }
}
