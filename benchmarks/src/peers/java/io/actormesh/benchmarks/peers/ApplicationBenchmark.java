package io.actormesh.benchmarks.peers;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.benchmarks.application.HttpLoad;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/**
 * Compares a hotel search on Actormesh with its twin on grpc-java, and prints two Markdown tables.
 * One HTTP request makes five calls, in each {@link Topology}. Rounds alternate between the
 * contenders. CPU time covers all JVMs of a contender, including their JIT compilers and idle work.
 *
 * <p>Arguments: warm-up seconds per contender (default 75), seconds per measurement (default 10),
 * number of rounds (default 3), loads in requests per second (default {@code max 1000 200 20}).
 */
public final class ApplicationBenchmark {

  /** The load that keeps {@link #MAX_SPEED_IN_FLIGHT} requests in flight. */
  private static final String MAX_SPEED = "max";

  private static final int MAX_SPEED_IN_FLIGHT = 32;

  /** The rounds of one contender at one load. */
  private static final class Rounds {

    private final Deployment deployment;
    private final List<Double> cpuMicros = new ArrayList<>();
    private final Histogram latencyNanos = new Histogram(3);
    private long failures;
    private double totalSeconds;

    Rounds(Deployment deployment) {
      this.deployment = deployment;
    }

    /** Runs one round. Its number seeds the arrival times, which all contenders thus share. */
    void run(String load, double seconds, int round) throws IOException {
      double cpuBefore = deployment.cpuSeconds();
      HttpLoad.Result result =
          load.equals(MAX_SPEED)
              ? deployment.load().closedLoop(MAX_SPEED_IN_FLIGHT, seconds)
              : deployment
                  .load()
                  .openLoop(Integer.parseInt(load), seconds, new SplittableRandom(round));
      cpuMicros.add(
          (deployment.cpuSeconds() - cpuBefore) * 1e6 / result.latencyNanos().getTotalCount());
      latencyNanos.add(result.latencyNanos());
      failures += result.failures();
      totalSeconds += result.seconds();
    }

    double medianCpuMicros() {
      return cpuMicros.stream().sorted().toList().get(cpuMicros.size() / 2);
    }

    void print(String load, Rounds baseline) {
      System.out.printf(
          Locale.ROOT,
          "| %s | %s | %,.0f | %.2f | %,.0f | %.1f | %.1f | %,d |%n",
          load,
          deployment.topology().label,
          medianCpuMicros(),
          medianCpuMicros() / baseline.medianCpuMicros(),
          latencyNanos.getTotalCount() / totalSeconds,
          latencyNanos.getValueAtPercentile(50) / 1e6,
          latencyNanos.getValueAtPercentile(99) / 1e6,
          failures);
    }
  }

  private ApplicationBenchmark() {}

  public static void main(String[] arguments) throws Exception {
    double warmUp = arguments.length > 0 ? Double.parseDouble(arguments[0]) : 75;
    double seconds = arguments.length > 1 ? Double.parseDouble(arguments[1]) : 10;
    int rounds = arguments.length > 2 ? Integer.parseInt(arguments[2]) : 3;
    List<String> loads =
        arguments.length > 3
            ? Stream.of(arguments).skip(3).toList()
            : List.of(MAX_SPEED, "1000", "200", "20");
    if (!loads.stream().allMatch(load -> load.matches(MAX_SPEED + "|[1-9]\\d{0,6}"))) {
      throw new IllegalArgumentException(
          "loads: " + loads + " (expected: max, or requests per second)");
    }
    PeerCertificate.create();
    System.out.println(
        "| Load | Contender | CPU µs per request | Ratio | Responses/s | p50 ms | p99 ms | Failed |");
    System.out.println("|---|---|---|---|---|---|---|---|");
    StringBuilder starts =
        new StringBuilder(
            "\n| Contender | Seconds until the first response | CPU seconds | Resident MiB after the last round |\n|---|---|---|---|\n");
    for (boolean tls : List.of(false, true)) {
      List<Deployment> deployments = start(tls, warmUp);
      for (String load : tls ? loads.subList(0, 1) : loads) {
        measure(load, deployments.stream().map(Rounds::new).toList(), seconds, rounds);
      }
      for (Deployment each : deployments) {
        starts.append(
            String.format(
                Locale.ROOT,
                "| %s | %.1f | %.1f | %,.0f |%n",
                each.topology().label,
                each.startSeconds(),
                each.startCpuSeconds(),
                each.residentMebibytes()));
        each.stop();
      }
    }
    System.out.print(starts);
    System.exit(0);
  }

  /** Starts the contenders with or without TLS, and warms them up. The first is the gRPC twin. */
  private static List<Deployment> start(boolean tls, double warmUp)
      throws IOException, InterruptedException {
    List<Deployment> deployments = new ArrayList<>();
    for (Topology topology : Topology.values()) {
      if (topology.tls == tls) {
        deployments.add(Deployment.start(topology));
      }
    }
    for (Deployment deployment : deployments) {
      requireEqualResponses(deployment, deployments.get(0));
      deployment.load().closedLoop(MAX_SPEED_IN_FLIGHT, warmUp);
    }
    return deployments;
  }

  private static void requireEqualResponses(Deployment mesh, Deployment grpc) throws IOException {
    ObjectMapper json = new ObjectMapper();
    if (!json.readTree(mesh.firstResponse()).equals(json.readTree(grpc.firstResponse()))) {
      throw new IllegalStateException(
          "The contenders' responses differ: "
              + mesh.firstResponse()
              + " and "
              + grpc.firstResponse());
    }
  }

  private static void measure(String load, List<Rounds> contenders, double seconds, int rounds)
      throws IOException {
    for (int round = 0; round < rounds; round++) {
      // The order is reversed in every other round so that no contender always runs first.
      for (int i = 0; i < contenders.size(); i++) {
        contenders.get(round % 2 == 0 ? i : contenders.size() - 1 - i).run(load, seconds, round);
      }
    }
    String label =
        load.equals(MAX_SPEED)
            ? "Full speed"
            : String.format(Locale.ROOT, "%,d/s", Integer.parseInt(load));
    contenders.forEach(contender -> contender.print(label, contenders.get(0)));
  }
}
