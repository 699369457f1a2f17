package io.actormesh.runtime.link;

import io.actormesh.runtime.call.Ticker;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;

/**
 * The samples of one thread, and the runtime's only definition of a blocked thread: one that waits
 * for a lock, a timer or I/O. A sample does not stop the thread. Not thread-safe.
 */
public final class ThreadActivity {
  /** The result of a sample. */
  public enum State {
    BLOCKED,
    COMPUTING,
    /** Runnable, but without much CPU time, as when it is preempted or waits for a class. */
    RUNNABLE
  }

  /** The share of a core above which a runnable thread is computing. */
  private static final double COMPUTING_SHARE = 0.25;

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final Thread thread;
  private long lastNanos;
  private long lastCpuNanos = -1;

  public ThreadActivity(Thread thread) {
    this.thread = thread;
  }

  /** Samples the thread. A virtual thread has no {@link ThreadInfo}, but parks for I/O. */
  public State sample() {
    if (thread.getState() != Thread.State.RUNNABLE) {
      return State.BLOCKED;
    }
    ThreadInfo info = THREADS.getThreadInfo(thread.getId());
    long cpuNanos =
        THREADS.isThreadCpuTimeSupported() ? THREADS.getThreadCpuTime(thread.getId()) : -1;
    return classifyRunnable(
        info != null && info.isInNative(), cpuNanos, Ticker.system().nowNanos());
  }

  /**
   * Classifies a runnable thread. One that reads from a socket and one that compresses data are
   * both in native code, so only their CPU time since the previous sample distinguishes them.
   *
   * @param cpuNanos the total CPU time of the thread, or -1 if it is unknown
   */
  State classifyRunnable(boolean inNative, long cpuNanos, long nowNanos) {
    boolean computing =
        lastCpuNanos >= 0 && cpuNanos - lastCpuNanos > COMPUTING_SHARE * (nowNanos - lastNanos);
    lastNanos = nowNanos;
    lastCpuNanos = cpuNanos;
    if (computing) {
      return State.COMPUTING;
    }
    return inNative ? State.BLOCKED : State.RUNNABLE;
  }
}
