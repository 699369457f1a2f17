package io.actormesh.benchmarks.cold;

import io.actormesh.benchmarks.application.HttpLoad;
import io.actormesh.benchmarks.durable.EventStore;
import io.actormesh.benchmarks.ledger.Contender;
import io.actormesh.benchmarks.ledger.Postings;
import io.actormesh.benchmarks.ledger.Replicas;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Compares the start of the ledger with that of its Spring Boot twin, without and with an AOT
 * cache, and prints a Markdown table. Requires Linux and JDK 25.
 *
 * <p>Argument: the number of starts for each row (default 3).
 */
public final class LedgerStartBenchmark {

  private static final String SPRING_JAR = "spring-ledger.jar";

  /** The layout that Spring Boot's documentation recommends for production and for a cache. */
  private static final String EXTRACTED = "benchmarks/spring-ledger/target/extracted/" + SPRING_JAR;

  /** The options with which the container image uses its cache. Both contenders have them. */
  private static final List<String> IMAGE_OPTIONS =
      List.of(
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-AOTAdapterCaching",
          "-XX:ArchiveRelocationMode=0");

  private static final int PORTS_PER_REPLICA = 4;
  private static final int ACCOUNTS = 20_000;
  private static final int IN_FLIGHT = 32;
  private static final int LOAD_SECONDS = 4;

  private record Start(double seconds, double cpu, double mebibytes, double writes, long failed) {}

  private final EventStore database = new EventStore();
  private final Path directory;
  private final Path hosts;

  private LedgerStartBenchmark() throws IOException {
    directory = Files.createTempDirectory(Path.of("benchmarks/target"), "cold").toAbsolutePath();
    String names = Replicas.HOST + " localhost " + InetAddress.getLocalHost().getHostName();
    hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 " + names + "\n");
  }

  public static void main(String[] arguments) throws Exception {
    int starts = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 3;
    LedgerStartBenchmark benchmark = new LedgerStartBenchmark();
    benchmark.createSpringTables();
    try {
      benchmark.train();
      System.out.println(
          "| Replicas | Cache | Contender | Ready after, s | CPU s | Resident MiB | Writes/s | Failed |");
      System.out.println("|---|---|---|---|---|---|---|---|");
      for (int replicas = 1; replicas <= 2; replicas++) {
        benchmark.compare(replicas, false, starts);
        benchmark.compare(replicas, true, starts);
      }
    } finally {
      Files.deleteIfExists(benchmark.cache(Contender.SPRING));
      Files.deleteIfExists(benchmark.cache(Contender.FUNCTIONS));
    }
  }

  /** Creates the tables in their own schema, because each start resets the public one. */
  private void createSpringTables() throws SQLException {
    Contender.SPRING.createTables(database);
    database.execute("ALTER SCHEMA public RENAME TO spring; CREATE SCHEMA public");
  }

  private void train() throws IOException, InterruptedException {
    ProcessBuilder spring = training(Contender.SPRING, "-Dspring.context.exit=onRefresh");
    ProcessBuilder mesh = training(Contender.FUNCTIONS);
    mesh.environment().put("MESH_TRAINING", "on");
    // One after the other, so that neither affects the method profiles of the other.
    for (ProcessBuilder command : List.of(spring, mesh)) {
      try (Deployment run = new Deployment()) {
        run.launch(command, directory.resolve("training.log"));
        run.awaitExit();
      }
    }
  }

  private ProcessBuilder training(Contender contender, String... options) throws IOException {
    List<String> all = new ArrayList<>(List.of(options));
    all.add("-XX:AOTCacheOutput=" + cache(contender));
    return command(contender, all, Replicas.freePorts(PORTS_PER_REPLICA), directory);
  }

  private Path cache(Contender contender) {
    return directory.resolve(contender + ".aot");
  }

  private ProcessBuilder command(
      Contender contender, List<String> options, List<Integer> ports, Path files) {
    List<String> command = new ArrayList<>();
    command.add(ProcessHandle.current().info().command().orElseThrow());
    command.addAll(List.of("-Xmx384m", "-XX:+UseG1GC", "-Djdk.net.hosts.file=" + hosts));
    command.addAll(IMAGE_OPTIONS);
    command.addAll(options);
    command.addAll(contender.arguments(database, ports, files));
    if (contender == Contender.SPRING) {
      command.replaceAll(word -> word.endsWith(SPRING_JAR) ? EXTRACTED : word);
      command.add("--spring.datasource.hikari.schema=spring");
    }
    return new ProcessBuilder(command);
  }

  private void compare(int replicas, boolean cached, int starts) throws Exception {
    List<Start> springStarts = new ArrayList<>();
    List<Start> meshStarts = new ArrayList<>();
    for (int i = 0; i < starts; i++) {
      springStarts.add(start(Contender.SPRING, replicas, cached));
      meshStarts.add(start(Contender.FUNCTIONS, replicas, cached));
    }
    Start spring = summarize(springStarts);
    Start mesh = summarize(meshStarts);
    String row = "| " + replicas + " | " + (cached ? "yes" : "no") + " | ";
    print(row + "Spring Boot", spring);
    print(row + "Actormesh", mesh);
    System.out.printf(
        Locale.ROOT,
        "%sRatio | %.2f | %.2f | %.2f | %.2f | |%n",
        row,
        mesh.seconds() / spring.seconds(),
        mesh.cpu() / spring.cpu(),
        mesh.mebibytes() / spring.mebibytes(),
        mesh.writes() / spring.writes());
  }

  private Start start(Contender contender, int replicas, boolean cached) throws Exception {
    database.execute("TRUNCATE spring.entry");
    database.reset();
    Path files = Files.createTempDirectory(directory, contender.toString());
    List<Integer> free = Replicas.freePorts(replicas * PORTS_PER_REPLICA);
    List<List<Integer>> ports =
        IntStream.range(0, replicas)
            .mapToObj(i -> free.subList(i * PORTS_PER_REPLICA, (i + 1) * PORTS_PER_REPLICA))
            .toList();
    List<Integer> http = ports.stream().map(own -> own.get(0)).toList();
    // With this mode, a JVM that cannot use its cache fails instead of starting without it.
    List<String> options =
        cached ? List.of("-XX:AOTCache=" + cache(contender), "-XX:AOTMode=on") : List.of();
    try (Deployment deployment = new Deployment()) {
      for (List<Integer> own : ports) {
        deployment.launch(
            command(contender, options, own, files), files.resolve(own.get(0) + ".log"));
      }
      for (List<Integer> own : ports) {
        deployment.awaitSuccess(contender.readinessUrl(own));
      }
      deployment.awaitSuccess("http://127.0.0.1:" + http.get(0) + "/accounts/1");
      double seconds = deployment.elapsedSeconds();
      double cpu = deployment.cpuSeconds();
      double mebibytes = deployment.residentMebibytes();
      try (HttpLoad load = new HttpLoad(http, new Postings(1, ACCOUNTS, 1))) {
        HttpLoad.Result run = load.closedLoop(IN_FLIGHT, LOAD_SECONDS);
        double writes = run.latencyNanos().getTotalCount() / run.seconds();
        return new Start(seconds, cpu, mebibytes, writes, run.failures());
      }
    }
  }

  /** Returns the median of each measurement, and the sum of the failed requests. */
  private static Start summarize(List<Start> starts) {
    return new Start(
        median(starts, Start::seconds),
        median(starts, Start::cpu),
        median(starts, Start::mebibytes),
        median(starts, Start::writes),
        starts.stream().mapToLong(Start::failed).sum());
  }

  private static double median(List<Start> starts, ToDoubleFunction<Start> measurement) {
    return starts.stream().mapToDouble(measurement).sorted().toArray()[starts.size() / 2];
  }

  private static void print(String row, Start start) {
    System.out.printf(
        Locale.ROOT,
        "%s | %.1f | %.1f | %,.0f | %,.0f | %,d |%n",
        row,
        start.seconds(),
        start.cpu(),
        start.mebibytes(),
        start.writes(),
        start.failed());
  }
}
