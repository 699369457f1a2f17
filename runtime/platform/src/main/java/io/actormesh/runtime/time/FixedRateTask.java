package io.actormesh.runtime.time;

import io.actormesh.runtime.call.Ticker;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.SchedulerException;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;

/**
 * A task of {@link TicklessScheduler} that repeats at a fixed rate until it is canceled or throws
 * an exception. Runs never overlap, and missed runs follow at one per tick.
 */
final class FixedRateTask implements Cancellable, Runnable {

  private final TicklessScheduler scheduler;
  private final Ticker ticker;
  private final long intervalNanos;
  private final ExecutionContext executor;

  /** The runnable, or null after the cancellation. */
  private volatile @Nullable Runnable runnable;

  private @Nullable Cancellable next;
  private long dueNanos;

  FixedRateTask(
      TicklessScheduler scheduler,
      Ticker ticker,
      long intervalNanos,
      Runnable runnable,
      ExecutionContext executor) {
    this.scheduler = scheduler;
    this.ticker = ticker;
    this.intervalNanos = intervalNanos;
    this.runnable = runnable;
    this.executor = executor;
  }

  void start(long initialDelayNanos) {
    dueNanos = ticker.nowNanos() + initialDelayNanos;
    if (initialDelayNanos > 0) {
      scheduleNext(initialDelayNanos);
    } else {
      scheduler.submit(0, this, executor);
    }
  }

  @Override
  public void run() {
    Runnable current = runnable;
    if (current == null) {
      return;
    }
    try {
      current.run();
      dueNanos += intervalNanos;
      scheduleNext(Math.max(1, dueNanos - ticker.nowNanos()));
    } catch (SchedulerException ignored) {
      // The scheduler has stopped, or the recipient of the scheduled message has terminated.
    }
  }

  private synchronized void scheduleNext(long delayNanos) {
    if (runnable != null) {
      next = scheduler.submit(delayNanos, this, executor);
    }
  }

  @Override
  public boolean cancel() {
    Runnable canceled;
    synchronized (this) {
      canceled = runnable;
      runnable = null;
      if (next != null) {
        next.cancel();
      }
    }
    ScheduledTask.notifyCanceled(canceled, executor);
    return canceled != null;
  }

  @Override
  public boolean isCancelled() {
    return runnable == null;
  }
}
