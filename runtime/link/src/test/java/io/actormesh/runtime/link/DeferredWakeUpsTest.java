package io.actormesh.runtime.link;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DeferredWakeUpsTest {

  private final LinkLoops loops = LinkLoops.start("node", 1);
  private final AtomicInteger wakeUps = new AtomicInteger();
  private final Runnable wakeUp = wakeUps::incrementAndGet;

  @AfterEach
  void close() {
    assertThat(loops.shutdown(Duration.ZERO)).succeedsWithin(Duration.ofSeconds(10));
  }

  @Test
  void burstCausesOneWakeUpAfterItsLastMessage() throws Exception {
    onLoop(
        () -> {
          submit(10);
          assertThat(wakeUps).hasValue(0);
        });
    onLoop(() -> assertThat(wakeUps).hasValue(1));
  }

  @Test
  void otherThreadsWakeUpImmediately() {
    submit(2);
    assertThat(wakeUps).hasValue(2);
  }

  @Test
  void batchEndsAtItsMaximumSizeOrAge() throws Exception {
    onLoop(
        () -> {
          submit(DeferredWakeUps.MAX_MESSAGES + 1);
          assertThat(wakeUps).hasValue(1);
          DeferredWakeUps.submit(wakeUp, DeferredWakeUps.MAX_AGE_NANOS);
          assertThat(wakeUps).hasValue(2);
        });
  }

  private void submit(int messages) {
    for (int i = 0; i < messages; i++) {
      DeferredWakeUps.submit(wakeUp, 0);
    }
  }

  private void onLoop(Runnable task) throws Exception {
    loops.next().submit(task).get(10, SECONDS);
  }
}
