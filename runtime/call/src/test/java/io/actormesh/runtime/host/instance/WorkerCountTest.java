package io.actormesh.runtime.host.instance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs workers that wait for a connection pool, in steps of one virtual millisecond. */
class WorkerCountTest {
  private static final int MAX = 200;
  private static final int CORES = 4;
  private static final long MILLIS = 1_000_000;

  private record Running(long start, long end) {}

  private final WorkerCount count = new WorkerCount();
  private final Random random = new Random(1);
  private final Queue<Long> queue = new ArrayDeque<>();
  private final Queue<Long> awaitingPool = new ArrayDeque<>();
  private final List<Running> running = new ArrayList<>();
  private int pool = Integer.MAX_VALUE;
  private boolean blocks = true;
  private LongSupplier queryMillis = () -> 20;
  private long now;
  private int workers = 1;

  private int shed;
  private long longestWait;

  @ParameterizedTest
  @CsvSource({
    "5, 400, false",
    "20, 200, false",
    "50, 200, false",
    "200, 200, false",
    "1000, 100, false",
    "20, 200, true",
    "200, 100, true"
  })
  void steadyWaitsAreServedWithoutShedding(int millis, int rate, boolean varies) {
    queryMillis = () -> varies ? (long) Math.ceil(millis * random.nextExponential()) : millis;

    run(60, rate);

    assertThat(shed).isZero();
    assertThat(longestWait).isLessThan(Math.max(1_000, 10L * millis));
    assertThat(workers).isLessThanOrEqualTo(4 * millis * rate / 1000 + 8);
  }

  @Test
  void occasionalLongWaitsDelayFewOtherRequests() {
    queryMillis = () -> random.nextInt(20) == 0 ? 2_000 : 1;
    run(60, 200);

    assertThat(shed).isZero();
    assertThat(longestWait).isLessThan(500);
  }

  @Test
  void workersAreRemovedWithoutLoad() {
    run(10, 900);
    assertThat(count.value()).isGreaterThan(10);

    run(31, 0);

    assertThat(count.value()).isOne();
  }

  @Test
  void outageAddsWorkersOnlyUpToTheMaximum() {
    pool = 0;
    run(60, 200);

    assertThat(workers).isEqualTo(MAX);
    assertThat(count.isGrowing()).isFalse();
  }

  @Test
  void computingWorkersGrowOnlyToTheNumberOfCores() {
    blocks = false;
    run(20, 400);

    assertThat(workers).isEqualTo(CORES);
  }

  private void run(int seconds, int rate) {
    for (long end = now + 1000L * seconds; now < end; now++) {
      for (int i = 0; i < 10; i++) {
        if (random.nextInt(10_000) < rate) {
          arrive();
        }
      }
      serve();
      if (now % 5 == 0) {

        count.onSample(
            new WorkerCount.Sample(
                Math.min(workers, count.value()), busy(), blocks && busy() > 0, queue.size(), MAX),
            queue.isEmpty() ? 0 : (now - queue.element()) * MILLIS,
            CORES,
            5 * MILLIS);
        workers += Math.max(0, Math.min(queue.size(), count.value() - workers));
      }
    }
  }

  private void arrive() {
    if (count.isGrowing() || queue.size() < 30) {
      queue.add(now);
    } else {
      shed++;
    }
  }

  private int busy() {
    return running.size() + awaitingPool.size();
  }

  private void serve() {
    for (Iterator<Running> all = running.iterator(); all.hasNext(); ) {
      Running each = all.next();
      if (each.end() <= now) {
        all.remove();

        count.onCompleted((now - each.start()) * MILLIS);
      }
    }
    while (!queue.isEmpty() && busy() < Math.min(workers, count.value())) {
      longestWait = Math.max(longestWait, now - queue.remove());
      awaitingPool.add(now);
    }
    while (!awaitingPool.isEmpty() && running.size() < pool) {
      running.add(new Running(awaitingPool.remove(), now + queryMillis.getAsLong()));
    }
  }
}
