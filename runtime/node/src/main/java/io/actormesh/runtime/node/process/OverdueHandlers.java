package io.actormesh.runtime.node.process;

import io.actormesh.runtime.health.HandlerDescriptions;
import io.actormesh.runtime.host.dispatch.HandlerWatchdog;
import io.actormesh.runtime.host.dispatch.RunningHandler;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * Ends the drain of the host if handlers outlast its timeout. Such a handler is interrupted, and is
 * abandoned if it is stateless and keeps running. {@link ForcedExit} deals with the others.
 */
public record OverdueHandlers(HandlerWatchdog watchdog, Timers timers) {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(OverdueHandlers.class);

  // These delays count from the timeout, at which the host stops its actors.
  private static final Duration INTERRUPT_DELAY = Duration.ofMillis(200);
  private static final Duration ABANDON_DELAY = Duration.ofMillis(600);
  private static final Duration MAX_DELAY = Duration.ofMillis(750);

  private static final int MAX_LOGGED_STACKS = 3;
  private static final int MAX_LOGGED = 100;

  /**
   * Returns a stage that completes when the actors have stopped, or 750 ms after the timeout.
   *
   * @param stopped completes when the host's actors have stopped
   */
  public CompletionStage<Done> await(CompletionStage<?> stopped, Duration timeout) {
    CompletableFuture<Done> done =
        stopped.thenApply(ignored -> Done.getInstance()).toCompletableFuture();
    Timers.Timer timer = timers.schedule(timeout, () -> onTimeout(done));
    return done.whenComplete((result, failure) -> timer.cancel());
  }

  private void onTimeout(CompletableFuture<Done> done) {
    List<RunningHandler> overdue = watchdog.running();
    timers.schedule(INTERRUPT_DELAY, () -> interrupt(overdue));
    timers.schedule(ABANDON_DELAY, () -> abandon(running(false)));
    var unused = timers.completeOnTimeout(done, Done.getInstance(), MAX_DELAY);
  }

  private static void interrupt(List<RunningHandler> overdue) {
    List<RunningHandler> running = overdue.stream().filter(RunningHandler::isRunning).toList();
    log("Interrupting a handler that has outlasted the drain timeout", running);
    running.forEach(RunningHandler::interrupt);
  }

  /** Returns the running handlers of entities and singletons, or those of stateless services. */
  List<RunningHandler> running(boolean exclusive) {
    return watchdog.running().stream()
        .filter(each -> each.handler().isExclusive() == exclusive)
        .toList();
  }

  /** Logs handlers, and lets the actor system terminate without them. */
  static void abandon(List<RunningHandler> handlers) {
    logAbandoned(handlers);
    handlers.forEach(each -> each.handler().abandon());
  }

  static void logAbandoned(List<RunningHandler> handlers) {
    log("Abandoning a handler that has not returned", handlers);
  }

  private static void log(String action, List<RunningHandler> handlers) {
    for (int i = 0; i < Math.min(handlers.size(), MAX_LOGGED); i++) {
      RunningHandler handler = handlers.get(i);
      List<StackTraceElement> stack = i < MAX_LOGGED_STACKS ? handler.stack() : List.of();
      LOG.warn("{}: {}", action, HandlerDescriptions.withStack(handler, stack));
    }
    if (handlers.size() > MAX_LOGGED) {
      LOG.warn("{}: {} more are not logged", action, handlers.size() - MAX_LOGGED);
    }
  }
}
