package io.actormesh.runtime.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import scala.concurrent.ExecutionContext;

class TaskQueueTest {

  private static final ExecutionContext DIRECT = ExecutionContext.fromExecutor(Runnable::run);

  private final TaskQueue queue = new TaskQueue();
  private final List<ScheduledTask> due = new ArrayList<>();

  @Test
  void emptyQueueNeedsNoWakeUp() {
    assertThat(advance(0)).isEqualTo(TaskQueue.NEVER);
  }

  @Test
  void onlyAnEarlierTaskWakesTheThread() {
    assertThat(queue.add(task(100))).isTrue();
    assertThat(advance(0)).isEqualTo(100);

    assertThat(queue.add(task(100))).isFalse();
    assertThat(queue.add(task(101))).isFalse();
    assertThat(queue.add(task(99))).isTrue();

    assertThat(advance(98)).isEqualTo(99);
    assertThat(due).isEmpty();
    assertThat(advance(100)).isEqualTo(101);
    assertThat(due).extracting(task -> task.dueTick).containsExactly(99L, 100L, 100L);
  }

  @Test
  void canceledTimeoutsCauseTwoWakeUpsPerTimeoutPeriod() {
    int wakeUps = 0;
    long wakeTick = advance(0);
    for (int tick = 0; tick < 5000; tick++) {
      if (tick == wakeTick) {
        wakeUps++;
        wakeTick = advance(tick);
      }
      ScheduledTask timeout = task(tick + 500);
      boolean wakes = queue.add(timeout);
      timeout.cancel();
      if (wakes) {
        wakeUps++;
        wakeTick = advance(tick);
      }
    }

    assertThat(wakeUps).isLessThanOrEqualTo(20);
    assertThat(due).isEmpty();
  }

  @Test
  void canceledTaskIsSkippedWhenTheNextWakeUpIsChosen() {
    ScheduledTask canceled = task(20);
    List.of(task(10), canceled, task(30)).forEach(queue::add);
    advance(0);

    canceled.cancel();

    assertThat(advance(10)).isEqualTo(30);
  }

  @Test
  void fullInboxWakesTheThread() {
    queue.add(task(10));
    advance(0);
    for (int i = 1; i < TaskQueue.MAX_INBOX_SIZE; i++) {
      assertThat(queue.add(task(20))).isFalse();
    }

    assertThat(queue.add(task(20))).isTrue();
  }

  @Test
  void canceledTasksWithLongDelaysDoNotAccumulate() {
    queue.add(task(10));
    for (int i = 0; i < 10_000; i++) {
      ScheduledTask task = task(1_000_000 + i);
      queue.add(task);
      advance(0);
      task.cancel();
    }

    assertThat(queue.size()).isLessThanOrEqualTo(1024);
  }

  private long advance(long tick) {
    return queue.advance(tick, due::add);
  }

  private static ScheduledTask task(long dueTick) {
    return new ScheduledTask(dueTick, () -> {}, DIRECT);
  }
}
