package io.actormesh.runtime.link;

import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.logging.NonBlockingLogger;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * A periodic check that runs only while there is work to observe. All checks of a JVM share one
 * thread and its wake-ups, so a check must neither block nor use a logger that can. This class is
 * thread-safe.
 */
public final class Sampler implements AutoCloseable {
  /** The time of a check's next run. */
  public enum Next {
    /** After the next invocation of {@link #arm}. */
    WHEN_ARMED,
    /** At the next tick, which is at most 5 ms away. */
    TICK,
    /** After 0.5 ms. */
    SOON
  }

  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final long SOON_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

  /** The delay of {@link #armLater}. */
  public static final long LATER_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** The ticks for which a busy check stays armed, because arming it costs another wake-up. */
  private static final int BUSY_TICKS = 8;

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(Sampler.class);
  private static final Ticker TICKER = Ticker.system();
  private static final ScheduledThreadPoolExecutor THREAD = newScheduler();
  private static int retained;

  @SuppressForbidden(
      "the subclass identifies the thread, which must inherit no thread-local values")
  private static final class SamplerThread extends Thread {
    SamplerThread(Runnable task) {
      super(null, task, "actormesh-sampler", 0, false);
      setDaemon(true);
      setContextClassLoader(Sampler.class.getClassLoader());
    }
  }

  private final Supplier<Next> check;
  private final AtomicBoolean armed = new AtomicBoolean();
  private final AtomicBoolean armedLater = new AtomicBoolean();
  private volatile boolean closed;

  // These two fields belong to the thread that has armed the check, and then to the sampler.
  private long idleSinceNanos = TICKER.nowNanos() - TICK_NANOS;
  private int busyTicks;

  /** Creates a sampler that is not armed. */
  public Sampler(Supplier<Next> check) {
    this.check = check;
  }

  private static ScheduledThreadPoolExecutor newScheduler() {
    var scheduler = new ScheduledThreadPoolExecutor(1, SamplerThread::new);
    scheduler.setKeepAliveTime(1, TimeUnit.SECONDS);
    scheduler.allowCoreThreadTimeOut(true);
    return scheduler;
  }

  public static boolean isCurrentThread() {
    return Thread.currentThread() instanceof SamplerThread;
  }

  /** Keeps the thread alive until {@link #releaseThread}, so that no call has to start it. */
  public static synchronized void retainThread() {
    retained++;
    THREAD.allowCoreThreadTimeOut(false);
    var unused = THREAD.prestartCoreThread();
  }

  /** Undoes one {@link #retainThread}. After the last one, the thread ends when it is idle. */
  public static synchronized void releaseThread() {
    THREAD.allowCoreThreadTimeOut(--retained == 0);
  }

  /** Runs a task on the samplers' thread. */
  public static void execute(Runnable task) {
    THREAD.execute(task);
  }

  /** Runs the check at the next tick. Costs one read if the sampler is already armed. */
  public void arm() {
    arm(Next.TICK);
  }

  /** Runs the check at the given time, unless the sampler is already armed. */
  public void arm(Next first) {
    if (!armed.get() && armed.compareAndSet(false, true)) {
      boolean busy = TICKER.nowNanos() - idleSinceNanos < TICK_NANOS / 2;
      busyTicks = busy && first == Next.TICK ? BUSY_TICKS : 0;
      schedule(this::run, first);
    }
  }

  /**
   * Runs the check within {@link #LATER_NANOS}. All work in that time shares one run, whereas
   * {@link #arm} can cost two wake-ups for each piece of work. {@link #armed} remains false.
   */
  public void armLater() {
    if (!closed && !armed.get() && !armedLater.get() && armedLater.compareAndSet(false, true)) {
      var unused = THREAD.schedule(this::runLater, LATER_NANOS, TimeUnit.NANOSECONDS);
    }
  }

  private void runLater() {
    armedLater.set(false);
    Next next = runCheck();
    if (next != Next.WHEN_ARMED) {
      arm(next);
    }
  }

  /**
   * Returns whether the check is scheduled for the next tick. After the result changes to false,
   * the check runs once more unless the sampler has been closed.
   */
  public boolean armed() {
    return armed.get() && !closed;
  }

  /** Runs a task at the next tick, unless the sampler has been closed. */
  public void schedule(Runnable task) {
    schedule(task, Next.TICK);
  }

  private void schedule(Runnable task, Next time) {
    if (!closed) {
      long delayNanos =
          time == Next.SOON
              ? SOON_NANOS
              : TICK_NANOS - Math.floorMod(TICKER.nowNanos(), TICK_NANOS);
      var unused = THREAD.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
    }
  }

  private void run() {
    Next next = runCheck();
    if (next == Next.SOON) {
      busyTicks = 0;
    }
    if (next != Next.WHEN_ARMED || busyTicks-- > 0) {
      schedule(this::run, next);
      return;
    }
    idleSinceNanos = TICKER.nowNanos();
    armed.set(false);
    // Work that arrived just after the check has found the sampler still armed.
    next = runCheck();
    if (next != Next.WHEN_ARMED) {
      arm(next);
    }
  }

  private Next runCheck() {
    try {
      return closed ? Next.WHEN_ARMED : check.get();
    } catch (RuntimeException | OutOfMemoryError e) {
      LOG.error("Failed to check deadlines and blocked threads; retrying on the next tick.", e);
      return Next.TICK;
    }
  }

  @Override
  public void close() {
    closed = true;
  }
}
