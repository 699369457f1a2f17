package io.actormesh.router.simulation;

import static io.actormesh.test.report.MarkdownTable.number;

import io.actormesh.test.report.LineChart;
import io.actormesh.test.report.MarkdownTable;
import io.actormesh.test.report.Seeds;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** The {@code balancing} section of {@code benchmarks/run tail}. Values are medians of 3 seeds. */
final class BalancingReport {

  private static final int SEEDS = 3;
  private static final int CLUSTER_SECONDS = 20;

  private final List<String> columns;
  // For each contender, the list has one entry per seed, which has one measurement per column.
  private final Map<Contender, List<List<Measurement>>> results = new EnumMap<>(Contender.class);

  private BalancingReport(
      List<String> columns, BiFunction<Contender, Long, List<Measurement>> simulation) {
    this.columns = columns;
    for (Contender contender : Contender.values()) {
      results.put(contender, Seeds.run(SEEDS, seed -> simulation.apply(contender, seed)));
    }
  }

  public static void main(String[] args) {
    BalancingReport ramp =
        new BalancingReport(
            LoadRamp.LOADS.stream().map(load -> number(load, 2) + " ×").toList(),
            (contender, seed) -> LoadRamp.run(contender, seed, LoadRamp.LOADS));
    ramp.printLatencies("Load ramp with antagonists");
    ramp.drawRamp();

    List<ClusterScenario> scenarios = List.of(ClusterScenario.values());
    BalancingReport cluster =
        new BalancingReport(
            scenarios.stream().map(ClusterScenario::label).toList(),
            (contender, seed) ->
                scenarios.stream()
                    .map(each -> each.run(contender, seed, CLUSTER_SECONDS))
                    .toList());
    cluster.printLatencies("Ten callers");
    cluster
        .table(Measurement::firstServerPercent, 1)
        .print("Ten callers: attempts sent to the smallest, slow or failing server, in %");
  }

  private void printLatencies(String title) {
    table(Measurement::p99, 1)
        .row("adaptive / Prequal", p99Ratios(Contender.PREQUAL))
        .row("adaptive / oracle", p99Ratios(Contender.ORACLE))
        .print(title + ": p99 in ms (the deadline is 5,000 ms)");
    table(Measurement::p999, 1).print(title + ": p99.9 in ms");
    table(Measurement::p50, 1).print(title + ": p50 in ms");
  }

  private MarkdownTable table(ToDoubleFunction<Measurement> metric, int decimals) {
    MarkdownTable table = new MarkdownTable("Balancer", columns);
    for (Contender contender : Contender.values()) {
      table.row(
          contender.label(),
          Arrays.stream(medians(contender, metric))
              .mapToObj(value -> number(value, value < 100 ? decimals : 0))
              .toList());
    }
    return table;
  }

  private List<String> p99Ratios(Contender baseline) {
    double[] adaptive = medians(Contender.ADAPTIVE, Measurement::p99);
    double[] other = medians(baseline, Measurement::p99);
    return IntStream.range(0, other.length)
        .mapToObj(i -> number(adaptive[i] / other[i], 2))
        .toList();
  }

  private void drawRamp() {
    LineChart chart =
        new LineChart("Load ramp with antagonists", "Load / CPU allocation", "p99 latency (ms)");
    double[] loads = LoadRamp.LOADS.stream().mapToDouble(load -> load).toArray();
    for (Contender contender : Contender.values()) {
      chart.series(contender.label(), loads, medians(contender, Measurement::p99));
    }
    chart.logarithmicY().write("tail-balancing");
  }

  private double[] medians(Contender contender, ToDoubleFunction<Measurement> metric) {
    List<List<Measurement>> seeds = Objects.requireNonNull(results.get(contender));
    return IntStream.range(0, columns.size())
        .mapToDouble(i -> Seeds.median(seeds, seed -> metric.applyAsDouble(seed.get(i))))
        .toArray();
  }
}
