package io.actormesh.benchmarks.overload;

import io.actormesh.benchmarks.calls.Backends;
import io.actormesh.benchmarks.calls.Backends.Running;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Measures the healthy requests beside a fault, and prints a Markdown table. Each scenario runs on
 * a new ingress and two new serving nodes. Arguments: the scenarios to run (default all).
 */
public final class IsolationBenchmark {
  private static final List<String> JVM_OPTIONS =
      List.of("-Xmx512m", "-XX:+UseG1GC", "-XX:TieredStopAtLevel=1");
  private static final double WARM_UP_SECONDS = 8;
  private static final double SECONDS = 25;

  /** A healthy load whose requests each wait for {@code millis}, and the faulty loads beside it. */
  private record Scenario(
      String name, String service, int perSecond, int millis, List<LoadProfile> faults) {}

  private static final List<Scenario> SCENARIOS =
      List.of(
          new Scenario("no-fault", "search", 50, 100, List.of()),
          new Scenario("exception", "search", 50, 100, List.of(load("search", "a/fail", 50))),
          new Scenario(
              "entity-exception", "accounts", 50, 100, List.of(load("accounts", "a/fail", 50))),
          new Scenario("hung-service", "search", 50, 100, List.of(load("billing", "a/hang", 450))),
          new Scenario("hung-operation", "search", 50, 100, List.of(load("search", "a/hang", 450))),
          new Scenario("full-pool", "search", 50, 100, List.of(load("search", "a/query/100", 120))),
          new Scenario(
              "hot-keys",
              "accounts",
              50,
              100,
              Stream.of("b", "c", "d", "e")
                  .map(key -> load("accounts", key + "/compute/10", 120))
                  .toList()),
          new Scenario("5200-waiting", "search", 400, 13_000, List.of()));

  private IsolationBenchmark() {}

  public static void main(String[] arguments) throws Exception {
    List<String> names = SCENARIOS.stream().map(Scenario::name).toList();
    List<String> selected = arguments.length == 0 ? names : List.of(arguments);
    if (!names.containsAll(selected)) {
      System.err.println("Unknown scenario in " + selected + " (expected: any of " + names + ")");
      System.exit(2);
    }
    System.out.println(
        "| Scenario | Healthy requests | Failed | Added p99 ms |\n|---|---|---|---|");
    for (String name : selected) {
      Scenario scenario = SCENARIOS.get(names.indexOf(name));
      ClientOutcomes healthy = measure(scenario);
      System.out.printf(
          Locale.ROOT,
          "| %s | %,d | %d | %.0f |%n",
          name,
          healthy.served() + healthy.notServed(),
          healthy.notServed(),
          healthy.servedMillis(99) - scenario.millis());
    }
    System.exit(0);
  }

  private static LoadProfile load(String service, String path, int perSecond) {
    return new LoadProfile(service, Map.of(), perSecond, 0, path);
  }

  private static ClientOutcomes measure(Scenario scenario) throws Exception {
    List<Running> nodes = new ArrayList<>();
    try {
      nodes.add(Backends.run(JVM_OPTIONS, IsolationNode.class));
      String[] ports = nodes.get(0).readyInfo().split(":", 2);
      nodes.add(Backends.run(JVM_OPTIONS, IsolationNode.class, ports[0]));
      nodes.add(Backends.run(JVM_OPTIONS, IsolationNode.class, ports[0]));
      int http = Integer.parseInt(ports[1]);
      var unused =
          run(http, WARM_UP_SECONDS, load(scenario.service(), "a/fetch/1", 100), List.of());
      return run(
          http,
          SECONDS,
          load(scenario.service(), "a/fetch/" + scenario.millis(), scenario.perSecond()),
          scenario.faults());
    } finally {
      nodes.forEach(node -> node.process().destroyForcibly().onExit().join());
    }
  }

  private static ClientOutcomes run(
      int port, double seconds, LoadProfile healthy, List<LoadProfile> faults) throws Exception {
    for (LoadProfile fault : faults) {
      new Thread(new ConstantRateRun(port, fault, new ClientOutcomes(seconds)), fault.path())
          .start();
    }
    ClientOutcomes outcomes = new ClientOutcomes(seconds);
    new ConstantRateRun(port, healthy, outcomes).run();
    return outcomes;
  }
}
