package io.actormesh.runtime.ingress.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BulkheadsTest {

  /** The threads that have started. Each is blocked until the test runs it. */
  private final List<Runnable> threads = new ArrayList<>();

  private final List<Object> done = new ArrayList<>();
  private final Bulkheads bulkheads = new Bulkheads(threads::add);

  private Runnable submit(Object key) {
    Runnable task = () -> done.add(key);
    bulkheads.execute(key, task);
    return task;
  }

  @Test
  void blockedKeysLeaveAThreadForAnotherKey() {
    for (int i = 0; i < 5000; i++) {
      var unused = submit(i / 100);
    }
    int blocked = threads.size();
    var unused = submit("healthy");

    threads.get(blocked).run();
    assertThat(done).containsExactly("healthy");
  }

  @Test
  void everyTaskRunsOnABoundedNumberOfThreadsUnlessItIsRemoved() {
    for (int i = 0; i < 5000; i++) {
      var unused = submit(i % 1000);
    }
    bulkheads.remove("late", submit("late"));
    assertThat(threads).hasSize(Bulkheads.MAX_THREADS);

    threads.forEach(Runnable::run);
    assertThat(done).hasSize(5000).doesNotContain("late");
  }
}
