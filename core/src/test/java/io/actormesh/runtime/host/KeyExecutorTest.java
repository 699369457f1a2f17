package io.actormesh.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** The test is the pool's only thread. */
class KeyExecutorTest {

  private final Queue<Runnable> pool = new ArrayDeque<>();
  private final KeyExecutor executor = new KeyExecutor(pool::add);
  private final List<String> ran = new ArrayList<>();

  @Test
  void anActorThatIsSentToWithoutWakingRunsAfterTheSenderInTheSameTask() {
    executor.execute(
        () -> {
          KeyExecutor.sendWithoutWaking(() -> executor.execute(() -> ran.add("receiver")));
          ran.add("sender");
        });

    pool.remove().run();

    assertThat(ran).containsExactly("sender", "receiver");
    assertThat(pool).isEmpty();
  }

  @Test
  void whileAnActorRunsATaskWaitsInThePoolForThoseBehindIt() {
    executor.execute(() -> ran.add("first with tasks: " + pool.size()));
    executor.execute(() -> ran.add("last"));

    pool.remove().run();

    assertThat(ran).containsExactly("first with tasks: 1", "last");
  }

  @Test
  void whatAnActorSendsOtherwiseDoesNotWaitForIt() {
    executor.execute(
        () -> {
          executor.execute(() -> {});
          ran.add("tasks: " + pool.size());
        });

    pool.remove().run();

    assertThat(ran).containsExactly("tasks: 1");
  }

  @Test
  void aSenderOnAnotherThreadWakesOneAllTheSame() {
    KeyExecutor.sendWithoutWaking(() -> executor.execute(() -> ran.add("receiver")));

    pool.remove().run();

    assertThat(ran).containsExactly("receiver");
  }

  @Test
  void aSenderThatFailsLeavesItsReceiverToAnotherTask() {
    executor.execute(
        () -> {
          KeyExecutor.sendWithoutWaking(() -> executor.execute(() -> ran.add("receiver")));
          throw new IllegalStateException("failed");
        });

    assertThatThrownBy(pool.remove()::run).hasMessage("failed");
    pool.remove().run();

    assertThat(ran).containsExactly("receiver");
  }

  @Test
  void otherServicesGetTheThreadBeforeManyActorsHaveAllRun() {
    for (int actor = 0; actor < 1000; actor++) {
      executor.execute(() -> ran.add("actor"));
    }
    pool.add(() -> ran.add("other"));

    while (!pool.isEmpty()) {
      pool.remove().run();
    }

    assertThat(ran).hasSize(1001);
    assertThat(ran.indexOf("other")).isLessThan(100);
  }
}
