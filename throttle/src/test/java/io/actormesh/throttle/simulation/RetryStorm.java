package io.actormesh.throttle.simulation;

import static io.actormesh.test.report.MarkdownTable.number;
import static io.actormesh.throttle.simulation.QueueLocation.CAPACITY;
import static io.actormesh.throttle.simulation.Simulation.SECOND;

import io.actormesh.router.resilience.RetryBudget;
import io.actormesh.test.report.LineChart;
import io.actormesh.test.report.MarkdownTable;
import io.actormesh.test.report.Seeds;
import io.actormesh.throttle.simulation.Simulation.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * Simulates a metastable failure. A server at 70% of its capacity becomes 4 times slower for 10
 * seconds, and its callers make up to 3 attempts. Without protection, the retries keep the server
 * overloaded after it has regained its speed.
 *
 * @param seconds the result of each second
 */
record RetryStorm(List<Result> seconds) {

  enum Protection {
    ALL("limit, queue and budget", true, true),
    LIMIT("limit and queue", true, false),
    BUDGET("retry budget", false, true),
    NONE("none", false, false);

    final String label;
    final boolean limit;
    final boolean budget;

    Protection(String label, boolean limit, boolean budget) {
      this.label = label;
      this.limit = limit;
      this.budget = budget;
    }
  }

  private static final double RATE = 0.7 * CAPACITY;
  private static final int TRIGGER_START = 10;
  private static final int TRIGGER_END = 20;
  private static final int END = 80;

  static RetryStorm run(QueueLocation location, Protection protection, long seed) {
    Simulation simulation =
        protection.limit
            ? location.behindInstance(seed)
            : location.behind(QueueLocation.noLimit(), seed);
    simulation.retries = new Retries(3, protection.budget ? new RetryBudget(0) : null, seed);
    ToLongFunction<Random> normal = simulation.serviceTime;
    List<Result> seconds = new ArrayList<>();
    for (int second = 0; second < END; second++) {
      int slowdown = second >= TRIGGER_START && second < TRIGGER_END ? 4 : 1;
      simulation.serviceTime = random -> slowdown * normal.applyAsLong(random);
      seconds.add(simulation.run(SECOND, t -> RATE));
    }
    return new RetryStorm(seconds);
  }

  /**
   * Returns the number of seconds after the trigger until the last second with a goodput below 80%
   * of the request rate has ended. The margin allows for random variation of the arrivals.
   */
  double recoverySeconds() {
    int second = END;
    while (second > TRIGGER_END && seconds.get(second - 1).goodput() >= 0.8 * RATE) {
      second--;
    }
    return second == END ? Double.POSITIVE_INFINITY : second - TRIGGER_END;
  }

  /** Returns the mean of a rate between two seconds, as a multiple of the request rate. */
  private double mean(ToDoubleFunction<Result> rate, int from, int to) {
    return seconds.subList(from, to).stream().mapToDouble(rate).average().orElseThrow() / RATE;
  }

  public static void main(String[] args) {
    for (QueueLocation location : QueueLocation.values()) {
      MarkdownTable table =
          new MarkdownTable(
              "Protection",
              "Served during the trigger",
              "Attempts per request",
              "Served in the next minute",
              "Attempts per request",
              "Recovery");
      LineChart chart =
          new LineChart(
              "Retry storm: the server is 4 times slower from 10 to 20 s",
              "Time (s)",
              "Goodput (% of requests)");
      for (Protection protection : Protection.values()) {
        List<RetryStorm> runs = Seeds.run(5, seed -> run(location, protection, seed));
        table.row(protection.label, cells(runs));
        chart.series(
            protection.label,
            IntStream.rangeClosed(1, END).asDoubleStream().toArray(),
            IntStream.range(0, END)
                .mapToDouble(i -> 100 * Seeds.median(runs, r -> r.mean(Result::goodput, i, i + 1)))
                .toArray());
      }
      table.print("Retry storm. " + location.description);
      if (location == QueueLocation.INSTANCE) {
        chart.write("tail-retry-storm");
      }
    }
  }

  private static List<String> cells(List<RetryStorm> runs) {
    List<String> cells = new ArrayList<>();
    addPeriod(cells, runs, TRIGGER_START, TRIGGER_END);
    addPeriod(cells, runs, TRIGGER_END, END);
    double recovery = Seeds.median(runs, RetryStorm::recoverySeconds);
    cells.add(Double.isInfinite(recovery) ? "over 60 s" : number(recovery, 0) + " s");
    return cells;
  }

  private static void addPeriod(List<String> cells, List<RetryStorm> runs, int from, int to) {
    cells.add(number(100 * Seeds.median(runs, r -> r.mean(Result::goodput, from, to)), 0) + "%");
    cells.add(number(Seeds.median(runs, r -> r.mean(Result::offered, from, to)), 2));
  }
}
