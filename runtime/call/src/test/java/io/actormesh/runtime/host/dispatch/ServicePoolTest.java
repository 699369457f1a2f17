package io.actormesh.runtime.host.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the replacement of blocked threads, and each service's share of them. */
class ServicePoolTest {

  private final List<Throwable> uncaught = new CopyOnWriteArrayList<>();
  private final ServicePool pool = new ServicePool(2, this::newThread);
  private final AtomicInteger held = new AtomicInteger();
  private final Executor troubled = new PoolLane(pool, held);
  private final Executor healthy = new PoolLane(pool, held);
  private final Semaphore database = new Semaphore(0);

  @AfterEach
  void allThreadsEndAfterAShutdown() {
    database.release(10_000);
    eventually().until(() -> held.get() == 0);
    pool.shutdown();
    eventually().until(pool::isTerminated);
  }

  @Test
  void threadsThatWaitForALockAreReplaced() {
    for (int i = 0; i < 20; i++) {
      troubled.execute(database::acquireUninterruptibly);
    }

    eventually().until(() -> database.getQueueLength() == 20);
    assertRuns(troubled);
  }

  @Test
  void threadsThatReadFromASocketAreReplacedAsBlockedThreads() throws IOException {
    List<Socket> sockets = new CopyOnWriteArrayList<>();
    int readers = 4 * PoolLane.COMPUTATIONS_PER_CORE;
    try (ServerSocket silent = new ServerSocket(0, readers, InetAddress.getLoopbackAddress())) {
      for (int i = 0; i < readers; i++) {
        Socket socket = new Socket(silent.getInetAddress(), silent.getLocalPort());
        sockets.add(socket);
        troubled.execute(() -> read(socket));
      }

      assertRuns(troubled);
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  @Test
  void threadsThatComputeForLongAreReplaced() {
    AtomicBoolean done = new AtomicBoolean();
    for (int i = 0; i < 2; i++) {
      troubled.execute(
          () -> {
            while (!done.get()) {
              Thread.onSpinWait();
            }
          });
    }

    try {
      assertRuns(healthy);
    } finally {
      done.set(true);
    }
  }

  @Test
  void oneServiceGetsHalfOfTheSpareThreadsAndItsOtherTasksRunLater() {
    AtomicInteger finished = new AtomicInteger();
    int tasks = PoolLane.SPARE_THREADS + 100;
    for (int i = 0; i < tasks; i++) {
      troubled.execute(
          () -> {
            database.acquireUninterruptibly();
            finished.incrementAndGet();
          });
    }

    assertRuns(healthy);
    assertThat(held.get()).isBetween(PoolLane.SPARE_THREADS / 2, PoolLane.SPARE_THREADS / 2 + 2);
    for (int i = 0; i < 10; i++) {
      healthy.execute(database::acquireUninterruptibly);
    }
    assertRuns(healthy);

    database.release(tasks + 10);
    eventually().until(() -> finished.get() == tasks);
  }

  @Test
  void anErrorOrAnInterruptDoesNotReachLaterTasks() {
    AtomicInteger uninterrupted = new AtomicInteger();
    for (int i = 0; i < 100; i++) {
      healthy.execute(
          () -> {
            if (!Thread.currentThread().isInterrupted()) {
              uninterrupted.incrementAndGet();
            }
            Thread.currentThread().interrupt();
            throw new LinkageError("expected");
          });
    }

    eventually().until(() -> uncaught.size() == 100);
    assertThat(uninterrupted).hasValue(100);
  }

  @Test
  void noTaskIsLostWhileWorkersBecomeIdle() {
    Semaphore ran = new Semaphore(0);
    for (int round = 0; round < 20_000; round++) {
      healthy.execute(ran::release);
      ran.acquireUninterruptibly();
    }
    assertRuns(healthy);
  }

  private Thread newThread(Runnable task) {
    Thread thread = new Thread(task);
    thread.setUncaughtExceptionHandler((failed, error) -> uncaught.add(error));
    return thread;
  }

  private static void read(Socket socket) {
    try {
      var unused = socket.getInputStream().read();
    } catch (IOException closed) {
      throw new UncheckedIOException(closed);
    }
  }

  private static void assertRuns(Executor lane) {
    AtomicBoolean ran = new AtomicBoolean();
    lane.execute(() -> ran.set(true));
    eventually().untilTrue(ran);
  }

  private static ConditionFactory eventually() {
    return await().pollInterval(Duration.ofMillis(5)).atMost(Duration.ofSeconds(30));
  }
}
