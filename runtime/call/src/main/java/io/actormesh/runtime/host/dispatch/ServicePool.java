package io.actormesh.runtime.host.dispatch;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.link.Sampler;
import io.actormesh.runtime.link.Sampler.Next;
import io.actormesh.runtime.link.ThreadActivity;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The thread pool that services share. It runs as many tasks at a time as there are cores, in FIFO
 * order, and replaces a thread whose task blocks or computes for long. A replaced thread finishes
 * its task and then becomes idle. {@link PoolLane} bounds the number of replaced threads.
 *
 * <p>A fork-join pool cannot do this: it compensates only for a task that announces that it will
 * block, which JDBC drivers and locks do not do. The threads are sampled only while tasks wait, so
 * an idle pool causes no wake-ups. This class is thread-safe.
 */
public final class ServicePool extends AbstractExecutorService {
  /** The time for which further tasks are likely to block after one has. */
  private static final long FOLLOW_UP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** The time after which a thread that is not blocked is replaced. */
  private static final long MAX_COMPUTING_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /**
   * The maximum duration of one sample. A longer interval means that the JVM was paused or idle.
   */
  private static final long MAX_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private static final long KEEP_ALIVE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final int parallelism;
  private final ThreadFactory threads;
  private final PoolLane defaultLane;
  private final Queue<PoolLane.Task> tasks = new ConcurrentLinkedQueue<>();
  private final Set<Worker> workers = ConcurrentHashMap.newKeySet();

  /** The idle workers. The most recent one is reused first, so that the others can end. */
  private final Deque<Worker> idle = new ConcurrentLinkedDeque<>();

  /** The number of workers that are neither idle nor replaced. */
  private final AtomicInteger active = new AtomicInteger();

  private final AtomicInteger replacedWorkers = new AtomicInteger();
  private final Sampler sampler = new Sampler(this::sample);
  private volatile long replacedNanos;
  private long sampledNanos = Ticker.system().nowNanos();
  private volatile boolean shutDown;

  public ServicePool(int parallelism, ThreadFactory threads) {
    this.parallelism = parallelism;
    this.threads = threads;
    this.defaultLane = new PoolLane(this, new AtomicInteger());
  }

  /** Returns a factory for executors that divide the spare threads among themselves. */
  public Supplier<Executor> newLanes() {
    AtomicInteger held = new AtomicInteger();
    return () -> new PoolLane(this, held);
  }

  /** Runs a task. Tasks that belong to no service, such as those of streams, share one lane. */
  @Override
  public void execute(Runnable task) {
    tasks.add(task instanceof PoolLane.Task ofLane ? ofLane : new PoolLane.Task(defaultLane, task));
    activateWorker();
  }

  private void activateWorker() {
    for (int count = active.get(); count < parallelism; count = active.get()) {
      if (active.compareAndSet(count, count + 1)) {
        wakeOrStartWorker();
        return;
      }
    }
    startSampling();
  }

  private void wakeOrStartWorker() {
    Worker worker = idle.pollFirst();
    if (worker != null) {
      worker.wake();
      return;
    }
    try {
      Thread thread = threads.newThread(() -> new Worker().run());
      // A stuck handler must not keep the JVM alive.
      thread.setDaemon(true);
      thread.start();
    } catch (OutOfMemoryError threadLimitReached) {
      // The task stays queued, and the next sample tries again.
      active.decrementAndGet();
      startSampling();
    }
  }

  private void startSampling() {
    if (!sampler.armed()) {
      sampler.arm(nextSample());
    }
  }

  private Next nextSample() {
    return replacedWorkers.get() > 0 && Ticker.system().nowNanos() - replacedNanos < FOLLOW_UP_NANOS
        ? Next.SOON
        : Next.TICK;
  }

  private Next sample() {
    if (tasks.isEmpty()) {
      return Next.WHEN_ARMED;
    }
    long now = Ticker.system().nowNanos();
    long intervalNanos = Math.min(now - sampledNanos, MAX_INTERVAL_NANOS);
    sampledNanos = now;
    for (Worker worker : workers) {
      if (worker.tryReplace(intervalNanos)) {
        replacedNanos = now;
        replacedWorkers.incrementAndGet();
        active.decrementAndGet();
        activateWorker();
      }
    }
    activateWorker();
    return nextSample();
  }

  /** Ends each thread as soon as it is idle. Stopping actors may still submit tasks. */
  @Override
  public void shutdown() {
    shutDown = true;
    sampler.close();
    workers.forEach(worker -> LockSupport.unpark(worker.thread));
  }

  @Override
  public List<Runnable> shutdownNow() {
    shutdown();
    return List.of();
  }

  @Override
  public boolean isShutdown() {
    return shutDown;
  }

  @Override
  public boolean isTerminated() {
    return shutDown && workers.isEmpty();
  }

  /** Returns without waiting, because a stuck thread may never end. */
  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    return isTerminated();
  }

  /** One thread of the pool. */
  private final class Worker {
    private final Thread thread = Thread.currentThread();
    private final ThreadActivity activity = new ThreadActivity(thread);
    private volatile PoolLane.@Nullable Task running;
    private volatile boolean woken;

    void run() {
      workers.add(this);
      try {
        do {
          runTasks();
        } while (awaitWakeUp());
      } finally {
        workers.remove(this);
      }
    }

    /** Runs tasks until none is left or this worker has been replaced, and then becomes idle. */
    private void runTasks() {
      boolean replaced = false;
      for (PoolLane.Task task; !replaced && (task = tasks.poll()) != null; ) {
        if (task.lane.tryStart(task, parallelism)) {
          replaced = runTask(task);
        }
      }
      woken = false;
      idle.addFirst(this);
      (replaced ? replacedWorkers : active).decrementAndGet();
      // A task that was added since the last poll may have counted on this worker.
      if (!tasks.isEmpty()) {
        activateWorker();
      }
    }

    /** Runs a task, and returns whether this worker was replaced in the meantime. */
    private boolean runTask(PoolLane.Task task) {
      running = task;
      try {
        task.run();
      } catch (Throwable fatal) {
        thread.getUncaughtExceptionHandler().uncaughtException(thread, fatal);
      }
      running = null;
      // An interrupt that was meant for this task must not reach the next one.
      var unused = Thread.interrupted();
      return task.finish();
    }

    /** Waits until this worker is needed again. Returns false if its thread should end instead. */
    private boolean awaitWakeUp() {
      long startNanos = Ticker.system().nowNanos();
      while (!woken) {
        boolean expired = shutDown || Ticker.system().nowNanos() - startNanos >= KEEP_ALIVE_NANOS;
        if (expired && idle.remove(this)) {
          return false;
        }
        LockSupport.parkNanos(this, KEEP_ALIVE_NANOS);
        var unused = Thread.interrupted();
      }
      return true;
    }

    void wake() {
      woken = true;
      LockSupport.unpark(thread);
    }

    /**
     * Marks this worker as replaced if its task is blocked or has computed for long. One sample of
     * a blocked thread is enough, because a needless replacement lasts only until the task ends.
     */
    boolean tryReplace(long intervalNanos) {
      PoolLane.Task task = running;
      if (task == null || task.isReplaced()) {
        return false;
      }
      boolean blocked = activity.sample() == ThreadActivity.State.BLOCKED;
      task.sampledNanos += intervalNanos;
      return (blocked || task.sampledNanos >= MAX_COMPUTING_NANOS) && task.tryReplace(blocked);
    }
  }
}
