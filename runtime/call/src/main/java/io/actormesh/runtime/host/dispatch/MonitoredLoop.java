package io.actormesh.runtime.host.dispatch;

import io.actormesh.runtime.link.DeferredWakeUps;
import io.netty.channel.EventLoop;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import org.jspecify.annotations.Nullable;

/** An event loop that tracks its current task, so that blocking can be detected. */
final class MonitoredLoop {

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
  private static final boolean CPU_TIME_SUPPORTED = THREADS.isThreadCpuTimeSupported();

  private final EventLoop loop;
  private final BlockedLoopDetector detector;
  private volatile @Nullable Run running;

  MonitoredLoop(EventLoop loop, long blockingThresholdNanos) {
    this.loop = loop;
    this.detector = new BlockedLoopDetector(blockingThresholdNanos);
  }

  boolean isCurrent() {
    return loop.inEventLoop();
  }

  void execute(LoopExecutor owner, Runnable task) {
    loop.execute(new Run(this, owner, task));
  }

  /** Samples the current task. Must be called only by the monitoring thread. */
  void sample(long now, long intervalNanos) {
    Run run = running;
    if (run == null) {
      var unused = detector.sample(null, false, 0, intervalNanos);
      return;
    }
    long cpuNanos = CPU_TIME_SUPPORTED ? THREADS.getThreadCpuTime(run.threadId) : -1;
    switch (detector.sample(run, run.isWaiting(), cpuNanos, intervalNanos)) {
      case FINE -> {}
      case SLOW -> run.owner.onSlowRun(loop, detector.observedNanos(), now);
      case STUCK -> run.owner.onStuckRun(loop, detector.observedNanos());
    }
  }

  /** One scheduled run of an actor, which processes a batch of its messages. */
  private static final class Run implements Runnable {
    private final MonitoredLoop monitoredLoop;
    private final LoopExecutor owner;
    private final Runnable task;
    private @Nullable Thread thread;
    private long threadId;

    private Run(MonitoredLoop monitoredLoop, LoopExecutor owner, Runnable task) {
      this.monitoredLoop = monitoredLoop;
      this.owner = owner;
      this.task = task;
    }

    @Override
    public void run() {
      thread = Thread.currentThread();
      threadId = thread.getId();
      DeferredWakeUps suspended = DeferredWakeUps.suspend();
      monitoredLoop.running = this;
      try {
        task.run();
      } finally {
        monitoredLoop.running = null;
        DeferredWakeUps.resume(suspended);
      }
    }

    private boolean isWaiting() {
      Thread runner = thread;
      return runner != null && runner.getState() != Thread.State.RUNNABLE;
    }
  }
}
