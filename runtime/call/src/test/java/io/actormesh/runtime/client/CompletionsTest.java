package io.actormesh.runtime.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.link.DeferredWakeUps;
import io.actormesh.runtime.link.LinkLoops;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CompletionsTest {

  private static final int MAX_CONCURRENCY = 64;

  private final ExecutorService pool = Executors.newCachedThreadPool();
  private final Completions completions =
      new Completions(pool, pool, MAX_CONCURRENCY, new AtomicInteger(), System::nanoTime);

  @AfterEach
  void close() {
    pool.shutdownNow();
  }

  @Test
  void blockingCallbacksDoNotDelayOthers() throws Exception {
    CountDownLatch release = new CountDownLatch(1);
    CountDownLatch blocked = new CountDownLatch(10);
    for (int i = 0; i < 10; i++) {
      completions.add(
          () -> {
            blocked.countDown();
            await(release);
          });
    }
    assertThat(blocked.await(10, TimeUnit.SECONDS)).isTrue();

    CountDownLatch others = new CountDownLatch(1_000);
    for (int i = 0; i < 1_000; i++) {
      completions.add(others::countDown);
    }

    assertThat(others.await(10, TimeUnit.SECONDS)).isTrue();
    release.countDown();
  }

  @Test
  void callbacksCanWaitForCallbacksAddedLater() throws Exception {
    int waiters = 20;
    List<CompletableFuture<String>> inner = new ArrayList<>();
    CountDownLatch reached = new CountDownLatch(waiters);
    CountDownLatch done = new CountDownLatch(waiters);
    for (int i = 0; i < waiters; i++) {
      CompletableFuture<String> later = new CompletableFuture<>();
      inner.add(later);
      completions.add(
          () -> {
            reached.countDown();
            later.join();
            done.countDown();
          });
    }
    assertThat(reached.await(10, TimeUnit.SECONDS)).isTrue();

    inner.forEach(later -> completions.add(() -> later.complete("")));

    assertThat(done.await(10, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void doesNotSubmitAnotherTaskWhileOneIsPending() {
    Queue<Runnable> tasks = new ArrayDeque<>();
    Completions manualCompletions =
        new Completions(tasks::add, tasks::add, 4, new AtomicInteger(), System::nanoTime);
    AtomicInteger runCount = new AtomicInteger();
    for (int i = 0; i < 100; i++) {
      manualCompletions.add(runCount::incrementAndGet);
    }
    assertThat(tasks).hasSize(1);

    tasks.remove().run();

    // The first task ran all callbacks. It also submitted a second task, which would have run the
    // remaining callbacks if one of them had blocked.
    assertThat(runCount).hasValue(100);
    assertThat(tasks).hasSize(1);
    tasks.remove().run();
    assertThat(tasks).isEmpty();
  }

  @Test
  void burstOfRepliesUsesOneWorkerUnlessItsWindowTimesOut() throws Exception {
    BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    Completions batching = new Completions(tasks::add, tasks::add, 4, new AtomicInteger(), () -> 0);
    batching.add(() -> {});
    tasks.remove().run();
    AtomicInteger runCount = new AtomicInteger();
    Runnable addBurst =
        () -> IntStream.range(0, 10).forEach(i -> batching.addReply(runCount::incrementAndGet));
    LinkLoops loops = LinkLoops.start("node", 1);
    try {
      // The worker runs on the event loop, so that the window cannot time out.
      Runnable runBurst =
          () -> {
            addBurst.run();
            endBatch();
            tasks.remove().run();
          };
      loops.next().submit(runBurst).get(10, TimeUnit.SECONDS);
      assertThat(runCount).hasValue(10);
      assertThat(tasks).isEmpty();

      CountDownLatch release = new CountDownLatch(1);
      Runnable addBlockingBurst =
          () -> {
            batching.addReply(() -> await(release));
            addBurst.run();
          };
      loops.next().execute(addBlockingBurst);
      pool.execute(tasks.poll(10, TimeUnit.SECONDS));
      tasks.poll(10, TimeUnit.SECONDS).run();
      assertThat(runCount).hasValue(20);
      release.countDown();
    } finally {
      assertThat(loops.shutdown(Duration.ZERO)).succeedsWithin(Duration.ofSeconds(10));
    }
  }

  /** Runs the event loop's deferred wake-ups, by exceeding the maximum age of their batch. */
  private static void endBatch() {
    DeferredWakeUps.submit(() -> {}, TimeUnit.HOURS.toNanos(1));
  }

  @Test
  void anotherThreadEndsTheBurstOfABlockedLoop() throws Exception {
    BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    AtomicLong now = new AtomicLong();
    Completions batching =
        new Completions(tasks::add, tasks::add, 4, new AtomicInteger(), now::get);
    batching.add(() -> {});
    tasks.remove().run();
    CountDownLatch blocked = new CountDownLatch(1);
    CountDownLatch release = new CountDownLatch(1);
    AtomicInteger runCount = new AtomicInteger();
    LinkLoops loops = LinkLoops.start("node", 1);
    try {
      Runnable blockingCallback =
          () -> {
            blocked.countDown();
            await(release);
          };
      Runnable addBurstAndBlock =
          () -> {
            batching.addReply(blockingCallback);
            IntStream.range(0, 10).forEach(i -> batching.addReply(runCount::incrementAndGet));
            endBatch();
            await(release);
          };
      loops.next().execute(addBurstAndBlock);
      pool.execute(tasks.poll(10, TimeUnit.SECONDS));
      assertThat(blocked.await(10, TimeUnit.SECONDS)).isTrue();

      now.set(TimeUnit.SECONDS.toNanos(1));
      batching.addReply(runCount::incrementAndGet);
      tasks.poll(10, TimeUnit.SECONDS).run();

      assertThat(runCount).hasValue(11);
    } finally {
      release.countDown();
      assertThat(loops.shutdown(Duration.ZERO)).succeedsWithin(Duration.ofSeconds(10));
    }
  }

  @Test
  void throwingCallbackDoesNotAffectOthers() {
    Queue<Runnable> tasks = new ArrayDeque<>();
    Completions manualCompletions =
        new Completions(tasks::add, tasks::add, 4, new AtomicInteger(), System::nanoTime);
    AtomicInteger runCount = new AtomicInteger();
    manualCompletions.add(
        () -> {
          throw new IllegalStateException("callback failure");
        });
    manualCompletions.add(runCount::incrementAndGet);
    while (!tasks.isEmpty()) {
      try {
        tasks.remove().run();
      } catch (IllegalStateException expected) {
        assertThat(expected).hasMessage("callback failure");
      }
    }
    assertThat(runCount).hasValue(1);
  }

  @Test
  void runsCallbacksOnCallingThreadAfterShutdown() {
    Executor rejectingExecutor =
        task -> {
          throw new RejectedExecutionException("shut down");
        };
    AtomicInteger runCount = new AtomicInteger();
    new Completions(rejectingExecutor, rejectingExecutor, 4, new AtomicInteger(), System::nanoTime)
        .add(runCount::incrementAndGet);
    assertThat(runCount).hasValue(1);
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
