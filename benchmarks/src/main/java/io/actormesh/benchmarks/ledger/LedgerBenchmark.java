package io.actormesh.benchmarks.ledger;

import io.actormesh.benchmarks.application.HttpLoad;
import io.actormesh.benchmarks.calls.ProcessMeter;
import io.actormesh.benchmarks.calls.Wakeups;
import io.actormesh.benchmarks.durable.EventStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs a ledger on two replicas and PostgreSQL, and prints Markdown tables. The contenders run one
 * after the other on empty tables. CPU time covers both JVMs and the database. Requires Linux.
 *
 * <p>Arguments: the seconds of warm-up (default 60), then the contenders and any JVM options.
 */
public final class LedgerBenchmark {
  private record Result(double perSecond, double cpuMicros) {}

  private final EventStore database = new EventStore();
  private final Map<Load, Result> spring = new HashMap<>();
  private final Map<Contender, WriteCounts> counts = new EnumMap<>(Contender.class);

  private LedgerBenchmark() {}

  public static void main(String[] arguments) throws Exception {
    List<Load> loads = Load.all(arguments.length > 0 ? Integer.parseInt(arguments[0]) : 60);
    List<String> options =
        Stream.of(arguments).skip(1).filter(word -> word.startsWith("-")).toList();
    List<String> chosen =
        Stream.of(arguments).skip(1).filter(word -> !word.startsWith("-")).toList();
    List<String> known = Stream.of(Contender.values()).map(Contender::toString).toList();
    if (!known.containsAll(chosen)) {
      throw new IllegalArgumentException(
          "contenders: " + chosen + " (expected: any of " + known + ")");
    }
    Path directory =
        Files.createTempDirectory(Path.of("benchmarks/target"), "ledger").toAbsolutePath();
    System.out.println(
        "| Contender | Load | Responses/s | Ratio | CPU µs per request | Ratio | Wake-ups | p50 ms | p99 ms | Failed |");
    System.out.println("|---|---|---|---|---|---|---|---|---|---|");
    LedgerBenchmark benchmark = new LedgerBenchmark();
    for (Contender contender : Contender.values()) {
      if (chosen.isEmpty() || chosen.contains(contender.toString())) {
        benchmark.run(contender, loads, options, directory);
      }
    }
    benchmark.printCounts();
  }

  private void printCounts() {
    System.out.println();
    System.out.println(
        "| Contender | Thread changes, local | Remote | Statements per write | To a new account |");
    System.out.println("|---|---|---|---|---|");
    counts.forEach(
        (contender, count) ->
            System.out.printf(
                Locale.ROOT,
                "| %s | %.1f | %.1f | %.2f | %.2f |%n",
                contender,
                count.localChanges(),
                count.remoteChanges(),
                count.statements(),
                count.newAccountStatements()));
  }

  private void run(Contender contender, List<Load> loads, List<String> options, Path directory)
      throws Exception {
    database.reset();
    contender.createTables(database);
    try (Replicas replicas = Replicas.start(contender, database, options, directory)) {
      for (Load load : loads) {
        database.execute(
            "ALTER SYSTEM SET commit_siblings = " + (load.commitDelayMicros() > 0 ? 0 : 5));
        database.execute("ALTER SYSTEM SET commit_delay = " + load.commitDelayMicros());
        database.execute("SELECT pg_reload_conf()");
        if (load.drains()) {
          // The counts need both replicas.
          counts.put(contender, WriteCounts.measure(replicas, database));
        }
        measure(contender, replicas, load);
      }
    }
  }

  private void measure(Contender contender, Replicas replicas, Load load)
      throws IOException, SQLException {
    Postings postings = new Postings(load.firstAccount(), load.accounts(), load.writeShare());
    long rowsBefore = database.countRows(contender.entries);
    long server = database.serverPid();
    Wakeups wakeupsBefore = replicas.wakeups();
    if (load.drains()) {
      replicas.drainFirst();
    }
    double cpuBefore = replicas.cpuSeconds() + ProcessMeter.cpuSecondsWithChildren(server);
    HttpLoad.Result run;
    try (HttpLoad generator = new HttpLoad(replicas.httpPorts(), postings)) {
      run = load.run(generator);
    }
    double cpu = replicas.cpuSeconds() + ProcessMeter.cpuSecondsWithChildren(server) - cpuBefore;
    double wakeups = load.drains() ? Double.NaN : replicas.wakeups().since(wakeupsBefore).total();
    long stored = database.countRows(contender.entries) - rowsBefore;
    if (stored > postings.writes() || stored < postings.writes() - run.failures()) {
      throw new IllegalStateException(
          contender
              + " stored "
              + stored
              + " entries for "
              + postings.writes()
              + " writes, and "
              + run.failures()
              + " requests failed");
    }
    long responses = run.latencyNanos().getTotalCount();
    // The CPU time of a JVM that has exited is unavailable.
    Result result =
        new Result(responses / run.seconds(), load.drains() ? Double.NaN : cpu * 1e6 / responses);
    if (contender == Contender.SPRING) {
      spring.put(load, result);
    }
    Result baseline = spring.getOrDefault(load, new Result(Double.NaN, Double.NaN));
    System.out.println(
        String.format(
                Locale.ROOT,
                "| %s | %s | %,.0f | %.2f | %,.0f | %.2f | %.1f | %.1f | %.0f | %,d |",
                contender,
                load.title(),
                result.perSecond(),
                result.perSecond() / baseline.perSecond(),
                result.cpuMicros(),
                result.cpuMicros() / baseline.cpuMicros(),
                wakeups / responses,
                run.latencyNanos().getValueAtPercentile(50) / 1e6,
                run.latencyNanos().getValueAtPercentile(99) / 1e6,
                run.failures())
            .replace("NaN", ""));
  }
}
