package io.actormesh.test;

import java.lang.management.ManagementFactory;

/** Measures allocations, which unlike time do not depend on the machine's load. */
public final class Allocations {

  private Allocations() {}

  /** Returns the fewest bytes that one of several runs of a task allocates on this thread. */
  public static long bytesOf(Runnable task) {
    var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    long fewest = Long.MAX_VALUE;
    for (int i = 0; i < 5; i++) {
      long before = threads.getCurrentThreadAllocatedBytes();
      task.run();
      fewest = Math.min(fewest, threads.getCurrentThreadAllocatedBytes() - before);
    }
    return fewest;
  }
}
