package io.actormesh.runtime.node.process;

import io.actormesh.runtime.host.dispatch.RunningHandler;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;

/**
 * Keeps a drained node from leaving gracefully while an entity or a singleton is still running,
 * because another node would then start a second actor. The process halts instead, which the other
 * nodes treat as a crash. A node that does not own its JVM can only down itself.
 */
public record ForcedExit(ActorSystem<?> system, OverdueHandlers handlers, Timers timers) {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(ForcedExit.class);

  private static final int EXIT_CODE = 255;
  private static final Duration DOWN_TIMEOUT = Duration.ofSeconds(1);
  private static final String PROBLEM =
      "A singleton service or an entity is still running at the end of the drain";

  /** Returns a stage that completes when the shutdown may continue, unless the process halts. */
  public CompletionStage<Done> runIfNeeded() {
    List<RunningHandler> running = handlers.running(true);
    if (running.isEmpty()) {
      return CompletableFuture.completedStage(Done.getInstance());
    }
    if (mayHalt()) {
      OverdueHandlers.logAbandoned(running);
      LOG.error("{}. Halting the process, so that another node can take over safely", PROBLEM);
      NonBlockingLogger.flush();
      Runtime.getRuntime().halt(EXIT_CODE);
    }
    LOG.error(
        "{}, and another node may start it. This node is downing itself. The process cannot be"
            + " halted, because pekko.coordinated-shutdown.exit-jvm is off",
        PROBLEM);
    return downSelf();
  }

  /** Follows the rule of the lease, but also halts a JVM that is already exiting on a signal. */
  private boolean mayHalt() {
    return system.settings().config().getBoolean("pekko.coordinated-shutdown.exit-jvm")
        || CoordinatedShutdown.get(system)
            .getShutdownReason()
            .filter(CoordinatedShutdown.jvmExitReason()::equals)
            .isPresent();
  }

  private CompletionStage<Done> downSelf() {
    // An abandoned actor counts as stopped, which must not be announced to the other nodes.
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseBeforeActorSystemTerminate(),
            "actormesh-abandon",
            () -> {
              OverdueHandlers.abandon(handlers.running(true));
              return CompletableFuture.completedStage(Done.getInstance());
            });
    // Pekko's later phases wait for shards and singletons unless the node is down.
    CompletableFuture<Done> removed = new CompletableFuture<>();
    Cluster cluster = Cluster.get(system.classicSystem());
    cluster.registerOnMemberRemoved((Runnable) () -> removed.complete(Done.getInstance()));
    cluster.down(cluster.selfAddress());
    return timers.completeOnTimeout(removed, Done.getInstance(), DOWN_TIMEOUT);
  }
}
