package io.actormesh.durable.functions;

import static java.util.Objects.requireNonNull;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.h2.api.Trigger;
import org.jspecify.annotations.Nullable;

/**
 * Counts the thread changes of a write to H2 in this JVM. A thread that takes part in the write
 * allocates memory, so this class counts the threads that do so on the way to the insert, and on
 * the way back. Background work can only add threads, so each way keeps its lowest count.
 */
public final class ThreadChanges {

  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private static volatile @Nullable Map<Long, Long> atInsert;

  private long toDatabase = Integer.MAX_VALUE;
  private long back = Integer.MAX_VALUE;

  /** The trigger on the journal's table, which H2 runs on the thread that inserts. */
  public static final class OnInsert implements Trigger {
    @Override
    public void fire(Connection connection, Object[] before, Object[] after) {
      // Without the latency of a database, the sender could find the result before it returns.
      LockSupport.parkNanos(500_000);
      atInsert = allocatedBytes();
    }
  }

  ThreadChanges() {}

  /** Observes one write, which must use no thread of the test but the current one. */
  void observe(Callable<?> write) throws Exception {
    atInsert = null;
    Map<Long, Long> start = allocatedBytes();
    write.call();
    Map<Long, Long> end = allocatedBytes();
    Map<Long, Long> middle = requireNonNull(atInsert);
    toDatabase = Math.min(toDatabase, countActive(start, middle) - 1);
    back = Math.min(back, countActive(middle, end) - 1);
  }

  long count() {
    return toDatabase + back;
  }

  private static long countActive(Map<Long, Long> before, Map<Long, Long> after) {
    long client = Thread.currentThread().getId();
    return after.entrySet().stream()
        .filter(thread -> thread.getKey() != client)
        .filter(thread -> thread.getValue() > before.getOrDefault(thread.getKey(), 0L))
        .count();
  }

  private static Map<Long, Long> allocatedBytes() {
    long[] ids = THREADS.getAllThreadIds();
    long[] bytes = THREADS.getThreadAllocatedBytes(ids);
    Map<Long, Long> byThread = new HashMap<>();
    for (int i = 0; i < ids.length; i++) {
      byThread.put(ids[i], bytes[i]);
    }
    return byThread;
  }
}
