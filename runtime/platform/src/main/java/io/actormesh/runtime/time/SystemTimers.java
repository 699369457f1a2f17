package io.actormesh.runtime.time;

import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.runtime.call.Ticker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Timers on the thread that the JDK uses for the timeouts of {@link CompletableFuture}. That thread
 * belongs to the JVM, so a node has nothing to stop and can time out the last step of its shutdown.
 */
final class SystemTimers implements Timers {

  static final SystemTimers INSTANCE = new SystemTimers();

  private static final Ticker TICKER = Ticker.system();

  private SystemTimers() {}

  @Override
  public long nowNanos() {
    return TICKER.nowNanos();
  }

  @Override
  @SuppressForbidden("the only place where the libraries use the JDK's delayer")
  public Timer schedule(Duration delay, Runnable task) {
    CompletableFuture<Boolean> due = new CompletableFuture<>();
    // Register the task first, because it would run on this thread if the delay had elapsed.
    var unusedTask =
        due.thenAccept(
            elapsed -> {
              if (elapsed) {
                run(task);
              }
            });
    var unusedTimeout =
        due.completeOnTimeout(true, TimeUnit.NANOSECONDS.convert(delay), TimeUnit.NANOSECONDS);
    return () -> due.complete(false);
  }

  private static void run(Runnable task) {
    try {
      task.run();
    } catch (RejectedExecutionException ignored) {
      // The task was meant for an executor that has stopped, together with its node.
    } catch (RuntimeException | Error e) {
      // Nobody reads the future that would otherwise receive the exception.
      Thread thread = Thread.currentThread();
      thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
    }
  }
}
