package io.actormesh.benchmarks.cluster;

import static java.util.stream.Collectors.joining;

import io.actormesh.benchmarks.calls.CpuMeter;
import io.actormesh.benchmarks.calls.Wakeups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The cost of an idle mesh, per node and second.
 *
 * @param millicores the CPU time without that of the JIT compiler
 * @param kibibytes the traffic of the whole loopback interface, including TCP headers
 * @param threads the wake-ups by thread name, in descending order
 */
record IdleCost(double millicores, double kibibytes, double wakeups, String threads) {

  /** Observes the nodes for the given time. */
  static IdleCost measure(List<NodeProcess> nodes, Duration duration)
      throws IOException, InterruptedException {
    List<Long> pids = nodes.stream().map(NodeProcess::pid).toList();
    long start = System.nanoTime();
    double cpu = CpuMeter.seconds(pids);
    Wakeups wakeups = Wakeups.of(pids);
    long bytes = loopbackBytes();
    Thread.sleep(duration.toMillis());
    // Both readings take equally long, which is seconds for a large mesh.
    double nodeSeconds = (System.nanoTime() - start) / 1e9 * nodes.size();
    cpu = CpuMeter.seconds(pids) - cpu;
    wakeups = Wakeups.of(pids).since(wakeups);
    bytes = loopbackBytes() - bytes;
    return new IdleCost(
        cpu * 1000 / nodeSeconds,
        bytes / 1024.0 / nodeSeconds,
        wakeups.total() / nodeSeconds,
        describe(wakeups, nodeSeconds));
  }

  private static String describe(Wakeups wakeups, double nodeSeconds) {
    return wakeups.byThreadName().entrySet().stream()
        .filter(group -> group.getValue() >= nodeSeconds)
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .map(
            group ->
                String.format(
                    Locale.ROOT, "%s %.0f", group.getKey(), group.getValue() / nodeSeconds))
        .collect(joining(", "));
  }

  private static long loopbackBytes() throws IOException {
    return Long.parseLong(
        Files.readString(Path.of("/sys/class/net/lo/statistics/tx_bytes")).strip());
  }
}
