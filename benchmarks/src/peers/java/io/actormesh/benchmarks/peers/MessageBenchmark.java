package io.actormesh.benchmarks.peers;

import io.actormesh.benchmarks.messages.MessageShape;
import io.actormesh.benchmarks.peers.PeerGroup.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Compares Actormesh's default settings with grpc-java for each {@link MessageShape}, and prints a
 * Markdown table. Each contender has one calling and two serving JVMs, which handle all shapes.
 * Rounds alternate between the contenders. CPU time excludes the JIT compiler threads.
 *
 * <p>Arguments: maximum seconds of warm-up per contender (default 120), seconds per measurement
 * (default 1), number of rounds (default 5), shapes (default all).
 */
public final class MessageBenchmark {

  private static final int OUTSTANDING = 16;

  /** The minimum duration of one pass of the warm-up over all selected scenarios. */
  private static final double WARM_UP_PASS_SECONDS = 6;

  /** A row of the table. */
  private record Scenario(String label, String description, MessageShape shape, int outstanding) {

    Row run(PeerGroup contender, double seconds) throws IOException {
      return contender.run(shape, outstanding, seconds);
    }
  }

  private MessageBenchmark() {}

  public static void main(String[] arguments) throws Exception {
    double warmUp = arguments.length > 0 ? Double.parseDouble(arguments[0]) : 120;
    double seconds = arguments.length > 1 ? Double.parseDouble(arguments[1]) : 1;
    int rounds = arguments.length > 2 ? Integer.parseInt(arguments[2]) : 5;
    List<Scenario> scenarios = select(Stream.of(arguments).skip(3).toList());
    PeerGroup mesh = PeerGroup.start(Peer.MESH);
    PeerGroup grpc = PeerGroup.start(Peer.GRPC);
    warmUp(mesh, scenarios, warmUp);
    warmUp(grpc, scenarios, warmUp);
    System.out.println(
        "\n| Message | Actormesh CPU µs | gRPC CPU µs | Ratio | Actormesh p99 µs | gRPC p99 µs | Failed calls |");
    System.out.println("|---|---|---|---|---|---|---|");
    for (Scenario scenario : scenarios) {
      measure(scenario, mesh, grpc, seconds, rounds);
    }
    System.exit(0);
  }

  private static List<Scenario> select(List<String> labels) {
    List<Scenario> all = new ArrayList<>();
    all.add(
        new Scenario(
            "lone", MessageShape.SMALL.description() + ", 1 in flight", MessageShape.SMALL, 1));
    for (MessageShape shape : MessageShape.values()) {
      all.add(new Scenario(shape.label(), shape.description(), shape, OUTSTANDING));
    }
    List<String> known = all.stream().map(Scenario::label).toList();
    if (!known.containsAll(labels)) {
      throw new IllegalArgumentException("shapes: " + labels + " (expected: any of " + known + ")");
    }
    return all.stream().filter(each -> labels.isEmpty() || labels.contains(each.label())).toList();
  }

  /**
   * Cycles through the scenarios until the JIT compilers are nearly idle. Warming up one scenario
   * at a time would take longer, because each would invalidate code compiled for the previous ones.
   */
  private static void warmUp(PeerGroup contender, List<Scenario> scenarios, double maxSeconds)
      throws Exception {
    long passes = Math.max(1, (long) (maxSeconds / WARM_UP_PASS_SECONDS));
    double passSeconds = maxSeconds / passes;
    boolean warm = false;
    int pass = 0;
    for (; pass < passes && !warm; pass++) {
      warm =
          contender
              .jvms()
              .isWarmDuring(
                  passSeconds,
                  () -> {
                    for (Scenario scenario : scenarios) {
                      scenario.run(contender, passSeconds / scenarios.size());
                    }
                  });
    }
    System.out.printf(
        Locale.ROOT,
        "%s: the JIT compiler is %s after a warm-up of %.0f s%n",
        contender.peer().label(),
        warm ? "nearly idle" : "still busy",
        pass * passSeconds);
  }

  private static void measure(
      Scenario scenario, PeerGroup mesh, PeerGroup grpc, double seconds, int rounds)
      throws IOException {
    List<Row> meshRounds = new ArrayList<>();
    List<Row> grpcRounds = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      // The order is reversed in every other round so that no contender always runs first.
      for (PeerGroup next : round % 2 == 0 ? List.of(mesh, grpc) : List.of(grpc, mesh)) {
        (next.equals(mesh) ? meshRounds : grpcRounds).add(scenario.run(next, seconds));
      }
    }
    Row meshRow = Row.median(meshRounds);
    Row grpcRow = Row.median(grpcRounds);
    System.out.printf(
        Locale.ROOT,
        "| %s | %,.1f | %,.1f | %.2f | %,.0f | %,.0f | %,d and %,d |%n",
        scenario.description(),
        meshRow.cpuMicros(),
        grpcRow.cpuMicros(),
        meshRow.cpuMicros() / grpcRow.cpuMicros(),
        meshRow.p99(),
        grpcRow.p99(),
        meshRounds.stream().mapToLong(Row::failed).sum(),
        grpcRounds.stream().mapToLong(Row::failed).sum());
  }
}
