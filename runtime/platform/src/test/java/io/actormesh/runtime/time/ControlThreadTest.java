package io.actormesh.runtime.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ControlThreadTest {

  private static final Duration WAIT = Duration.ofSeconds(30);

  private final AtomicLong now = new AtomicLong();
  private final Queue<Runnable> pool = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<Throwable> uncaught = new CompletableFuture<>();
  private final CompletableFuture<Thread> thread = new CompletableFuture<>();
  private final CompletableFuture<Boolean> release = new CompletableFuture<>();
  private final ControlThread control = new ControlThread(this::newThread, now::get);

  private Thread newThread(Runnable task) {
    Thread created = new Thread(task);
    created.setUncaughtExceptionHandler((failed, e) -> uncaught.complete(e));
    thread.complete(created);
    return created;
  }

  @AfterEach
  void stop() throws InterruptedException {
    release.complete(true);
    control.close();
    thread.join().join(WAIT.toMillis());
    assertThat(thread.join().isAlive()).isFalse();
  }

  /** Blocks the control thread, and returns a task that waits behind the blocked one. */
  private Runnable block() {
    CompletableFuture<Boolean> blocked = new CompletableFuture<>();
    control.renew();
    control.execute(
        () -> {
          blocked.complete(true);
          release.join();
        },
        pool::add);
    assertThat(blocked).succeedsWithin(WAIT);
    Runnable waiting = () -> {};
    control.execute(waiting, pool::add);
    assertThat(pool).isEmpty();
    return waiting;
  }

  @Test
  void chainOfTasksNeedsNoPool() {
    CompletableFuture<Thread> last = new CompletableFuture<>();
    control.renew();

    control.execute(
        () -> control.execute(() -> last.complete(Thread.currentThread()), pool::add), pool::add);

    assertThat(last).succeedsWithin(WAIT).isSameAs(thread.join());
    assertThat(pool).isEmpty();
  }

  @Test
  void poolRunsAllTasksBeforeTheFirstPeriod() {
    control.execute(() -> {}, pool::add);

    assertThat(pool).hasSize(1);
  }

  @Test
  void poolRunsTheTasksBeyondTheBudgetOfEachPeriod() {
    for (int period = 1; period <= 2; period++) {
      control.renew();
      for (int i = 0; i < ControlThread.TASKS_PER_PERIOD + 3; i++) {
        control.execute(() -> {}, pool::add);
      }

      assertThat(pool).hasSize(3 * period);
    }
  }

  @Test
  void nextTaskMovesTheTasksBehindABlockedOneToTheirPools() {
    Runnable waiting = block();
    Runnable next = () -> {};
    now.addAndGet(ControlThread.MAX_BUSY_NANOS + 1);

    control.execute(next, pool::add);

    assertThat(pool).containsExactly(waiting, next);
  }

  @Test
  void nextPeriodMovesTheTasksBehindABlockedOneToTheirPools() {
    Runnable waiting = block();
    now.addAndGet(ControlThread.PERIOD.toNanos());

    control.renew();

    assertThat(pool).containsExactly(waiting);
  }

  @Test
  void closingLosesNoTask() {
    Runnable waiting = block();
    Runnable late = () -> {};

    control.close();
    control.renew();
    control.execute(late, pool::add);

    assertThat(pool).containsExactly(waiting, late);
  }

  @Test
  void errorAndInterruptDoNotReachTheNextTask() {
    Error error = new LinkageError("simulated");
    CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
    control.renew();

    control.execute(
        () -> {
          Thread.currentThread().interrupt();
          throw error;
        },
        pool::add);
    control.execute(() -> interrupted.complete(Thread.interrupted()), pool::add);

    assertThat(interrupted).succeedsWithin(WAIT).isEqualTo(false);
    assertThat(uncaught).isCompletedWithValue(error);
  }
}
