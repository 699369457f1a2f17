package io.actormesh.benchmarks.durable;

import io.actormesh.benchmarks.calls.Backends;
import io.actormesh.benchmarks.ingress.LoadTool;
import io.actormesh.benchmarks.ingress.LoadTool.Load;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Measures durable writes per second in two phases: during the first seconds after a JVM starts,
 * when all entities must be activated, and after a warm-up. Each contender starts with empty
 * tables.
 */
public final class DurableBenchmark {

  private static final int KEYS = 10_000;
  private static final int MEASURED_SECONDS = 10;
  private static final String ROW = "%-40s %10s %10s %8s %12s %8s%n";

  /** The Lua script that makes wrk send deposits to the accounts in round-robin order. */
  private static final String SCRIPT =
      """
      local key = 0
      function request()
        key = key %% %d + 1
        return wrk.format("POST", "/accounts/" .. key, {["Content-Type"] = "application/json"}, '{"cents":1}')
      end
      """
          .formatted(KEYS);

  private record Contender(String id, String title, Class<?> main, List<String> options) {}

  private static final List<Contender> CONTENDERS =
      List.of(
          new Contender("dev", "Actormesh, no warm-up (dev)", MeshServer.class, List.of()),
          new Contender(
              "prod",
              "Actormesh, with warm-up (prod)",
              MeshServer.class,
              List.of("-Dactormesh.warm-up=3s")),
          new Contender(
              "c1",
              "Actormesh, dev, C1 compiler only",
              MeshServer.class,
              List.of("-XX:TieredStopAtLevel=1")),
          new Contender(
              "pekko", "Pekko HTTP, sharding and JDBC plugin", PekkoServer.class, List.of()));

  private final EventStore store = new EventStore();
  private final Path script;
  private final int secondsUntilWarm;

  private DurableBenchmark(Path script, int secondsUntilWarm) {
    this.script = script;
    this.secondsUntilWarm = secondsUntilWarm;
  }

  /**
   * Runs the benchmark. Arguments: the seconds of load after which a JVM counts as warm, followed
   * by the contenders to run.
   */
  public static void main(String[] arguments) throws Exception {
    int secondsUntilWarm = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 90;
    List<String> known =
        Stream.concat(CONTENDERS.stream().map(Contender::id), Stream.of("pgbench")).toList();
    List<String> chosen =
        arguments.length > 1 ? List.of(arguments).subList(1, arguments.length) : known;
    if (!known.containsAll(chosen)) {
      exit("Unknown contender in " + chosen + " (expected: any of " + known + ")");
    }
    LoadTool.WRK.missing().ifPresent(DurableBenchmark::exit);

    Path script = Files.writeString(Files.createTempFile("deposit", ".lua"), SCRIPT);
    try {
      new DurableBenchmark(script, secondsUntilWarm).run(chosen);
    } finally {
      Files.delete(script);
    }
  }

  private static void exit(String problem) {
    System.err.println(problem);
    System.exit(2);
  }

  private void run(List<String> chosen) throws Exception {
    System.out.printf(
        ROW, "writes per second", "first 10 s", "warm", "ratio", "warm p99, ms", "failed");
    for (Contender contender : CONTENDERS) {
      if (chosen.contains(contender.id())) {
        measure(contender);
      }
    }
    if (chosen.contains("pgbench")) {
      // The client counts match a node's connection pool (10) and wrk's connections (64).
      for (int clients : List.of(10, 64)) {
        store.reset();
        String rate = format("%,.0f", store.pgbench(clients, KEYS, MEASURED_SECONDS));
        System.out.printf(
            ROW, "pgbench, " + clients + " clients, single rows", "", rate, "", "", "");
      }
    }
  }

  private void measure(Contender contender) throws Exception {
    store.reset();
    List<String> options = new ArrayList<>(List.of("-Xms512m", "-Xmx512m"));
    options.addAll(contender.options());
    Backends.Running server = Backends.run(options, contender.main(), store.url());
    try {
      String url = "http://127.0.0.1:" + server.readyInfo();
      Load cold = load(url, MEASURED_SECONDS);
      Load between = load(url, Math.max(1, secondsUntilWarm - MEASURED_SECONDS));
      Load warm = load(url, MEASURED_SECONDS);
      double confirmed = confirmed(cold) + confirmed(between) + confirmed(warm);
      long stored = store.countEvents();
      if (stored < confirmed) {
        throw new IllegalStateException(
            contender.title() + " confirmed " + confirmed + " writes but stored only " + stored);
      }
      System.out.printf(
          ROW,
          contender.title(),
          format("%,.0f", confirmed(cold) / MEASURED_SECONDS),
          format("%,.0f", confirmed(warm) / MEASURED_SECONDS),
          format("%.2f", confirmed(cold) / confirmed(warm)),
          format("%.1f", warm.p99()),
          format("%,.0f", cold.failed() + between.failed() + warm.failed()));
    } finally {
      server.process().destroyForcibly().waitFor();
    }
  }

  private Load load(String url, int seconds) throws Exception {
    return LoadTool.WRK.run(url, seconds, "--timeout=30s", "--script=" + script);
  }

  private static double confirmed(Load load) {
    return load.requests() - load.failed();
  }

  private static String format(String pattern, double value) {
    return String.format(Locale.ROOT, pattern, value);
  }
}
