package io.actormesh.runtime.host.instance;

import io.actormesh.membership.logging.NonBlockingLogger;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.host.dispatch.HostTimers;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongPredicate;

/**
 * Checks for expired deadlines every 5 ms while calls are in flight, which avoids a timer for each
 * call. The sweeper is idle when there are no calls. Each host has one sweeper, which uses one
 * daemon thread.
 */
public final class DeadlineSweeper implements AutoCloseable {

  public static final long TICK_MILLIS = 5;
  private static final NonBlockingLogger LOG = NonBlockingLogger.of(DeadlineSweeper.class);

  private final Ticker ticker;
  private final LongPredicate sweep;
  private final ScheduledThreadPoolExecutor scheduler;
  private final AtomicBoolean armed = new AtomicBoolean();

  /**
   * Creates an idle sweeper.
   *
   * @param sweep checks the deadlines of all calls at the given time, and returns whether any calls
   *     remain
   */
  public DeadlineSweeper(Ticker ticker, LongPredicate sweep) {
    this.ticker = ticker;
    this.sweep = sweep;
    this.scheduler = HostTimers.newSingleThreadScheduler("actormesh-host-sweep");
  }

  /**
   * Arms the sweeper, that is, starts the periodic sweep if the sweeper is idle. This method is
   * invoked for every call, and costs only one volatile read if the sweeper is already armed.
   */
  void arm() {
    if (!armed.get() && armed.compareAndSet(false, true)) {
      schedule(this::tick);
    }
  }

  /**
   * Returns whether a sweep is scheduled. After the result changes to false, one more sweep is
   * guaranteed to run unless the sweeper has been closed.
   */
  public boolean armed() {
    return armed.get() && !scheduler.isShutdown();
  }

  /** Runs a task on the sweeper's thread after one tick. */
  public void schedule(Runnable task) {
    var unused = scheduler.schedule(task, TICK_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void tick() {
    if (trySweep()) {
      schedule(this::tick);
      return;
    }
    armed.set(false);
    // A call that arrived just after the last sweep found the sweeper still armed, and therefore
    // did not schedule a tick. Sweep once more after disarming, so that such a call is not missed.
    if (trySweep()) {
      arm();
    }
  }

  private boolean trySweep() {
    try {
      return sweep.test(ticker.nowNanos());
    } catch (RuntimeException e) {
      LOG.error("Failed to check call deadlines; retrying on the next tick.", e);
      return true;
    }
  }

  @Override
  public void close() {
    scheduler.shutdown();
  }
}
