package io.actormesh.runtime.ingress.server;

import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Runs blocking tasks with a thread limit for each key, so that blocked tasks do not delay other
 * keys. Thread-safe.
 */
final class Bulkheads {

  static final int THREADS_PER_KEY = 32;

  /** The number of busy threads from which a key gets only {@link #RESERVED_PER_KEY}. */
  private static final int SHARED_THREADS = 128;

  private static final int RESERVED_PER_KEY = 2;
  static final int MAX_THREADS = 512;

  private static final class Lane {
    final Object key;
    final Set<Runnable> waiting = new LinkedHashSet<>();
    int running;

    Lane(Object key) {
      this.key = key;
    }
  }

  private record Turn(Lane lane, Runnable task) {}

  private final Executor threads;
  private final Map<Object, Lane> lanes = new HashMap<>();

  /** The lanes with waiting tasks, in the order in which they are served. */
  private final Set<Lane> backlog = new LinkedHashSet<>();

  private int running;

  /** Creates bulkheads on an executor that starts a thread whenever it has no idle one. */
  Bulkheads(Executor threads) {
    this.threads = threads;
  }

  /** Runs a task, which must not throw. */
  void execute(Object key, Runnable task) {
    Turn first;
    synchronized (this) {
      Lane lane = lanes.computeIfAbsent(key, Lane::new);
      lane.waiting.add(task);
      backlog.add(lane);
      first = mayStart(lane) ? take(lane) : null;
    }
    if (first != null) {
      threads.execute(() -> work(first));
    }
  }

  /** Removes a task that has not started. */
  synchronized void remove(Object key, Runnable task) {
    Lane lane = lanes.get(key);
    if (lane != null && lane.waiting.remove(task)) {
      tidy(lane);
    }
  }

  private void work(Turn first) {
    for (Turn turn = first; turn != null; turn = next(turn.lane())) {
      turn.task().run();
      // The interrupt that has canceled one task must not reach the next.
      var unused = Thread.interrupted();
    }
  }

  private synchronized @Nullable Turn next(Lane finished) {
    finished.running--;
    running--;
    tidy(finished);
    return backlog.stream().filter(this::mayStart).findFirst().map(this::take).orElse(null);
  }

  private boolean mayStart(Lane lane) {
    return running < MAX_THREADS
        && lane.running < (running < SHARED_THREADS ? THREADS_PER_KEY : RESERVED_PER_KEY);
  }

  private Turn take(Lane lane) {
    Iterator<Runnable> oldest = lane.waiting.iterator();
    Turn turn = new Turn(lane, oldest.next());
    oldest.remove();
    lane.running++;
    running++;
    backlog.remove(lane);
    if (!lane.waiting.isEmpty()) {
      backlog.add(lane);
    }
    return turn;
  }

  private void tidy(Lane lane) {
    if (lane.waiting.isEmpty()) {
      backlog.remove(lane);
      if (lane.running == 0) {
        lanes.remove(lane.key);
      }
    }
  }
}
