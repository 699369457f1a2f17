package io.actormesh.benchmarks.peers;

import io.actormesh.benchmarks.calls.CpuMeter;
import io.actormesh.benchmarks.calls.JvmMeter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Compares Actormesh with other RPC libraries for calls from one JVM to two others, with 64, 512
 * and 1 calls in flight. Each contender has three dedicated JVMs, which stay up for the whole run.
 * Rounds are interleaved so that background load on the machine affects all contenders equally. CPU
 * time and allocation cover all three JVMs, excluding JIT compiler threads. Actormesh and gRPC
 * also run with mutual TLS and with a larger message; see {@link Workload}.
 *
 * <p>Arguments: seconds per measurement (default 4), number of rounds (default 3), contenders
 * (default all).
 */
public final class PeerBenchmark {

  private static final int[] OUTSTANDING = {64, 512, 1};

  private record Row(
      double cpuMicros, double allocated, double p50, double p99, double perSecond, long failed) {}

  private record Contender(Peer peer, PeerProcess caller, List<Long> pids, JvmMeter jvms) {

    static Contender start(Peer peer) throws Exception {
      PeerProcess first = new PeerProcess("serve", peer.name(), "0");
      PeerProcess second = new PeerProcess("serve", peer.name(), first.readyInfo);
      PeerProcess caller =
          new PeerProcess("call", peer.name(), first.readyInfo + "," + second.readyInfo);
      List<Long> pids = List.of(caller.pid(), first.pid(), second.pid());
      return new Contender(peer, caller, pids, new JvmMeter(pids));
    }

    Row run(int outstanding, double seconds) throws IOException {
      double allocated = jvms.allocatedBytes();
      double cpu = CpuMeter.seconds(pids);
      String[] result = caller.execute("run " + outstanding + " " + seconds).split(" ", -1);
      double calls = Double.parseDouble(result[0]);
      return new Row(
          (CpuMeter.seconds(pids) - cpu) * 1e6 / calls,
          (jvms.allocatedBytes() - allocated) / calls,
          Double.parseDouble(result[2]),
          Double.parseDouble(result[3]),
          Double.parseDouble(result[4]),
          Long.parseLong(result[1]));
    }

    void warmUp(int outstanding, double seconds) throws Exception {
      jvms.warmUp(seconds, () -> run(outstanding, seconds));
    }
  }

  private PeerBenchmark() {}

  public static void main(String[] arguments) throws Exception {
    double seconds = arguments.length > 0 ? Double.parseDouble(arguments[0]) : 4;
    int rounds = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 3;
    List<String> names = Stream.of(arguments).skip(2).toList();
    PeerCertificate.create();
    List<Contender> contenders = new ArrayList<>();
    for (Peer peer : Peer.values()) {
      if (names.isEmpty() || names.contains(peer.label())) {
        Contender contender = Contender.start(peer);
        contender.warmUp(128, seconds);
        contenders.add(contender);
      }
    }
    System.out.printf(
        "%-16s %4s %8s %8s %8s %9s %9s %7s%n",
        "contender", "N", "CPU us", "p50 us", "p99 us", "calls/s", "bytes", "failed");
    for (int outstanding : OUTSTANDING) {
      measure(contenders, outstanding, seconds, rounds)
          .forEach((c, rows) -> print(c, outstanding, rows));
    }
    System.exit(0);
  }

  private static Map<Peer, List<Row>> measure(
      List<Contender> contenders, int outstanding, double seconds, int rounds) throws Exception {
    Map<Peer, List<Row>> rows = new TreeMap<>();
    for (Contender contender : contenders) {
      contender.warmUp(outstanding, seconds);
    }
    for (int round = 0; round < rounds; round++) {
      for (int i = 0; i < contenders.size(); i++) {
        // The order is reversed in every other round so that no contender always runs first.
        Contender next = contenders.get(round % 2 == 0 ? i : contenders.size() - 1 - i);
        rows.computeIfAbsent(next.peer(), peer -> new ArrayList<>())
            .add(next.run(outstanding, seconds));
      }
    }
    return rows;
  }

  /** Prints the round with the median CPU time per call. */
  private static void print(Peer peer, int outstanding, List<Row> rows) {
    Row row =
        rows.stream()
            .sorted(Comparator.comparingDouble(Row::cpuMicros))
            .toList()
            .get(rows.size() / 2);
    System.out.printf(
        Locale.ROOT,
        "%-16s %4d %8.2f %8.0f %8.0f %9.0f %9.0f %7d%n",
        peer.label(),
        outstanding,
        row.cpuMicros(),
        row.p50(),
        row.p99(),
        row.perSecond(),
        row.allocated(),
        rows.stream().mapToLong(Row::failed).sum());
  }
}
