package io.actormesh.runtime.host.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PoolSubmissionsTest {
  private final ForkJoinPool pool =
      new ForkJoinPool(1, ForkJoinPool.defaultForkJoinWorkerThreadFactory, null, true);
  private final CountDownLatch busy = new CountDownLatch(2);

  @AfterEach
  void stop() {
    pool.shutdownNow();
  }

  private void yieldForever() {
    busy.countDown();
    PoolSubmissions.adopt();
    if (!pool.isShutdown()) {
      pool.execute(this::yieldForever);
    }
  }

  @Test
  void taskFromAnotherThreadRunsBesideAnActorThatKeepsYielding() throws InterruptedException {
    pool.execute(this::yieldForever);
    busy.await();

    assertThat(CompletableFuture.supplyAsync(() -> "ran", pool))
        .succeedsWithin(Duration.ofSeconds(20));
  }
}
