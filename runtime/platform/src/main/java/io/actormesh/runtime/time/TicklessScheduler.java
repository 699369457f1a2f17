package io.actormesh.runtime.time;

import com.typesafe.config.Config;
import io.actormesh.runtime.call.Ticker;
import java.io.Closeable;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.AbstractScheduler;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.Scheduler;
import org.apache.pekko.actor.SchedulerException;
import org.apache.pekko.dispatch.MessageDispatcher;
import org.apache.pekko.dispatch.MonitorableThreadFactory;
import org.apache.pekko.event.LoggingAdapter;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/**
 * A Pekko scheduler whose thread sleeps until the next task is due, whereas Pekko's default wakes
 * up on every tick. Due times are rounded up to {@code pekko.scheduler.tick-duration}, so the tasks
 * of one tick share a wake-up. Scheduling a single task and canceling it take O(1) time and no
 * lock. This class is thread-safe.
 *
 * <p>For the dispatchers with a {@link ControlExecutor}, the scheduler also supervises the {@link
 * ControlThread}, and aligns repeating tasks with the {@link TimerGrid}. All other tasks wait at
 * least for their delay.
 */
public final class TicklessScheduler extends AbstractScheduler implements Closeable {

  private static final String TICK = "pekko.scheduler.tick-duration";
  private static final String STRICT = "pekko.scheduler.error-on-tick-duration-verification-failed";
  private static final String WHEEL_SIZE = "pekko.scheduler.ticks-per-wheel";

  /** The age at which the control thread starts. Before that, most tasks load classes. */
  private static final Duration CONTROL_THREAD_DELAY = Duration.ofSeconds(5);

  private final Set<String> controlDispatchers = ConcurrentHashMap.newKeySet();
  private final Ticker ticker = Ticker.system();
  private final long originNanos = ticker.nowNanos();
  private final TaskQueue queue = new TaskQueue();
  private final AtomicBoolean closed = new AtomicBoolean();
  private final LoggingAdapter log;
  private final long tickNanos;
  private final Duration shutdownTimeout;
  private final Thread thread;
  private @Nullable ControlThread controlThread;

  /** Creates a scheduler and starts its thread. Pekko calls this constructor reflectively. */
  public TicklessScheduler(Config config, LoggingAdapter log, ThreadFactory threads) {
    // The value is unused, but a configuration must be valid for both schedulers.
    int wheelSize = config.getInt(WHEEL_SIZE);
    if (Integer.bitCount(wheelSize) > 1) {
      throw new IllegalArgumentException(
          WHEEL_SIZE + ": " + wheelSize + " (expected: a power of 2)");
    }
    this.log = log;
    this.tickNanos = TimeUnit.MILLISECONDS.toNanos(tickMillis(config, log));
    this.shutdownTimeout = config.getDuration("pekko.scheduler.shutdown-timeout");
    this.thread = threads.newThread(this::run);
    thread.start();
  }

  private static long tickMillis(Config config, LoggingAdapter log) {
    long millis = config.getDuration(TICK, TimeUnit.MILLISECONDS);
    if (millis >= 1) {
      return millis;
    }
    String problem = TICK + ": " + config.getString(TICK) + " (expected: >= 1ms)";
    if (config.getBoolean(STRICT)) {
      throw new IllegalArgumentException(problem);
    }
    log.warning(problem + "; using 1ms");
    return 1;
  }

  /** Declares a dispatcher of the control plane, and returns the thread that all of them share. */
  synchronized ControlThread addControlDispatcher(String id, ThreadFactory threads) {
    controlDispatchers.add(id);
    if (controlThread == null) {
      ThreadFactory named =
          threads instanceof MonitorableThreadFactory pekko
              ? pekko.withName(pekko.name() + "-control")
              : threads;
      controlThread = new ControlThread(named, ticker);
      renewLater(controlThread, CONTROL_THREAD_DELAY);
    }
    return controlThread;
  }

  private void renewLater(ControlThread control, Duration delay) {
    Runnable renew =
        () -> {
          renewLater(control, ControlThread.PERIOD);
          control.renew();
        };
    try {
      submitAligned(delay.toNanos(), renew, ExecutionContext.fromExecutor(Runnable::run));
    } catch (SchedulerException stopped) {
      control.close();
    }
  }

  @Override
  public double maxFrequency() {
    return 1e9 / tickNanos;
  }

  @Override
  public Cancellable scheduleOnce(
      FiniteDuration delay, Runnable runnable, ExecutionContext executor) {
    checkDelay(delay);
    try {
      return delay.length() > 0 && isRepeatingControlTask(runnable, executor)
          ? submitAligned(delay.toNanos(), runnable, executor)
          : submit(delay.toNanos(), runnable, executor);
    } catch (SchedulerException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }

  /**
   * Returns whether a task is one run of a control plane timer. Pekko Cluster wraps this scheduler,
   * so its fixed delays arrive as single tasks, which only their type distinguishes from timeouts.
   */
  private boolean isRepeatingControlTask(Runnable runnable, ExecutionContext executor) {
    return ScheduledTask.isSchedulerTask(runnable)
        && executor instanceof MessageDispatcher dispatcher
        && controlDispatchers.contains(dispatcher.id());
  }

  /** Schedules the next run of a repeating task on the {@link TimerGrid}. */
  Cancellable submitAligned(long periodNanos, Runnable task, ExecutionContext executor) {
    return submitAt(tickOf(TimerGrid.dueNanos(elapsedNanos(), periodNanos)), task, executor);
  }

  /** Schedules a task that may run slightly early, if it can then share a beat. */
  Cancellable submitNearBeat(long delayNanos, Runnable task, ExecutionContext executor) {
    return submitAt(
        tickOf(TimerGrid.precedingBeatNanos(elapsedNanos(), delayNanos)), task, executor);
  }

  private long tickOf(long dueNanos) {
    return Math.floorDiv(dueNanos - 1, tickNanos) + 1;
  }

  @Override
  public Cancellable scheduleWithFixedDelay(
      FiniteDuration initialDelay,
      FiniteDuration delay,
      Runnable runnable,
      ExecutionContext executor) {
    checkInterval(delay);
    return super.scheduleWithFixedDelay(initialDelay, delay, runnable, executor);
  }

  /** Implements {@code scheduleAtFixedRate}. */
  @Override
  @SuppressWarnings("deprecation")
  public Cancellable schedule(
      FiniteDuration initialDelay,
      FiniteDuration interval,
      Runnable runnable,
      ExecutionContext executor) {
    checkDelay(initialDelay);
    checkInterval(interval);
    FixedRateTask task = new FixedRateTask(this, ticker, interval.toNanos(), runnable, executor);
    try {
      task.start(initialDelay.toNanos());
    } catch (SchedulerException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
    return task;
  }

  /**
   * Schedules a task, or passes it to its executor immediately if the delay is not positive.
   *
   * @throws SchedulerException if the scheduler has stopped. Pekko's repeating tasks end silently
   *     only on this exception
   */
  Cancellable submit(long delayNanos, Runnable runnable, ExecutionContext executor) {
    if (closed.get()) {
      throw stopped();
    }
    if (delayNanos <= 0) {
      executor.execute(runnable);
      return ScheduledTask.claimed(executor);
    }
    // The delay is divided separately, because its sum with the elapsed time can overflow.
    long dueTick =
        delayNanos / tickNanos + (elapsedNanos() + delayNanos % tickNanos) / tickNanos + 1;
    return submitAt(dueTick, runnable, executor);
  }

  private Cancellable submitAt(long dueTick, Runnable runnable, ExecutionContext executor) {
    ScheduledTask task = new ScheduledTask(dueTick, Objects.requireNonNull(runnable), executor);
    if (queue.add(task)) {
      LockSupport.unpark(thread);
    }
    // A concurrent close may have missed the task.
    if (closed.get() && task.cancel()) {
      throw stopped();
    }
    return task;
  }

  private static SchedulerException stopped() {
    // Applications and libraries recognize this exception by Pekko's message.
    return new SchedulerException("cannot enqueue after timer shutdown");
  }

  private void checkInterval(FiniteDuration interval) {
    if (interval.length() <= 0) {
      throw new IllegalArgumentException("interval: " + interval + " (expected: > 0)");
    }
    checkDelay(interval);
  }

  private void checkDelay(FiniteDuration delay) {
    if ((delay.toNanos() - 1) / tickNanos >= Integer.MAX_VALUE) {
      long maxSeconds = TimeUnit.NANOSECONDS.toSeconds(tickNanos * Integer.MAX_VALUE);
      throw new IllegalArgumentException(
          "The delay of "
              + delay.toSeconds()
              + " s exceeds the scheduler's maximum delay of "
              + maxSeconds
              + " s. Use a shorter delay, or raise "
              + TICK);
    }
  }

  private long elapsedNanos() {
    return ticker.nowNanos() - originNanos;
  }

  private void run() {
    while (!closed.get()) {
      try {
        long wakeTick = queue.advance(elapsedNanos() / tickNanos, TicklessScheduler::dispatch);
        // A task that waited for a lock on this thread may have consumed the wake-up from close.
        if (!closed.get()) {
          sleepUntil(wakeTick);
        }
      } catch (Throwable fatal) {
        // Pekko's handler decides whether the JVM exits. The other tasks must still run if not.
        thread.getUncaughtExceptionHandler().uncaughtException(thread, fatal);
      }
    }
  }

  private void sleepUntil(long tick) {
    // A task that ran on this thread may have set the interrupt flag, which would prevent parking.
    var unused = Thread.interrupted();
    if (tick > Long.MAX_VALUE / tickNanos) {
      LockSupport.park(this);
    } else {
      LockSupport.parkNanos(this, tick * tickNanos - elapsedNanos());
    }
  }

  private static void dispatch(ScheduledTask task) {
    Runnable runnable = task.claim();
    try {
      if (runnable != null) {
        task.executor.execute(runnable);
      }
    } catch (Exception | AssertionError e) {
      task.executor.reportFailure(e);
    }
  }

  /** Stops the thread, and runs the pending tasks that implement {@code TaskRunOnClose}. */
  @Override
  public void close() {
    if (closed.getAndSet(true)) {
      return;
    }
    synchronized (this) {
      if (controlThread != null) {
        controlThread.close();
      }
    }
    LockSupport.unpark(thread);
    try {
      thread.join(Math.max(1, shutdownTimeout.toMillis()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (thread.isAlive()) {
      log.warning("The scheduler's thread did not stop within {}", shutdownTimeout);
    } else {
      queue.advance(TaskQueue.NEVER, this::runOnClose);
    }
  }

  private void runOnClose(ScheduledTask task) {
    Runnable runnable = task.holds(Scheduler.TaskRunOnClose.class) ? task.claim() : null;
    try {
      if (runnable != null) {
        runnable.run();
      }
    } catch (SchedulerException ignored) {
      // The task tried to schedule another one.
    } catch (Exception | AssertionError e) {
      log.error(e, "A task failed while the scheduler was stopping");
    }
  }
}
