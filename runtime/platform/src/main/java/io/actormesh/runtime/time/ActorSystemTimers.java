package io.actormesh.runtime.time;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Scheduler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContext;

/**
 * The timers of {@link Timers#of}. Scheduled tasks use Pekko's scheduler, so that periodic work
 * ends with the node. Timeouts do not, because a future must complete even if its node has stopped.
 */
final class ActorSystemTimers implements Timers {

  private static final Logger LOG = LoggerFactory.getLogger(ActorSystemTimers.class);

  private final Scheduler scheduler;
  private final @Nullable TicklessScheduler tickless;
  private final ExecutionContext dispatcher;
  private final boolean onBeat;

  private ActorSystemTimers(ActorSystem<?> system, ExecutionContext dispatcher, boolean onBeat) {
    this.scheduler = system.scheduler();
    this.tickless =
        system.classicSystem().scheduler() instanceof TicklessScheduler own ? own : null;
    this.dispatcher = dispatcher;
    this.onBeat = onBeat;
  }

  static Timers onInternalDispatcher(ActorSystem<?> system) {
    var internal = DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher");
    return new ActorSystemTimers(system, system.dispatchers().lookup(internal), false);
  }

  static Timers onSchedulerThread(ActorSystem<?> system) {
    return new ActorSystemTimers(system, ExecutionContext.fromExecutor(Runnable::run), true);
  }

  @Override
  public long nowNanos() {
    return SystemTimers.INSTANCE.nowNanos();
  }

  @Override
  public Timer schedule(Duration delay, Runnable task) {
    TicklessScheduler own = tickless;
    return own != null && onBeat && delay.compareTo(MAX_BEAT_LEAD) > 0
        ? submit(() -> own.submitNearBeat(delay.toNanos(), task, dispatcher))
        : submit(() -> scheduler.scheduleOnce(delay, task, dispatcher));
  }

  @Override
  public Timer schedulePoll(Duration interval, Runnable task) {
    TicklessScheduler own = tickless;
    return own == null
        ? schedule(interval, task)
        : submit(() -> own.submitAligned(interval.toNanos(), task, dispatcher));
  }

  private static Timer submit(Supplier<Cancellable> submission) {
    try {
      Cancellable scheduled = submission.get();
      return scheduled::cancel;
    } catch (RuntimeException e) {
      // The scheduler has stopped because the node is terminating. The task can be dropped, because
      // the shutdown fails all pending calls.
      LOG.debug("Failed to schedule a task because the scheduler has stopped: {}", e.toString());
      return () -> {};
    }
  }

  @Override
  public <T extends @Nullable Object> CompletableFuture<T> orTimeout(
      CompletableFuture<T> future, Duration timeout) {
    return SystemTimers.INSTANCE.orTimeout(future, timeout);
  }

  @Override
  public <T extends @Nullable Object> CompletableFuture<T> completeOnTimeout(
      CompletableFuture<T> future, @Nullable T value, Duration timeout) {
    return SystemTimers.INSTANCE.completeOnTimeout(future, value, timeout);
  }

  @Override
  public Executor delayedExecutor(Duration delay, Executor executor) {
    return SystemTimers.INSTANCE.delayedExecutor(delay, executor);
  }
}
