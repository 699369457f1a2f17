package io.actormesh.runtime.link;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;

/** Samples the state of another thread without stopping it. */
public final class ThreadStates {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private ThreadStates() {}

  /**
   * Returns whether a thread waits for a lock, a timer or I/O. A thread that reads from a socket is
   * reported as runnable, and can be recognized only by being in native code. A virtual thread has
   * no {@link ThreadInfo}, but parks when it reads from a socket.
   */
  public static boolean isBlocked(Thread thread) {
    if (thread.getState() != Thread.State.RUNNABLE) {
      return true;
    }
    ThreadInfo info = THREADS.getThreadInfo(thread.getId());
    return info != null && info.isInNative();
  }

  /** Returns the total CPU time of a thread, or -1 if the JVM does not measure it. */
  public static long cpuNanos(Thread thread) {
    return THREADS.isThreadCpuTimeSupported() ? THREADS.getThreadCpuTime(thread.getId()) : -1;
  }
}
