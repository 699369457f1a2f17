package io.actormesh.runtime.node.process;

import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLoggerFactory;

/**
 * Prints startup progress to standard error when no logging backend is present.
 *
 * @param enabled whether to print, which is true if there is no logging backend
 * @param delayedExecutor an executor that runs each task after {@link #REPORT_DELAY}
 * @param out receives each line of output
 */
public record StartWithoutLogging(boolean enabled, Executor delayedExecutor, Consumer<String> out) {

  /**
   * The time that joining the cluster may take before a progress message is printed. A faster join
   * prints nothing.
   */
  private static final Duration REPORT_DELAY = Duration.ofSeconds(5);

  public static StartWithoutLogging create() {
    return new StartWithoutLogging(
        LoggerFactory.getILoggerFactory() instanceof NOPLoggerFactory,
        Timers.system()
            .delayedExecutor(REPORT_DELAY, new CompletableFuture<Void>().defaultExecutor()),
        StartWithoutLogging::print);
  }

  /** Prints a message if the node is still joining after {@link #REPORT_DELAY} has elapsed. */
  public void reportSlowJoin(
      CompletableFuture<?> joined, String node, String method, Duration timeout) {
    if (enabled) {
      delayedExecutor.execute(
          () -> {
            if (!joined.isDone()) {
              out.accept(
                  "Actormesh: node "
                      + node
                      + " is waiting to join the mesh using "
                      + method
                      + " and will time out after "
                      + timeout.toSeconds()
                      + " s. No logging backend was found. For details, add one, such as"
                      + " ch.qos.logback:logback-classic.");
            }
          });
    }
  }

  /**
   * Prints the reason for a failed start, because the JVM may exit before the caller can report the
   * exception.
   */
  public void reportFailure(RuntimeException reason) {
    if (enabled) {
      out.accept("Actormesh: " + reason.getMessage());
    }
  }

  @SuppressForbidden(
      "standard error is the only output of an application without a logging backend")
  private static void print(String line) {
    System.err.println(line);
  }
}
