package io.actormesh.runtime.host.dispatch;

import io.actormesh.runtime.call.Ticker;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Monitors the event loops for tasks that block them. A loop runs one task at a time, so the
 * monitor only needs to sample the current task of each loop periodically.
 */
final class MonitoredLoops implements AutoCloseable {

  private static final int SAMPLES_PER_THRESHOLD = 4;

  private final List<MonitoredLoop> monitoredLoops;
  private final Ticker ticker;
  private final long periodNanos;
  private final ScheduledThreadPoolExecutor scheduler;
  private final AtomicBoolean monitoring = new AtomicBoolean();
  private final AtomicInteger sequence = new AtomicInteger();
  private long lastSampleNanos;

  MonitoredLoops(List<? extends EventLoop> loops, Ticker ticker, Duration blockingThreshold) {
    this.monitoredLoops =
        loops.stream().map(loop -> new MonitoredLoop(loop, blockingThreshold.toNanos())).toList();
    this.ticker = ticker;
    this.periodNanos = Math.max(1_000_000, blockingThreshold.toNanos() / SAMPLES_PER_THRESHOLD);
    this.scheduler = HostTimers.newSingleThreadScheduler("actormesh-host-watch");
  }

  boolean isEmpty() {
    return monitoredLoops.isEmpty();
  }

  int nextNumber() {
    return sequence.incrementAndGet();
  }

  /**
   * Schedules a task on the current event loop, or on the loop selected by {@code hash} if the
   * calling thread is not an event loop.
   */
  void execute(LoopExecutor owner, Runnable task, int hash) {
    MonitoredLoop monitoredLoop = current();
    if (monitoredLoop == null) {
      monitoredLoop = monitoredLoops.get(Math.floorMod(hash, monitoredLoops.size()));
    }
    monitoredLoop.execute(owner, task);
  }

  private @Nullable MonitoredLoop current() {
    for (MonitoredLoop monitoredLoop : monitoredLoops) {
      if (monitoredLoop.isCurrent()) {
        return monitoredLoop;
      }
    }
    return null;
  }

  /** Starts the periodic monitoring, unless it is already running. */
  void startMonitoring() {
    if (monitoring.compareAndSet(false, true)) {
      lastSampleNanos = ticker.nowNanos();
      var unused =
          scheduler.scheduleWithFixedDelay(
              this::sample, periodNanos, periodNanos, TimeUnit.NANOSECONDS);
    }
  }

  private void sample() {
    long now = ticker.nowNanos();
    // The interval is capped, because a GC pause that delayed this sample also paused the event
    // loops. That time must not be attributed to their tasks.
    long intervalNanos = Math.min(now - lastSampleNanos, 2 * periodNanos);
    lastSampleNanos = now;
    for (MonitoredLoop monitoredLoop : monitoredLoops) {
      monitoredLoop.sample(now, intervalNanos);
    }
  }

  @Override
  public void close() {
    scheduler.shutdownNow();
  }
}
