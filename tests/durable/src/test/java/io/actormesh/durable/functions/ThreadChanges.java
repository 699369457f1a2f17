package io.actormesh.durable.functions;

import static java.util.Objects.requireNonNull;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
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
 * the way back. Background work can only add threads, so each way keeps the lowest count of each
 * pool.
 */
public final class ThreadChanges {

  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private static volatile @Nullable Map<Long, Long> atInsert;

  private final Way toDatabase = new Way();
  private final Way back = new Way();

  /** The threads that every write so far has used in one direction. */
  private static final class Way {
    private @Nullable Map<String, Integer> byPool;

    void observe(Map<Long, Long> before, Map<Long, Long> after) {
      Map<String, Integer> active = new HashMap<>();
      after.forEach(
          (id, bytes) -> {
            if (id != Thread.currentThread().getId() && bytes > before.getOrDefault(id, 0L)) {
              ThreadInfo thread = THREADS.getThreadInfo(id);
              String name = thread == null ? "" : thread.getThreadName();
              active.merge(name.replaceAll("\\d+$", ""), 1, Integer::sum);
            }
          });
      Map<String, Integer> earlier = byPool;
      if (earlier != null) {
        active.replaceAll((pool, count) -> Math.min(count, earlier.getOrDefault(pool, 0)));
      }
      byPool = active;
    }

    long changes() {
      return requireNonNull(byPool).values().stream().mapToInt(count -> count).sum() - 1L;
    }
  }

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
    toDatabase.observe(start, middle);
    back.observe(middle, end);
  }

  long count() {
    return toDatabase.changes() + back.changes();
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
