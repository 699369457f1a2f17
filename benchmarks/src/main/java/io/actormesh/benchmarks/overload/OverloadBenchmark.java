package io.actormesh.benchmarks.overload;

import io.actormesh.benchmarks.overload.OverloadCluster.RunResult;
import io.actormesh.benchmarks.overload.OverloadScenarios.Step;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Measures goodput and latency when the load exceeds a service's capacity, with and without limits,
 * and prints the results as Markdown tables.
 *
 * <p>Arguments: the tables to print, any of {@code levels}, {@code step}, {@code downstream},
 * {@code classes} and {@code callers} (default all).
 */
public final class OverloadBenchmark {

  private static final String GUARDED = FixedCapacityService.GUARDED.name();
  private static final String OPEN = FixedCapacityService.OPEN.name();

  private final OverloadScenarios scenarios;

  private OverloadBenchmark(OverloadScenarios scenarios) {
    this.scenarios = scenarios;
  }

  /** A benchmark run that prints one table. */
  private interface Table {
    void print() throws Exception;
  }

  public static void main(String[] arguments) throws Exception {
    OverloadBenchmark benchmark = new OverloadBenchmark(OverloadScenarios.start());
    Map<String, Table> tables = new LinkedHashMap<>();
    tables.put("levels", benchmark::levels);
    tables.put("step", benchmark::step);
    tables.put("downstream", benchmark::downstream);
    tables.put("classes", benchmark::classes);
    tables.put("callers", benchmark::callers);
    if (arguments.length > 0) {
      tables.keySet().retainAll(List.of(arguments));
    }
    for (Table table : tables.values()) {
      table.print();
      System.out.println();
    }
    System.exit(0);
  }

  private void levels() throws Exception {
    header("× capacity", "goodput %", "no limits", "p99 ms", "no limits", "heap MiB", "no limits");
    for (double loadFactor : new double[] {0.5, 1, 2, 5, 10}) {
      RunResult guarded = scenarios.level(GUARDED, loadFactor);
      RunResult open = scenarios.level(OPEN, loadFactor);
      row(
          String.valueOf(loadFactor),
          OverloadScenarios.percent(guarded.first().goodput()),
          OverloadScenarios.percent(open.first().goodput()),
          guarded.first().servedMillis(99),
          open.first().servedMillis(99),
          guarded.heapMib(),
          open.heapMib());
    }
  }

  private void step() throws Exception {
    header("goodput %", "before", "0 to 0.5 s", "to 1 s", "to 1.5 s", "to 2 s", "2 to 7 s");
    for (String service : List.of(GUARDED, OPEN)) {
      Step step = scenarios.step(service);
      row(
          service,
          step.goodput(-2, 0),
          step.goodput(0, 0.5),
          step.goodput(0.5, 1),
          step.goodput(1, 1.5),
          step.goodput(1.5, 2),
          step.goodput(2, OverloadScenarios.SECONDS));
    }
  }

  private void downstream() throws Exception {
    header("× capacity", "goodput %", "p50 ms", "p99 ms", "max ms");
    for (double loadFactor : new double[] {1.5, 3}) {
      Step step = scenarios.downstreamStep(loadFactor);
      ClientOutcomes added = step.all().get(1);
      row(
          String.valueOf(loadFactor),
          step.goodput(0, OverloadScenarios.FIRST_MINUTE_SECONDS),
          added.servedMillis(50),
          added.servedMillis(99),
          added.servedMillis(100));
    }
  }

  private void classes() throws Exception {
    header("", "high: served %", "p99 ms", "sheddable: served %", "goodput %");
    for (String service : List.of(GUARDED, OPEN)) {
      List<ClientOutcomes> both = scenarios.surge(service);
      ClientOutcomes high = both.get(0);
      ClientOutcomes low = both.get(1);
      row(
          service,
          high.servedPercent(),
          high.servedMillis(99),
          low.servedPercent(),
          OverloadScenarios.percent(high.goodput() + low.goodput()));
    }
  }

  private void callers() throws Exception {
    header("", "light caller: served %", "p50 ms", "p99 ms");
    for (String service : List.of(GUARDED, FixedCapacityService.WIDE.name())) {
      printLightCaller(service + ", alone", scenarios.lightCaller(service));
      printLightCaller(
          service + ", with a heavy caller", scenarios.lightCallerWithHeavyCaller(service));
    }
  }

  private static void printLightCaller(String label, ClientOutcomes outcomes) {
    row(label, outcomes.servedPercent(), outcomes.servedMillis(50), outcomes.servedMillis(99));
  }

  private static void header(String... columns) {
    System.out.println("| " + String.join(" | ", columns) + " |");
    System.out.println("|" + "---|".repeat(columns.length));
  }

  private static void row(String name, double... values) {
    StringBuilder row = new StringBuilder("| " + name + " |");
    for (double value : values) {
      row.append(String.format(Locale.ROOT, " %.1f |", value));
    }
    System.out.println(row);
  }
}
