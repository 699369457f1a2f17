package io.actormesh.benchmarks.failover;

import io.actormesh.benchmarks.calls.Backends;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.node.MeshNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Measures the time from {@code kill -9} of a service's last local endpoint until calls succeed in
 * another cluster. This JVM is a node of cluster east and sends 500 calls per second. The local
 * endpoint and cluster west each run in another JVM.
 */
public final class FailoverBenchmark {

  private static final long MILLIS = 1_000_000;
  private static final List<String> JVM = List.of("-Xmx256m");

  /** A completed call, whose outcome is the name of the serving cluster or a failure. */
  private record Result(long sentNanos, long completedNanos, String outcome) {}

  private final Queue<Result> results = new ConcurrentLinkedQueue<>();

  private FailoverBenchmark() {}

  /** Takes the number of rounds. */
  public static void main(String[] arguments) throws Exception {
    int status = 1;
    try {
      new FailoverBenchmark().run(arguments.length > 0 ? Integer.parseInt(arguments[0]) : 3);
      status = 0;
    } catch (IOException | RuntimeException e) {
      System.err.println("The benchmark failed: " + e);
    }
    System.exit(status);
  }

  private void run(int rounds) throws IOException, InterruptedException {
    String folder = createCertificates();
    // The caller has the lower port, so that it survives as one half of a two-node cluster.
    List<String> ports = freePorts();
    String seed = ports.get(0);
    String ingress = ports.get(3);
    var unusedWest =
        Backends.run(JVM, FailoverNode.class, "west", folder, ingress, ports.get(2), ports.get(2));
    MeshNode caller = FailoverNode.builder("east", folder, ingress, seed, seed).start();
    ServiceClient<FailoverNode.Command> client = caller.asService().client(FailoverNode.CONTRACT);
    ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();
    for (int round = 1; round <= rounds; round++) {
      Process local =
          Backends.run(JVM, FailoverNode.class, "east", folder, ingress, ports.get(1), seed)
              .process();
      if (round == 1) {
        // The load starts only now, so that the first failover is also the first remote call.
        var unused = load.scheduleAtFixedRate(() -> call(client), 0, 2, TimeUnit.MILLISECONDS);
      }
      Backends.await("500 consecutive replies from the local endpoint", this::isServedLocally);
      Thread.sleep(5000);
      long killedNanos = System.nanoTime();
      local.destroyForcibly();
      Thread.sleep(6000);
      report(round, killedNanos);
    }
    load.shutdownNow();
  }

  private void call(ServiceClient<FailoverNode.Command> client) {
    long sentNanos = System.nanoTime();
    var unused =
        client
            .<String>ask(FailoverNode.Locate::new)
            .whenComplete(
                (cluster, failure) -> {
                  String outcome =
                      failure instanceof MeshFailure mesh
                          ? mesh.code().code() + "(started=" + mesh.started() + ")"
                          : cluster;
                  results.add(new Result(sentNanos, System.nanoTime(), String.valueOf(outcome)));
                });
  }

  /** Returns whether the load has reached a steady state. Restarts the count if it has not. */
  private boolean isServedLocally() {
    if (results.stream().anyMatch(result -> !result.outcome().equals("east"))) {
      results.clear();
    }
    return results.size() >= 500;
  }

  private void report(int round, long killedNanos) {
    List<Result> window =
        results.stream()
            .filter(result -> result.completedNanos() - killedNanos >= -300 * MILLIS)
            .toList();
    results.clear();
    System.out.printf(
        Locale.ROOT, "%nRound %d: calls completed per 100 ms; kill -9 at 0 ms%n", round);
    Map<Long, Map<String, Integer>> timeline = new TreeMap<>();
    for (Result result : window) {
      long slot = Math.floorDiv(result.completedNanos() - killedNanos, 100 * MILLIS) * 100;
      if (slot < 1200) {
        timeline
            .computeIfAbsent(slot, key -> new TreeMap<>())
            .merge(result.outcome(), 1, Integer::sum);
      }
    }
    timeline.forEach(
        (slot, counts) -> System.out.printf(Locale.ROOT, "%6d ms  %s%n", slot, counts));
    double firstRemote =
        window.stream()
            .filter(
                result ->
                    result.outcome().equals("west") && result.completedNanos() - killedNanos > 0)
            .mapToDouble(result -> (result.completedNanos() - killedNanos) / 1e6)
            .min()
            .orElse(Double.NaN);
    System.out.printf(
        Locale.ROOT,
        "First success in west after %.0f ms (target: 1000 ms); %d of %d calls failed; slowest call"
            + " %d ms%n",
        firstRemote,
        window.stream().filter(result -> result.outcome().startsWith("MESH-")).count(),
        window.size(),
        window.stream()
            .mapToLong(result -> (result.completedNanos() - result.sentNanos()) / MILLIS)
            .max()
            .orElse(0));
  }

  private static String createCertificates() throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory("failover");
    for (String name : List.of("east", "west")) {
      String command =
          "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 -subj"
              + " /CN=NAME -addext subjectAltName=IP:127.0.0.1 -keyout NAME.key -out NAME.pem";
      Process openssl =
          new ProcessBuilder(command.replace("NAME", name).split(" ", -1))
              .directory(folder.toFile())
              .start();
      if (openssl.waitFor() != 0) {
        throw new IOException("openssl failed to create a certificate in " + folder);
      }
    }
    return folder.toString();
  }

  /** Returns four free ports in ascending order. */
  private static List<String> freePorts() throws IOException {
    Set<Integer> ports = new TreeSet<>();
    while (ports.size() < 4) {
      try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        ports.add(socket.getLocalPort());
      }
    }
    return ports.stream().map(String::valueOf).toList();
  }
}
