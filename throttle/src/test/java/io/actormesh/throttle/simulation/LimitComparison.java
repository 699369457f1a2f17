package io.actormesh.throttle.simulation;

import static io.actormesh.test.report.MarkdownTable.number;
import static io.actormesh.throttle.simulation.QueueLocation.CAPACITY;
import static io.actormesh.throttle.simulation.Simulation.MILLI;
import static io.actormesh.throttle.simulation.Simulation.SECOND;

import com.netflix.concurrency.limits.limit.Gradient2Limit;
import com.netflix.concurrency.limits.limit.VegasLimit;
import com.netflix.concurrency.limits.limit.WindowedLimit;
import io.actormesh.test.report.LineChart;
import io.actormesh.test.report.MarkdownTable;
import io.actormesh.test.report.Seeds;
import io.actormesh.throttle.Limit;
import io.actormesh.throttle.adaptive.AdaptiveLimit;
import io.actormesh.throttle.adaptive.Gradient2;
import io.actormesh.throttle.adaptive.LimitAlgorithm;
import io.actormesh.throttle.adaptive.SwitchableLimitRule;
import io.actormesh.throttle.adaptive.Vegas;
import io.actormesh.throttle.simulation.Simulation.Result;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * Prints Markdown tables and draws charts of the goodput and latency of each limit algorithm under
 * overload. Each figure is the median of several seeds.
 */
final class LimitComparison {

  private static final int SEEDS = 5;
  private static final double[] LOADS = {0.8, 1.3, 2, 5, 10};

  /** A burst at a multiple of the capacity. */
  private record Burst(int load, int millis) {}

  private static final List<Burst> BURSTS =
      List.of(new Burst(10, 50), new Burst(3, 200), new Burst(2, 250), new Burst(2, 400));

  private interface Setup {
    Simulation create(QueueLocation location, long seed);
  }

  private record Contender(String name, Setup setup) {
    static Contender of(String name, Supplier<Limit> limit) {
      return new Contender(name, (location, seed) -> location.behind(limit.get(), seed));
    }
  }

  private static final Contender NONE = Contender.of("none", QueueLocation::noLimit);

  private static final List<Contender> CONTENDERS =
      List.of(
          new Contender("adaptive, with queue", QueueLocation::behindInstance),
          Contender.of(
              "adaptive, limit only",
              () ->
                  new AdaptiveLimit(
                      new SwitchableLimitRule(() -> LimitAlgorithm.ADAPTIVE), 1, 1000, 1000)),
          Contender.of("vegas", () -> new AdaptiveLimit(new Vegas(), 1, 20, 1000)),
          Contender.of("gradient2", () -> new AdaptiveLimit(new Gradient2(), 20, 20, 200)),
          Contender.of("Netflix Vegas", () -> new NetflixLimit(VegasLimit.newDefault())),
          Contender.of(
              "Netflix Gradient2",
              () ->
                  new NetflixLimit(WindowedLimit.newBuilder().build(Gradient2Limit.newDefault()))),
          NONE);

  private LimitComparison() {}

  public static void main(String[] args) {
    for (QueueLocation location : QueueLocation.values()) {
      printOverload(location);
      printBursts(location);
    }
  }

  private static void printOverload(QueueLocation location) {
    List<String> headers = new ArrayList<>();
    Arrays.stream(LOADS).forEach(load -> headers.add(number(load, 1) + " ×"));
    headers.addAll(List.of("1.3 × for an hour", "2 ×, then 4 times slower"));
    MarkdownTable table = new MarkdownTable("Limit", headers);
    LineChart chart =
        new LineChart(location.description, "Load (× capacity)", "p99 in the first minute (ms)")
            .logarithmicY();
    for (Contender contender : CONTENDERS) {
      List<String> cells = new ArrayList<>();
      double[] p99 = new double[LOADS.length];
      for (int i = 0; i < LOADS.length; i++) {
        double load = LOADS[i];
        List<Result> results =
            Seeds.run(SEEDS, seed -> firstMinute(contender.setup().create(location, seed), load));
        cells.add(cell(results, CAPACITY));
        p99[i] = Seeds.median(results, Result::p99);
      }
      // The hour is by far the longest run, so it uses one seed by default.
      cells.add(
          cell(
              Seeds.run(1, seed -> afterHour(contender.setup().create(location, seed))), CAPACITY));
      cells.add(
          cell(
              Seeds.run(SEEDS, seed -> afterSlowdown(contender.setup().create(location, seed))),
              CAPACITY / 4));
      table.row(contender.name(), cells);
      if (!contender.equals(NONE)) {
        chart.series(contender.name(), LOADS, p99);
      }
    }
    table.print(location.description + ": goodput, and p99 of the responses that met the timeout");
    chart.write("tail-overload-" + location.name().toLowerCase(Locale.ROOT).replace('_', '-'));
  }

  private static void printBursts(QueueLocation location) {
    MarkdownTable table =
        new MarkdownTable(
            "Limit", BURSTS.stream().map(b -> b.load() + " × for " + b.millis() + " ms").toList());
    for (Contender contender : CONTENDERS) {
      List<String> cells = new ArrayList<>();
      for (Burst burst : BURSTS) {
        List<Result> results =
            Seeds.run(SEEDS, seed -> burst(contender.setup().create(location, seed), burst));
        cells.add(
            number(Seeds.median(results, r -> r.rejected() * 3), 0)
                + ", "
                + number(Seeds.median(results, r -> r.late() * 3), 0));
      }
      table.row(contender.name(), cells);
    }
    table.print(location.description + ": rejected and late requests after a burst");
  }

  private static Result firstMinute(Simulation simulation, double load) {
    simulation.run(10 * SECOND, t -> CAPACITY / 2);
    return simulation.run(60 * SECOND, t -> CAPACITY * load);
  }

  private static Result afterHour(Simulation simulation) {
    // The hour is simulated in minutes so that the recorded latencies do not accumulate.
    for (int minute = 0; minute < 60; minute++) {
      simulation.run(60 * SECOND, t -> CAPACITY * 1.3);
    }
    return simulation.run(60 * SECOND, t -> CAPACITY * 1.3);
  }

  private static Result afterSlowdown(Simulation simulation) {
    simulation.run(10 * SECOND, t -> CAPACITY / 2);
    simulation.run(10 * SECOND, t -> CAPACITY * 2);
    simulation.serviceTime = r -> 4 * QueueLocation.SERVICE_TIME;
    simulation.run(10 * SECOND, t -> CAPACITY * 2);
    return simulation.run(20 * SECOND, t -> CAPACITY * 2);
  }

  /** Returns the result of the 3 seconds that begin with the burst. The base load is 0.5. */
  private static Result burst(Simulation simulation, Burst burst) {
    simulation.run(10 * SECOND, t -> CAPACITY / 2);
    return simulation.run(
        3 * SECOND, t -> CAPACITY * (t < burst.millis() * MILLI ? burst.load() : 0.5));
  }

  private static String cell(List<Result> results, double capacity) {
    double goodput = 100 * Seeds.median(results, Result::goodput) / capacity;
    if (goodput == 0) {
      return "0%";
    }
    double late = 100 * Seeds.median(results, r -> r.late() / (r.late() + r.goodput()));
    return number(goodput, 1)
        + "%, "
        + number(Seeds.median(results, Result::p99), 0)
        + " ms"
        + (late < 0.1 ? "" : " (" + number(late, 1) + "% late)");
  }
}
