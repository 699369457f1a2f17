package io.actormesh.benchmarks.aged;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Writes to random keys at a fixed rate, so that nearly every write also starts an entity. */
final class Traffic implements AutoCloseable {

  static final int RATE = 200;

  /** The writes that have ended in a period. */
  record Period(int failed, double p99Millis) {}

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final SplittableRandom random = new SplittableRandom(1);
  private final List<Long> latencies = new ArrayList<>();
  private int failed;

  Traffic(DiaryNode node, int keys) {
    var unused =
        timer.scheduleAtFixedRate(
            () -> write(node, keys), 0, 1_000_000 / RATE, TimeUnit.MICROSECONDS);
  }

  private void write(DiaryNode node, int keys) {
    long start = System.nanoTime();
    var unused =
        node.write(DiaryNode.OLD, Integer.toString(1 + random.nextInt(keys)), 1)
            .whenComplete((count, failure) -> record(System.nanoTime() - start, failure));
  }

  private synchronized void record(long nanos, @Nullable Throwable failure) {
    latencies.add(nanos);
    if (failure != null && failed++ == 0) {
      System.err.println("A write has failed: " + failure);
    }
  }

  /** Returns the period since the previous call. */
  synchronized Period next() {
    latencies.sort(null);
    Period period =
        new Period(
            failed, latencies.isEmpty() ? 0 : latencies.get((int) (latencies.size() * 0.99)) / 1e6);
    latencies.clear();
    failed = 0;
    return period;
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
