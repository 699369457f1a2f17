package io.actormesh.runtime.time;

import io.actormesh.runtime.call.Ticker;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * A monotonic clock, and timers that run on that clock. A component that receives its timers can be
 * tested in virtual time. Tasks, and the stages that depend on a timeout, must be short and must
 * not block. Implementations are thread-safe.
 */
public interface Timers extends Ticker {

  /** The maximum time by which a task of {@link #onBeat} runs early. */
  Duration MAX_BEAT_LEAD = Duration.ofMillis(30);

  /** A scheduled task. */
  @FunctionalInterface
  interface Timer {
    /** Prevents the task from starting. A task that is already running is not interrupted. */
    void cancel();
  }

  /**
   * Returns timers that run all tasks on one daemon thread of the JVM. They depend on no actor
   * system and never stop.
   */
  static Timers system() {
    return SystemTimers.INSTANCE;
  }

  /**
   * Returns the timers of a node. Scheduled tasks run on Pekko's internal dispatcher, with the
   * resolution of Pekko's scheduler, and are dropped once the actor system has terminated. Timeouts
   * and delayed executors use {@link #system()}, so they also work during and after the termination
   * and while all dispatchers are blocked.
   */
  static Timers of(ActorSystem<?> system) {
    return ActorSystemTimers.onInternalDispatcher(system);
  }

  /**
   * Returns timers like {@link #of}, whose tasks run on the scheduler's own thread and so depend on
   * no dispatcher. A task runs up to {@link #MAX_BEAT_LEAD} early if it can then share a wake-up
   * with the control plane, and within the call if it has no delay.
   */
  static Timers onBeat(ActorSystem<?> system) {
    return ActorSystemTimers.onSchedulerThread(system);
  }

  /** Runs a task once after the delay. The task never runs within this call. */
  Timer schedule(Duration delay, Runnable task);

  /**
   * Schedules the next run of a task that polls for as long as the node runs. To share a wake-up
   * with other timers, the run can be early or late by half of the interval, and by at most 250 ms.
   */
  default Timer schedulePoll(Duration interval, Runnable task) {
    return schedule(interval, task);
  }

  /** Returns {@link #nowNanos()} in milliseconds. */
  default long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(nowNanos());
  }

  /**
   * Runs a task repeatedly until it is canceled or throws an exception.
   *
   * @param delay the time from the end of one run to the start of the next
   */
  default Timer scheduleWithFixedDelay(Duration initialDelay, Duration delay, Runnable task) {
    return RepeatingTimer.start(this, initialDelay, delay, task);
  }

  /**
   * Fails the future with a {@link TimeoutException} unless it completes within the timeout, and
   * returns the same future. Pass a copy of a future that has other users.
   */
  default <T extends @Nullable Object> CompletableFuture<T> orTimeout(
      CompletableFuture<T> future, Duration timeout) {
    return onTimeout(future, timeout, () -> future.completeExceptionally(new TimeoutException()));
  }

  /**
   * Completes the future with the value unless it completes within the timeout, and returns the
   * same future. Pass a copy of a future that has other users.
   */
  default <T extends @Nullable Object> CompletableFuture<T> completeOnTimeout(
      CompletableFuture<T> future, @Nullable T value, Duration timeout) {
    return onTimeout(future, timeout, () -> future.complete(value));
  }

  /** Returns an executor that passes each task to the given executor after the delay. */
  default Executor delayedExecutor(Duration delay, Executor executor) {
    return task -> schedule(delay, () -> executor.execute(task));
  }

  private <T extends @Nullable Object> CompletableFuture<T> onTimeout(
      CompletableFuture<T> future, Duration timeout, Runnable complete) {
    if (!future.isDone()) {
      Timer timer = schedule(timeout, complete);
      // A pending timer would keep the future and its result in memory until the timeout.
      var unused = future.whenComplete((result, failure) -> timer.cancel());
    }
    return future;
  }
}
