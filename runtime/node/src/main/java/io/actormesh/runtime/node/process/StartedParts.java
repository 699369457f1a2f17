package io.actormesh.runtime.node.process;

import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;

/**
 * The started components of a node, each with its stop action. A drain, a simulated crash and a
 * failed startup all stop the node through this class, so a registered component is never leaked.
 *
 * <p>Components stop in the order of their {@link StopPhase}, and within a phase in reverse start
 * order. A component that fails to stop or times out does not prevent the remaining components from
 * stopping. Thread-safe.
 */
public final class StartedParts {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(StartedParts.class);

  /** The shutdown phases in order, each with the timeout for stopping one component. */
  public enum StopPhase {
    /**
     * Components that send requests, such as the warm-up. They stop first because their requests
     * depend on all other components.
     */
    CALLER(2),
    /**
     * Thread pool monitors. They stop early because submitting a probe task to a terminating pool
     * can restart the pool.
     */
    MONITOR(1),
    /**
     * The actor system, which stops before the remaining components because its actors use them.
     * Termination normally takes less than a second, so a timeout indicates that the system is
     * stuck.
     */
    ACTOR_SYSTEM(5),
    /** The last phase, for components that have no special ordering requirement. */
    DEFAULT(2);

    private final Duration timeout;

    StopPhase(int seconds) {
      timeout = Duration.ofSeconds(seconds);
    }
  }

  private record Part(String name, StopPhase phase, Supplier<CompletionStage<?>> stop) {}

  private final Timers timers;
  private final Consumer<String> observer;
  private final List<Part> parts = new ArrayList<>();
  private @Nullable CompletableFuture<Done> stopped;

  /**
   * Creates an empty collection.
   *
   * @param observer receives the name of each started component and of each startup step; an
   *     exception thrown by the observer fails startup at that point
   */
  public StartedParts(Timers timers, Consumer<String> observer) {
    this.timers = timers;
    this.observer = observer;
  }

  /** Registers a component whose stop action is asynchronous. */
  public <T> T add(
      String name,
      StopPhase phase,
      T part,
      Function<? super T, ? extends CompletionStage<?>> stop) {
    Part added = new Part(name, phase, () -> stop.apply(part));
    boolean late;
    synchronized (parts) {
      parts.add(added);
      late = stopped != null;
    }
    if (late) {
      // The node was terminated while this component was starting.
      var unused = stop(added);
    }
    observer.accept(name);
    return part;
  }

  /** Registers a component whose stop action is synchronous. */
  public <T> T add(String name, T part, Consumer<? super T> stop) {
    return addSync(name, StopPhase.DEFAULT, part, stop);
  }

  /** Registers a component whose stop action is synchronous, and that stops in the given phase. */
  public <T> T addSync(String name, StopPhase phase, T part, Consumer<? super T> stop) {
    return add(
        name,
        phase,
        part,
        started -> {
          stop.accept(started);
          return CompletableFuture.completedFuture(Done.getInstance());
        });
  }

  /** Notifies the observer that a startup step is about to run. */
  public void onStep(String step) {
    observer.accept(step);
  }

  /**
   * Stops the components of the phase {@link StopPhase#CALLER}. The coordinated shutdown must call
   * this first, because it terminates the actor system before {@link #stop()} runs. Their stop
   * actions must be idempotent, because that method runs them again.
   */
  public CompletionStage<Done> stopCallers() {
    List<Part> callers;
    synchronized (parts) {
      callers = parts.stream().filter(part -> part.phase() == StopPhase.CALLER).toList();
    }
    CompletableFuture<Done> all = new CompletableFuture<>();
    stopNext(new ArrayDeque<>(callers), all);
    return all;
  }

  /**
   * Stops all components. Repeated calls return the same stage, which never completes
   * exceptionally.
   */
  public CompletionStage<Done> stop() {
    List<Part> order;
    CompletableFuture<Done> all = new CompletableFuture<>();
    synchronized (parts) {
      if (stopped != null) {
        return stopped;
      }
      stopped = all;
      order = new ArrayList<>(parts);
    }
    Collections.reverse(order);
    order.sort(Comparator.comparing(Part::phase));
    stopNext(new ArrayDeque<>(order), all);
    return all;
  }

  private void stopNext(Queue<Part> order, CompletableFuture<Done> all) {
    Part part = order.poll();
    if (part == null) {
      all.complete(Done.getInstance());
    } else {
      var unused = stop(part).whenComplete((done, failure) -> stopNext(order, all));
    }
  }

  private CompletableFuture<?> stop(Part part) {
    try {
      // orTimeout() fails the future that it is called on, so apply it to a derived stage rather
      // than to the component's own stage.
      CompletableFuture<Done> result =
          part.stop().get().thenApply(done -> Done.getInstance()).toCompletableFuture();
      return timers
          .orTimeout(result, part.phase().timeout)
          .whenComplete((done, failure) -> logFailure(part, failure));
    } catch (Throwable failure) {
      // Throwable is caught because an incompatible library that failed during startup may throw
      // the same LinkageError again.
      logFailure(part, failure);
      return CompletableFuture.completedFuture(Done.getInstance());
    }
  }

  private static void logFailure(Part part, @Nullable Throwable failure) {
    if (failure instanceof TimeoutException) {
      LOG.warn(
          "Timed out stopping the node's {} after {}; continuing the shutdown",
          part.name(),
          part.phase().timeout);
    } else if (failure != null) {
      LOG.warn("Failed to stop the node's {}: {}", part.name(), failure.toString());
    }
  }
}
