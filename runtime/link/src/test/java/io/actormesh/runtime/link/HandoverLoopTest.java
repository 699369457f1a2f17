package io.actormesh.runtime.link;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the inline tasks of a real event loop. */
class HandoverLoopTest {

  private final LinkLoops loops = LinkLoops.start("handover", 1);
  private final EventLoop loop = loops.next();
  private final ExecutorService pool = Executors.newCachedThreadPool();
  private final InlineLane lane = new InlineLane();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();

  @BeforeEach
  void requireEpoll() {
    assumeTrue(loop instanceof HandoverLoop);
  }

  @AfterEach
  void stop() throws Exception {
    released.complete(true);
    shutDown();
    pool.shutdown();
  }

  private void shutDown() throws Exception {
    loops.shutdown(Duration.ofSeconds(5)).toCompletableFuture().get(30, SECONDS);
  }

  private static boolean isInline() {
    return LoopThreads.inlineTasks() != null;
  }

  /**
   * Submits short tasks until one runs inline, and returns when that one has started the action.
   */
  private void startInline(InlineLane source, Runnable action) {
    boolean started = false;
    while (!started) {
      CompletableFuture<Boolean> inline = new CompletableFuture<>();
      Runnable task =
          () -> {
            inline.complete(isInline());
            if (isInline()) {
              action.run();
            }
          };
      loop.execute(() -> source.execute(task, pool));
      started = inline.join();
    }
  }

  private void assertLoopRuns() throws Exception {
    assertThat(loop.submit(() -> loop.equals(loops.current())).get(30, SECONDS)).isTrue();
  }

  @Test
  void inlineTaskIsNotInTheEventLoop() {
    CompletableFuture<Boolean> inLoop = new CompletableFuture<>();

    startInline(lane, () -> inLoop.complete(loop.inEventLoop() || loops.current() != null));

    assertThat(inLoop.join()).isFalse();
  }

  @Test
  void loopContinuesBesideBlockedTasksAndTheirSourceUsesThePool() throws Exception {
    startInline(lane, released::join);
    startInline(new InlineLane(), released::join);
    assertLoopRuns();

    for (int i = 0; i < 300; i++) {
      CompletableFuture<Boolean> inline = new CompletableFuture<>();
      loop.execute(() -> lane.execute(() -> inline.complete(isInline()), pool));
      assertThat(inline.join()).isFalse();
    }
  }

  @Test
  void loopContinuesBesideAComputingTask() throws Exception {
    startInline(
        lane,
        () -> {
          while (!released.isDone()) {
            Thread.onSpinWait();
          }
        });

    assertLoopRuns();
  }

  @Test
  void loopContinuesBesideATaskInASystemCall() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      startInline(
          lane,
          () -> {
            try {
              server.accept().close();
            } catch (IOException closed) {
              released.complete(true);
            }
          });

      assertLoopRuns();
    }
  }

  @Test
  void taskCanWaitForATaskThatItHasSubmitted() {
    CompletableFuture<Boolean> outerEnded = new CompletableFuture<>();

    startInline(
        lane,
        () -> {
          lane.execute(() -> released.complete(true), pool);
          outerEnded.complete(released.join());
        });

    assertThat(outerEnded.join()).isTrue();
  }

  @Test
  void endlessChainOfTasksMovesToThePool() {
    startInline(lane, this::resubmitWhileInline);

    assertThat(released.join()).isTrue();
  }

  private void resubmitWhileInline() {
    if (isInline()) {
      lane.execute(this::resubmitWhileInline, pool);
    } else {
      released.complete(true);
    }
  }

  @Test
  void loopShutsDownBesideABlockedTask() throws Exception {
    startInline(lane, released::join);

    shutDown();

    assertThat(loop.isTerminated()).isTrue();
  }

  @Test
  void interruptOrExceptionOfATaskDoesNotReachTheLoop() throws Exception {
    CompletableFuture<Throwable> reported = new CompletableFuture<>();

    startInline(
        lane,
        () -> {
          Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> reported.complete(e));
          Thread.currentThread().interrupt();
          throw new IllegalStateException("expected");
        });

    assertThat(reported.join()).hasMessage("expected");
    assertThat(loop.submit(() -> Thread.currentThread().isInterrupted()).get(30, SECONDS))
        .isFalse();
  }

  @Test
  void threadOfAReplacedTaskEnds() throws Exception {
    CompletableFuture<Thread> replaced = new CompletableFuture<>();
    startInline(
        lane,
        () -> {
          replaced.complete(Thread.currentThread());
          released.join();
        });
    assertLoopRuns();

    released.complete(true);

    await().until(() -> !replaced.join().isAlive());
  }

  @Test
  void handoversThatRaceWithTheEndsOfTasksLoseNoTaskAndKeepOneOwner() throws Exception {
    int tasks = 20_000;
    SplittableRandom random = new SplittableRandom(1);
    Semaphore inFlight = new Semaphore(8);
    CountDownLatch ended = new CountDownLatch(2 * tasks);
    AtomicInteger inLoop = new AtomicInteger();
    AtomicBoolean overlapped = new AtomicBoolean();
    InlineLane source = lane;
    for (int i = 0; i < tasks; i++) {
      // A handover penalizes its source, so the test replaces it often.
      source = i % 200 == 0 ? new InlineLane() : source;
      InlineLane current = source;
      long blockNanos = random.nextInt(40) == 0 ? random.nextLong(1, 200_000) : 0;
      Runnable task =
          () -> {
            if (blockNanos > 0) {
              InlineLane.beforeBlocking();
              LockSupport.parkNanos(blockNanos);
            }
            current.execute(ended::countDown, pool);
            ended.countDown();
            inFlight.release();
          };
      inFlight.acquire();
      loop.execute(
          () -> {
            overlapped.compareAndSet(false, inLoop.incrementAndGet() > 1 || !loop.inEventLoop());
            current.execute(task, pool);
            inLoop.decrementAndGet();
          });
    }

    assertThat(ended.await(30, SECONDS)).isTrue();
    assertThat(overlapped).isFalse();
  }
}
