package io.actormesh.router.simulation;

import static io.actormesh.router.simulation.SeededTime.SECOND;
import static io.actormesh.test.report.MarkdownTable.number;

import io.actormesh.router.simulation.FanOutCaller.Policy;
import io.actormesh.test.report.LineChart;
import io.actormesh.test.report.MarkdownTable;
import io.actormesh.test.report.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * The {@code fan-out} section of {@code benchmarks/run tail}. Each request waits for 100 concurrent
 * calls to 100 servers, which have 4 slots each and exponential service times with a mean of 5 ms.
 */
final class FanOutReport {

  static final Policy OFF = new Policy("no hedging", 0, 3);
  static final Policy HEDGED = new Policy("p97", 97, 3);

  private static final Policy ONE_HEDGE = new Policy("p97, max-attempts = 2", 97, 2);
  private static final int SERVERS = 100;
  private static final int SLOTS = 4;

  /** The number of requests per second that would occupy all slots. */
  private static final double CAPACITY = SERVERS * SLOTS / 0.005 / FanOutCaller.WIDTH;

  /** The chart's quantiles, as the number of nines: 1 is p90, and 3 is p99.9. */
  private static final double[] NINES = {0.3, 0.5, 1, 1.5, 2, 2.5, 3};

  enum Scenario {
    SLOW_CALLS("1 % of calls take 1 s longer", 0.3),
    PAUSES("Each server pauses for 1 s, 1 % of the time", 0.3),
    BUSY("No slow calls, 95 % load", 0.95);

    final String title;
    final double load;

    Scenario(String title, double load) {
      this.title = title;
      this.load = load;
    }
  }

  private FanOutReport() {}

  public static void main(String[] args) {
    MarkdownTable table =
        new MarkdownTable("Scenario", "`hedge-after`", "p50", "p99", "p99.9", "Extra calls");
    LineChart chart =
        new LineChart(
                "100-way fan-out in which 1 % of calls take 1 s longer",
                "Percentile in nines (1 = p90, 2 = p99, 3 = p99.9)", "Request latency (ms)")
            .logarithmicY();
    for (Scenario scenario : Scenario.values()) {
      boolean charted = scenario == Scenario.SLOW_CALLS;
      for (Policy policy : charted ? List.of(HEDGED, ONE_HEDGE, OFF) : List.of(HEDGED, OFF)) {
        List<FanOutCaller> runs = Seeds.run(3, seed -> run(scenario, policy, 10_000, seed));
        List<String> cells = new ArrayList<>(List.of(policy.name()));
        Stream.of(0.5, 0.99, 0.999).forEach(each -> cells.add(number(millis(runs, each), 0)));
        cells.add(number(Seeds.median(runs, FanOutCaller::extraCallsPercent), 1) + " %");
        table.row(scenario.title, cells);
        if (charted) {
          double[] millis =
              Arrays.stream(NINES).map(nines -> millis(runs, 1 - Math.pow(10, -nines))).toArray();
          chart.series(policy.name(), NINES, millis);
        }
      }
    }
    table.print("100-way fan-out: request latency in ms");
    chart.write("tail-fan-out");
  }

  private static double millis(List<FanOutCaller> runs, double quantile) {
    return Seeds.median(runs, run -> run.latencies().quantileMillis(quantile));
  }

  /** Runs about {@code requests} requests after a warm-up of 2 seconds. */
  static FanOutCaller run(Scenario scenario, Policy policy, int requests, long seed) {
    SeededTime time = new SeededTime(seed);
    List<VirtualServer> servers =
        Stream.generate(() -> new VirtualServer(time, SLOTS)).limit(SERVERS).toList();
    if (scenario == Scenario.PAUSES) {
      servers.forEach(server -> pauseRepeatedly(time, server));
    }
    boolean slowCalls = scenario == Scenario.SLOW_CALLS;
    FanOutCaller caller =
        new FanOutCaller(
            time, servers, policy, () -> slowCalls && time.random().nextInt(100) == 0 ? SECOND : 0);
    double perSecond = scenario.load * CAPACITY;
    caller.start(perSecond);
    time.runUntil(2 * SECOND);
    caller.resetCounts();
    time.runUntil(time.nowNanos() + (long) (requests / perSecond * SECOND));
    return caller;
  }

  private static void pauseRepeatedly(SeededTime time, VirtualServer server) {
    time.after(
        time.exponential(100.0 * SECOND),
        () -> {
          server.pause(SECOND);
          pauseRepeatedly(time, server);
        });
  }
}
