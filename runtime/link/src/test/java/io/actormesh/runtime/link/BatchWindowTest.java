package io.actormesh.runtime.link;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The tests run inside a task of the event loop, so that the timer cannot fire during them. */
class BatchWindowTest {

  private static final int BURST = BatchWindow.MIN_TASKS;

  private final LinkLoops loops = LinkLoops.start("node", 1);
  private final CountDownLatch timedOut = new CountDownLatch(1);
  private final BatchWindow window = new BatchWindow(timedOut::countDown);
  private final AtomicInteger writes = new AtomicInteger();
  private final Runnable write = writes::incrementAndGet;

  @BeforeEach
  void recordFastTasks() {
    window.recordRunTime(1_000_000, 1_000);
  }

  @AfterEach
  void close() {
    assertThat(loops.shutdown(Duration.ZERO)).succeedsWithin(Duration.ofSeconds(10));
  }

  @Test
  void repliesAndCallsAreWrittenOnceWhenTheWindowCloses() throws Exception {
    onLoop(
        () -> {
          window.openFor(BURST);
          window.enter();
          assertThat(DeferredWrites.defer(write)).isTrue();
          assertThat(DeferredWrites.deferCall(write)).isTrue();
          assertThat(writes).hasValue(0);
          window.close();
          assertThat(writes).hasValue(1);
          assertThat(DeferredWrites.defer(write)).isFalse();
        });
  }

  @Test
  void timerRunsTheWritesOfABurstThatNeverFinishes() throws Exception {
    onLoop(
        () -> {
          window.openFor(BURST);
          window.enter();
          assertThat(DeferredWrites.defer(write)).isTrue();
          window.leave();
        });
    assertThat(timedOut.await(10, SECONDS)).isTrue();
    assertThat(writes).hasValue(1);
    assertThat(window.isOpen()).isFalse();
  }

  @Test
  void staysClosedForSmallBurstsAndSlowTasks() throws Exception {
    onLoop(
        () -> {
          window.openFor(BURST - 1);
          assertThat(window.isOpen()).isFalse();
          for (int i = 0; i < 100; i++) {
            window.recordRunTime(Duration.ofMillis(1).toNanos(), 1);
          }
          window.openFor(BURST);
          assertThat(window.isOpen()).isFalse();
        });
  }

  @Test
  void opensAfterASinglePause() throws Exception {
    window.recordRunTime(Duration.ofSeconds(1).toNanos(), 1);
    onLoop(
        () -> {
          window.openFor(BURST);
          assertThat(window.isOpen()).isTrue();
        });
  }

  @Test
  void staysClosedWithoutAnEventLoopForTheTimer() {
    window.openFor(BURST);
    assertThat(window.isOpen()).isFalse();
  }

  @Test
  void callsOfEntitiesAreNotDeferred() throws Exception {
    onLoop(
        () -> {
          new DeferredWrites(() -> true).begin();
          assertThat(DeferredWrites.deferCall(write)).isFalse();
        });
  }

  private void onLoop(Runnable task) throws Exception {
    loops.next().submit(task).get(10, SECONDS);
  }
}
