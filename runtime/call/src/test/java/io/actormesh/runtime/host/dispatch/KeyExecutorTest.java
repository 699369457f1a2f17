package io.actormesh.runtime.host.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.link.DeferredWrites;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Tests {@link KeyExecutor} with the test thread acting as the only thread of the pool. */
class KeyExecutorTest {

  private final Queue<Runnable> pool = new ArrayDeque<>();
  private final VirtualTime ticker = new VirtualTime();
  private final AtomicBoolean checkScheduled = new AtomicBoolean(true);
  private final KeyExecutor executor = new KeyExecutor(pool::add, ticker, checkScheduled::get);
  private final List<String> ran = new ArrayList<>();

  private void runPool() {
    while (!pool.isEmpty()) {
      pool.remove().run();
    }
  }

  private void warmUpWithRunTime(int micros) {
    for (int actor = 0; actor < 10_000; actor++) {
      executor.execute(() -> ticker.advance(Duration.ofNanos(micros * 1000L)));
    }
    runPool();
  }

  /**
   * Runs an actor with {@code behind} other actors queued after it, and returns the number of tasks
   * pending in the pool when the first actor finishes.
   */
  private int tasksAfter(Runnable actor, int behind) {
    List<Integer> tasks = new ArrayList<>();
    executor.execute(
        () -> {
          actor.run();
          tasks.add(pool.size());
        });
    for (int other = 0; other < behind; other++) {
      executor.execute(() -> {});
    }
    runPool();
    return tasks.get(0);
  }

  private void reply() {
    if (!DeferredWrites.defer(() -> ran.add("written later"))) {
      ran.add("written immediately");
    }
  }

  private void blockUntilCheck() {
    ticker.advance(Duration.ofMillis(5));
    executor.check();
  }

  @Test
  void sendWithoutWakingRunsReceiverInSendersTask() {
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
  void actorsWithUnknownRunTimeAreNotBatched() {
    assertThat(tasksAfter(() -> {}, 1)).isEqualTo(1);
  }

  @Test
  void fastActorsAreBatched() {
    warmUpWithRunTime(2);

    assertThat(tasksAfter(executor::check, 64)).isZero();
  }

  @Test
  void largeBatchOfFastActorsGetsAnotherThread() {
    warmUpWithRunTime(10);

    assertThat(tasksAfter(() -> {}, 64)).isEqualTo(1);
  }

  @Test
  void batchingStopsWhenActorsBecomeSlow() {
    warmUpWithRunTime(2);
    warmUpWithRunTime(30);

    assertThat(tasksAfter(() -> {}, 1)).isEqualTo(1);
  }

  @Test
  void singlePreemptedActorDoesNotStopBatching() {
    warmUpWithRunTime(2);
    tasksAfter(() -> ticker.advance(Duration.ofMillis(4)), 0);

    assertThat(tasksAfter(() -> {}, 1)).isZero();
  }

  @Test
  void checkSubmitsTaskForActorsBehindBlockedActor() {
    warmUpWithRunTime(2);

    assertThat(tasksAfter(this::blockUntilCheck, 1)).isEqualTo(1);
  }

  @Test
  void secondBlockedActorDoesNotDelayOthersUntilNextCheck() {
    warmUpWithRunTime(2);
    executor.execute(
        () -> {
          blockUntilCheck();
          runPool();
        });
    executor.execute(() -> ran.add("second with tasks: " + pool.size()));
    executor.execute(() -> {});

    runPool();

    assertThat(ran).containsExactly("second with tasks: 1");
  }

  @Test
  void batchingStopsAfterLastCheck() {
    warmUpWithRunTime(2);
    Runnable lastCheck =
        () -> {
          checkScheduled.set(false);
          executor.check();
        };

    assertThat(tasksAfter(lastCheck, 1)).isEqualTo(1);
    assertThat(tasksAfter(() -> {}, 1)).isEqualTo(1);
  }

  @Test
  void replyOfFastActorIsWrittenAfterBatch() {
    warmUpWithRunTime(2);
    executor.execute(this::reply);
    executor.execute(() -> ran.add("behind"));

    runPool();

    assertThat(ran).containsExactly("behind", "written later");
  }

  @Test
  void replyOfSingleOrSlowActorIsWrittenImmediately() {
    warmUpWithRunTime(2);
    tasksAfter(this::reply, 0);
    warmUpWithRunTime(30);
    tasksAfter(this::reply, 1);

    assertThat(ran).containsExactly("written immediately", "written immediately");
  }

  @Test
  void checkWritesDeferredRepliesWhenPoolIsExhausted() {
    warmUpWithRunTime(2);
    executor.execute(this::reply);
    executor.execute(
        () -> {
          blockUntilCheck();
          ran.add("still blocked");
        });

    runPool();

    assertThat(ran).containsExactly("written later", "still blocked");
  }

  @Test
  void ordinarySendSubmitsAnotherTask() {
    executor.execute(
        () -> {
          executor.execute(() -> {});
          ran.add("tasks: " + pool.size());
        });

    pool.remove().run();

    assertThat(ran).containsExactly("tasks: 1");
  }

  @Test
  void sendWithoutWakingFromOutsidePoolSubmitsTask() {
    KeyExecutor.sendWithoutWaking(() -> executor.execute(() -> ran.add("receiver")));

    pool.remove().run();

    assertThat(ran).containsExactly("receiver");
  }

  @Test
  void receiverRunsInAnotherTaskIfSenderThrows() {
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
  void longBatchYieldsThreadToOtherServices() {
    for (int actor = 0; actor < 1000; actor++) {
      executor.execute(
          () -> {
            ticker.advance(Duration.ofNanos(10_000));
            ran.add("actor");
          });
    }
    pool.add(() -> ran.add("other"));

    runPool();

    assertThat(ran).hasSize(1001);
    assertThat(ran.indexOf("other")).isLessThan(100);
  }
}
