package io.actormesh.benchmarks.stages;

import io.actormesh.throttle.ConcurrencyLimiter;
import io.actormesh.throttle.FixedLimit;
import io.actormesh.throttle.Limiter;
import io.actormesh.throttle.Rate;
import io.actormesh.throttle.RateLimiter;
import io.actormesh.throttle.adaptive.AdaptiveLimit;
import io.actormesh.throttle.adaptive.QueueDelay;
import io.actormesh.throttle.stream.Admission;
import io.actormesh.throttle.stream.ConcurrencyLimit;
import io.actormesh.throttle.stream.RateLimit;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/**
 * The elements per second through stages whose limit is not reached. The two contenders of a row
 * alternate, and the median round is reported. CPU time is summed over the JVM's Java threads, and
 * so excludes the JIT compiler and the garbage collector.
 */
final class StageThroughput {

  private static final int WARM_UP_ROUNDS = 3;
  private static final int ROUNDS = 9;
  private static final int PARALLELISM = 64;
  private static final int MAX_RATE = 1_000_000_000;
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  /** One of our stages and the Pekko operator that it replaces. */
  private record Row(
      String name,
      int elements,
      Flow<Integer, Integer, NotUsed> ours,
      Flow<Integer, Integer, NotUsed> pekko) {}

  /** The elapsed time and the CPU time of one round, in nanoseconds per element. */
  private record Round(double elapsed, double cpu) {}

  private StageThroughput() {}

  private static List<Row> rows(ActorSystem system) {
    Flow<Integer, Integer, NotUsed> flow = Flow.create();
    Limiter rate = new RateLimiter("rate", Rate.perSecond(MAX_RATE), System.nanoTime());
    Limiter fixed = new ConcurrencyLimiter("fixed", new FixedLimit(PARALLELISM));
    Limiter adaptive =
        new ConcurrencyLimiter(
            "adaptive", new AdaptiveLimit(new QueueDelay(), PARALLELISM, PARALLELISM, PARALLELISM));
    Function<Integer, CompletionStage<Integer>> completed = CompletableFuture::completedFuture;
    Function<Integer, CompletionStage<Integer>> async =
        element -> CompletableFuture.supplyAsync(() -> element, system.dispatcher());
    return List.of(
        new Row(
            "`RateLimit` and `throttle`",
            1_000_000,
            RateLimit.flow(rate, System::nanoTime),
            flow.throttle(MAX_RATE, Duration.ofSeconds(1))),
        ordered("completed futures", 1_000_000, fixed, completed),
        unordered("completed futures", 1_000_000, fixed, completed),
        ordered("asynchronous", 100_000, fixed, async),
        unordered("asynchronous", 100_000, fixed, async),
        ordered("adaptive limit, completed futures", 1_000_000, adaptive, completed),
        ordered("adaptive limit, asynchronous", 100_000, adaptive, async),
        new Row(
            "`Admission` around `map`, and `map` alone",
            500_000,
            Admission.<Integer, Integer>bidi(fixed, System::nanoTime, (element, refused) -> element)
                .join(flow.map(element -> element)),
            flow.map(element -> element)));
  }

  private static Row ordered(
      String kind, int count, Limiter limiter, Function<Integer, CompletionStage<Integer>> work) {
    return new Row(
        "`ConcurrencyLimit.flow` and `mapAsync`, " + kind,
        count,
        ConcurrencyLimit.flow(limiter, System::nanoTime, work),
        Flow.<Integer>create().mapAsync(PARALLELISM, work::apply));
  }

  private static Row unordered(
      String kind, int count, Limiter limiter, Function<Integer, CompletionStage<Integer>> work) {
    return new Row(
        "`ConcurrencyLimit.unordered` and `mapAsyncUnordered`, " + kind,
        count,
        ConcurrencyLimit.unordered(limiter, System::nanoTime, work),
        Flow.<Integer>create().mapAsyncUnordered(PARALLELISM, work::apply));
  }

  static void print(ActorSystem system) throws Exception {
    List<Row> rows = rows(system);
    // All rows are warmed up first, so that each is measured with the same compiled interpreter.
    for (int i = 0; i < WARM_UP_ROUNDS; i++) {
      for (Row row : rows) {
        run(row.ours, row.elements, system);
        run(row.pekko, row.elements, system);
      }
    }
    System.out.println(
        "\n| Stages | Actormesh/s | Pekko/s | Ratio | Actormesh CPU ns | Pekko CPU ns | Ratio by CPU |");
    System.out.println("|---|---|---|---|---|---|---|");
    for (Row row : rows) {
      print(row, system);
    }
  }

  private static void print(Row row, ActorSystem system) throws Exception {
    Round[] ourRounds = new Round[ROUNDS];
    Round[] pekkoRounds = new Round[ROUNDS];
    for (int i = 0; i < ROUNDS; i++) {
      ourRounds[i] = run(row.ours, row.elements, system);
      pekkoRounds[i] = run(row.pekko, row.elements, system);
    }
    Round ours = median(ourRounds);
    Round pekko = median(pekkoRounds);
    System.out.printf(
        Locale.ROOT,
        "| %s | %,.0f | %,.0f | %.2f | %.0f | %.0f | %.2f |%n",
        row.name,
        1e9 / ours.elapsed,
        1e9 / pekko.elapsed,
        pekko.elapsed / ours.elapsed,
        ours.cpu,
        pekko.cpu,
        pekko.cpu / ours.cpu);
  }

  private static Round median(Round[] rounds) {
    return new Round(
        Arrays.stream(rounds).mapToDouble(Round::elapsed).sorted().toArray()[rounds.length / 2],
        Arrays.stream(rounds).mapToDouble(Round::cpu).sorted().toArray()[rounds.length / 2]);
  }

  private static Round run(Flow<Integer, Integer, NotUsed> flow, int elements, ActorSystem system)
      throws Exception {
    long cpuBefore = cpuNanos();
    long before = System.nanoTime();
    Source.repeat(1)
        .take(elements)
        .via(flow)
        .runWith(Sink.ignore(), system)
        .toCompletableFuture()
        .get(1, TimeUnit.MINUTES);
    double elapsed = (double) (System.nanoTime() - before);
    return new Round(elapsed / elements, (double) (cpuNanos() - cpuBefore) / elements);
  }

  private static long cpuNanos() {
    return Arrays.stream(THREADS.getAllThreadIds())
        .map(id -> Math.max(0, THREADS.getThreadCpuTime(id)))
        .sum();
  }
}
