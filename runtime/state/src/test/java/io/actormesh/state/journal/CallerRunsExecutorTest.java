package io.actormesh.state.journal;

import static io.actormesh.test.Stages.get;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CallerRunsExecutorTest {

  private volatile boolean enabled = true;
  private final CallerRunsExecutor executor =
      new CallerRunsExecutor(Executors.newSingleThreadExecutor(), () -> enabled);

  @AfterEach
  void stop() {
    executor.shutdown();
  }

  @Test
  void nestedTaskRunsOnTheCallerAfterTheTaskThatSubmittedIt() {
    List<String> steps = new ArrayList<>();

    executor.execute(
        () -> {
          executor.execute(() -> steps.add("nested"));
          steps.add("outer");
        });

    assertThat(steps).containsExactly("outer", "nested");
  }

  @Test
  void longChainOfTasksContinuesOnThePool() {
    List<Thread> threads = new ArrayList<>();
    CompletableFuture<Boolean> done = new CompletableFuture<>();

    executor.execute(
        new Runnable() {
          @Override
          public void run() {
            threads.add(Thread.currentThread());
            executor.execute(threads.size() < 100_000 ? this : () -> done.complete(true));
          }
        });

    get(done);
    assertThat(threads.stream().filter(Thread.currentThread()::equals))
        .hasSize(CallerRunsExecutor.MAX_TASKS);
  }

  @Test
  void interruptReachesTheCallerAndNoTask() {
    List<Boolean> seen = new ArrayList<>();
    Thread.currentThread().interrupt();

    executor.execute(() -> seen.add(Thread.currentThread().isInterrupted()));

    assertThat(Thread.interrupted()).isTrue();
    assertThat(seen).containsExactly(false);
  }

  @Test
  void tasksUseThePoolWhileTheExecutorIsDisabled() {
    enabled = false;

    assertThat(get(CompletableFuture.supplyAsync(Thread::currentThread, executor)))
        .isNotEqualTo(Thread.currentThread());
  }
}
