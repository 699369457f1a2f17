package io.actormesh.benchmarks.stages;

import io.actormesh.throttle.Rate;
import io.actormesh.throttle.RateLimiter;
import io.actormesh.throttle.stream.RateLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.ThrottleMode;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/**
 * The difference between the configured and the delivered rate. All streams run concurrently. Each
 * is measured for 20 seconds, from its first element after a warm-up that uses up the burst.
 */
final class RateAccuracy {

  private static final int[] RATES = {1, 10, 19, 100, 1_000, 10_000, 100_000};
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final long WARM_UP_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final long MEASURED_NANOS = TimeUnit.SECONDS.toNanos(20);

  private RateAccuracy() {}

  static void print(ActorSystem system) throws Exception {
    List<List<CompletableFuture<Double>>> rows = new ArrayList<>();
    for (int rate : RATES) {
      Flow<Integer, Integer, NotUsed> flow = Flow.create();
      rows.add(
          List.of(
              measure(rateLimit(Rate.perSecond(rate)), system),
              measure(flow.throttle(rate, SECOND), system),
              measure(rateLimit(Rate.perSecond(rate).withBurst(1)), system),
              measure(flow.throttle(rate, SECOND, 1, ThrottleMode.shaping()), system)));
    }
    System.out.println(
        "\n| Per second | `RateLimit` | `throttle` | `RateLimit`, burst 1 | `throttle`, burst 1 |");
    System.out.println("|---|---|---|---|---|");
    for (int i = 0; i < RATES.length; i++) {
      System.out.printf(Locale.ROOT, "| %,d |", RATES[i]);
      for (CompletableFuture<Double> delivered : rows.get(i)) {
        double error = delivered.get(1, TimeUnit.MINUTES) / RATES[i] - 1;
        System.out.printf(Locale.ROOT, " %+.2f%% |", 100 * error);
      }
      System.out.println();
    }
  }

  private static Flow<Integer, Integer, NotUsed> rateLimit(Rate rate) {
    return RateLimit.flow(new RateLimiter("rate", rate, System.nanoTime()), System::nanoTime);
  }

  private static CompletableFuture<Double> measure(
      Flow<Integer, Integer, NotUsed> flow, ActorSystem system) {
    Meter meter = new Meter();
    return Source.repeat(1)
        .via(flow)
        .takeWhile(element -> meter.record())
        .runWith(Sink.ignore(), system)
        .thenApply(done -> meter.perSecond())
        .toCompletableFuture();
  }

  /** A counter of the elements of one stream. */
  private static final class Meter {

    private final long createdNanos = System.nanoTime();
    private long count = -1;
    private long firstNanos;
    private long lastNanos;

    /** Counts an element, and returns whether the measurement continues. */
    boolean record() {
      lastNanos = System.nanoTime();
      if (lastNanos - createdNanos < WARM_UP_NANOS) {
        return true;
      }
      if (++count == 0) {
        firstNanos = lastNanos;
      }
      return lastNanos - firstNanos < MEASURED_NANOS;
    }

    double perSecond() {
      return count * 1e9 / (lastNanos - firstNanos);
    }
  }
}
