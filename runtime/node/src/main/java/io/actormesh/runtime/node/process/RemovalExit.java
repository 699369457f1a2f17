package io.actormesh.runtime.node.process;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.time.Threads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Exits the JVM after the node is removed from the cluster, replacing Pekko's own exit logic.
 * During a network failure, the actor system occasionally fails to terminate, and Pekko then waits
 * 10 seconds before it exits. That timeout cannot be shortened for a single shutdown reason.
 *
 * @param code the exit code of the process
 */
public record RemovalExit(int code) {

  private static final String SHUTDOWN = "pekko.coordinated-shutdown";
  private static final String REMOVAL =
      SHUTDOWN
          + ".reason-overrides.\"org.apache.pekko.actor.CoordinatedShutdown$ClusterDowningReason$\"";

  /**
   * The maximum time to wait for the node to terminate. Pekko spends up to one second flushing
   * pending messages to other nodes.
   */
  private static final Duration TERMINATION_TIMEOUT = Duration.ofMillis(1500);

  /** The maximum time for the coordinated shutdown, whose timeouts miss a task that blocks. */
  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(30);

  /** The maximum time for the JVM's shutdown hooks, which may be waiting for a blocked logger. */
  private static final Duration HOOKS_TIMEOUT = Duration.ofSeconds(5);

  /**
   * Creates an exit handler from the actor system configuration. Returns an empty value if {@code
   * exit-jvm} is disabled for {@code ClusterDowningReason}.
   */
  public static Optional<RemovalExit> of(Config system) {
    Config removal = system.getConfig(REMOVAL).withFallback(system.getConfig(SHUTDOWN));
    return removal.getBoolean("exit-jvm")
        ? Optional.of(new RemovalExit(removal.getInt("exit-code")))
        : Optional.empty();
  }

  /**
   * Returns a configuration in which Pekko neither terminates the actor system nor exits the JVM
   * when this node is removed from the cluster.
   */
  public Config disablePekkoExit(Config system) {
    return ConfigFactory.parseString(REMOVAL + " { terminate-actor-system = off, exit-jvm = off }")
        .withFallback(system);
  }

  /** Halts the JVM if it is still running after 30 seconds. */
  public void onShutdownStarted() {
    haltAfter(SHUTDOWN_TIMEOUT);
  }

  /** Exits the JVM when the given stage completes or the timeout expires. */
  public void exitAfter(CompletionStage<?> terminated) {
    CountDownLatch latch = new CountDownLatch(1);
    var unused = terminated.thenRun(latch::countDown);
    // This must not be a daemon thread. Otherwise, the JVM could exit with code 0 before the thread
    // exits with the configured code.
    Threads.nonDaemon("actormesh-exit", () -> exit(latch)).start();
  }

  private void exit(CountDownLatch latch) {
    await(latch, TERMINATION_TIMEOUT);
    haltAfter(HOOKS_TIMEOUT);
    Runtime.getRuntime().exit(code);
  }

  /** Uses a thread of its own, because any shared thread may be blocked. */
  private void haltAfter(Duration timeout) {
    Runnable halt =
        () -> {
          await(new CountDownLatch(1), timeout);
          Runtime.getRuntime().halt(code);
        };
    Threads.daemon("actormesh-halt", halt).start();
  }

  private static void await(CountDownLatch latch, Duration timeout) {
    try {
      var unused = latch.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
