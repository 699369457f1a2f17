package io.actormesh.benchmarks.breadth;

import io.actormesh.benchmarks.calls.CpuMeter;
import io.actormesh.benchmarks.calls.ProcessMeter;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;

/** Selects, measures and reports the rows. All rows run on the thread that calls this class. */
final class Suite {

  private static final int ROUNDS = 3;
  private static final double ROUND_SECONDS = 0.4;

  /** A row is warm when the JIT compiler uses at most this share of the JVM's CPU time. */
  private static final double MAX_JIT_SHARE = 0.1;

  /** The time that a round allows for work that follows its results, such as acknowledgements. */
  private static final long SETTLE_MILLIS = 30;

  /** A piece of work that throws if one of its results is wrong. */
  @FunctionalInterface
  interface Work {
    void run() throws Exception;
  }

  /** The role of the thread that runs a batch. */
  enum Driver {
    /** It runs the code under test, so its CPU time counts. */
    CALLER,
    /** It only generates load and checks responses, so its CPU time is subtracted. */
    LOAD_GENERATOR
  }

  /** The CPU time per operation of both contenders in one round. */
  private record Round(double meshMicros, double peerMicros) {
    double ratio() {
      return meshMicros / peerMicros;
    }
  }

  /** A measured row, whose rounds are sorted by ratio. */
  private record Row(String name, List<Round> rounds, boolean warm) {
    Round median() {
      return rounds.get(ROUNDS / 2);
    }

    String format() {
      return String.format(
          Locale.ROOT,
          "| `%s` | %.2f | %.1f to %.1f | %,.1f | %,.1f | %s |",
          name,
          median().ratio(),
          rounds.get(0).ratio(),
          rounds.get(ROUNDS - 1).ratio(),
          median().meshMicros(),
          median().peerMicros(),
          warm ? "idle" : "busy");
    }
  }

  private final List<Long> self = List.of(ProcessHandle.current().pid());
  private final List<Row> rows = new ArrayList<>();
  private final List<String> failures = new ArrayList<>();
  private final List<String> prefixes;
  private final int warmUpSeconds;
  private final long databasePid;

  Suite(List<String> prefixes, int warmUpSeconds, long databasePid) {
    this.prefixes = prefixes.isEmpty() ? List.of("") : prefixes;
    this.warmUpSeconds = warmUpSeconds;
    this.databasePid = databasePid;
  }

  /** Runs the work if a selected row can start with {@code prefix}, and records its failure. */
  void group(String prefix, Work work) {
    if (prefixes.stream().anyMatch(each -> each.startsWith(prefix) || prefix.startsWith(each))) {
      try {
        work.run();
      } catch (Exception e) {
        e.printStackTrace();
        failures.add(prefix + ": " + e);
      }
    }
  }

  /** Measures a row if it is selected. Each run of a batch performs {@code operations}. */
  void compare(String name, Driver driver, int operations, Work meshBatch, Work peerBatch) {
    if (prefixes.stream().anyMatch(name::startsWith)) {
      group(name, () -> measure(name, driver, operations, meshBatch, peerBatch));
    }
  }

  /** Measures a row of asynchronous calls, each of which must return {@code expected}. */
  void compareCalls(
      String name,
      Object expected,
      IntFunction<CompletionStage<?>> mesh,
      IntFunction<CompletionStage<?>> peer) {
    compare(
        name, Driver.CALLER, Batches.WIDTH, Batches.of(expected, mesh), Batches.of(expected, peer));
  }

  private void measure(String name, Driver driver, int operations, Work mesh, Work peer)
      throws Exception {
    boolean warm;
    long start = System.nanoTime();
    do {
      double all = jvmSeconds();
      double work = CpuMeter.seconds(self);
      // Actormesh gets most of the time, because it has more code to compile.
      repeat(mesh, 0.75);
      repeat(peer, 0.25);
      warm = CpuMeter.seconds(self) - work >= (1 - MAX_JIT_SHARE) * (jvmSeconds() - all);
    } while (!warm && System.nanoTime() - start < warmUpSeconds * 1e9);
    List<Round> rounds = new ArrayList<>();
    for (int i = 0; i < ROUNDS; i++) {
      rounds.add(new Round(micros(mesh, driver) / operations, micros(peer, driver) / operations));
    }
    rounds.sort(Comparator.comparingDouble(Round::ratio));
    Row row = new Row(name, rounds, warm);
    rows.add(row);
    System.err.println(row.format());
  }

  /** Returns the CPU time of one batch in microseconds, as the mean of one round. */
  private double micros(Work batch, Driver driver) throws Exception {
    double before = cpuSeconds(driver);
    int batches = repeat(batch, ROUND_SECONDS);
    Thread.sleep(SETTLE_MILLIS);
    return (cpuSeconds(driver) - before) * 1e6 / batches;
  }

  private double cpuSeconds(Driver driver) throws IOException {
    double total = CpuMeter.seconds(self) + ProcessMeter.cpuSecondsWithChildren(databasePid);
    return driver == Driver.CALLER
        ? total
        : total - ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1e9;
  }

  /** Returns the CPU time of this JVM, including the JIT compiler. */
  private static double jvmSeconds() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis() / 1e3;
  }

  private static int repeat(Work batch, double seconds) throws Exception {
    long start = System.nanoTime();
    int batches = 0;
    do {
      batch.run();
      batches++;
    } while (System.nanoTime() - start < seconds * 1e9);
    return batches;
  }

  /** Prints the table, and returns whether rows were selected and all of them succeeded. */
  boolean report() {
    rows.sort(Comparator.comparingDouble(row -> -row.median().ratio()));
    if (!rows.isEmpty()) {
      System.out.println("\n| Row | Ratio | Range | Actormesh CPU µs | Peer CPU µs | JIT |");
      System.out.println("|---|---|---|---|---|---|");
      rows.forEach(row -> System.out.println(row.format()));
      System.out.printf(
          Locale.ROOT,
          "%n%d rows; the median ratio is %.2f, and %d are above 3.%n",
          rows.size(),
          rows.get(rows.size() / 2).median().ratio(),
          rows.stream().filter(row -> row.median().ratio() > 3).count());
    } else if (failures.isEmpty()) {
      failures.add("No row starts with any of " + prefixes + ". See docs/benchmarks.md.");
    }
    failures.forEach(failure -> System.out.println("FAILED " + failure));
    return failures.isEmpty();
  }
}
