package io.actormesh.benchmarks.balancers;

import io.actormesh.benchmarks.balancers.SlowNodeServer.Command;
import io.actormesh.benchmarks.balancers.SlowNodeServer.Query;
import io.actormesh.benchmarks.balancers.SlowNodeServer.Result;
import io.actormesh.benchmarks.calls.Backends;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.node.MeshNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/**
 * Compares the balancers on real JVMs. Four calling nodes in this JVM send open-loop traffic to
 * five server JVMs, one of which is three times slower than the others. The load is 80% of the
 * total capacity. Outlier ejection, retries and overload protection keep their default settings.
 */
public final class SlowNodeBenchmark {

  private static final List<String> DEFAULT_BALANCERS =
      List.of("adaptive", "peak-ewma", "least-request", "round-robin");
  private static final int CALLERS = 4;
  private static final int SLOW_MILLIS = 120;
  private static final List<Integer> SERVER_MILLIS = List.of(SLOW_MILLIS, 40, 40, 40, 40);
  private static final double CALLS_PER_SECOND =
      0.8 * SERVER_MILLIS.stream().mapToDouble(millis -> SlowNodeServer.SLOTS * 1e3 / millis).sum();
  private static final int WARM_UP_SECONDS = 5;
  private static final int JVM_WARM_UP_SECONDS = 15;
  private static final List<String> JVM_OPTIONS =
      List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

  /** The outcome of a call. Its latency is measured from the time at which it was due. */
  private record Outcome(long latencyNanos, boolean failed, boolean slowNode) {}

  private SlowNodeBenchmark() {}

  /** Runs the benchmark. Arguments: {@code [seconds per balancer] [balancer …]}. */
  public static void main(String[] args) throws IOException {
    // The nodes' threads would otherwise keep the JVM alive after a failure.
    Thread.currentThread()
        .setUncaughtExceptionHandler(
            (thread, failure) -> {
              failure.printStackTrace(System.err);
              System.exit(1);
            });
    int seconds = args.length > 0 ? Integer.parseInt(args[0]) : 30;
    List<String> balancers =
        args.length > 1 ? List.of(args).subList(1, args.length) : DEFAULT_BALANCERS;
    List<MeshNode> callers = startCluster(balancers);
    // Without this run, the first balancer would be measured on cold JVMs.
    var unused = run(clients(callers, balancers.get(balancers.size() - 1)), JVM_WARM_UP_SECONDS);
    System.out.println("| Balancer | p50 (ms) | p99 (ms) | Failed | Served by the slow node |");
    System.out.println("|---|---|---|---|---|");
    for (String balancer : balancers) {
      printRow(balancer, run(clients(callers, balancer), seconds));
    }
    System.exit(0);
  }

  private static List<ServiceClient<Command>> clients(List<MeshNode> callers, String balancer) {
    return callers.stream()
        .map(node -> node.asService().client(SlowNodeServer.contract(balancer)))
        .toList();
  }

  private static List<MeshNode> startCluster(List<String> balancers) throws IOException {
    List<MeshNode> callers =
        new ArrayList<>(List.of(SlowNodeServer.builder("", balancers).start()));
    String seedPort = Integer.toString(callers.get(0).clusterPort());
    while (callers.size() < CALLERS) {
      callers.add(SlowNodeServer.builder("127.0.0.1:" + seedPort, balancers).start());
    }
    for (int millis : SERVER_MILLIS) {
      List<String> arguments = new ArrayList<>(List.of(seedPort, Integer.toString(millis)));
      arguments.addAll(balancers);
      Backends.run(JVM_OPTIONS, SlowNodeServer.class, arguments.toArray(String[]::new));
    }
    return callers;
  }

  /** Sends calls at Poisson arrival times, and returns the outcomes of those after the warm-up. */
  private static List<Outcome> run(List<ServiceClient<Command>> clients, int seconds) {
    SplittableRandom random = new SplittableRandom(1);
    List<CompletableFuture<Outcome>> calls = new ArrayList<>();
    long dueNanos = System.nanoTime();
    for (int i = 0; i < (WARM_UP_SECONDS + seconds) * CALLS_PER_SECOND; i++) {
      dueNanos += (long) (random.nextExponential() * 1e9 / CALLS_PER_SECOND);
      while (dueNanos - System.nanoTime() > 0) {
        LockSupport.parkNanos(dueNanos - System.nanoTime());
      }
      calls.add(call(clients.get(random.nextInt(clients.size())), dueNanos));
    }
    return calls.stream()
        .skip((long) (WARM_UP_SECONDS * CALLS_PER_SECOND))
        .map(CompletableFuture::join)
        .toList();
  }

  private static CompletableFuture<Outcome> call(ServiceClient<Command> client, long dueNanos) {
    return client
        .<Result>ask(Query::new)
        .handle(
            (result, failure) ->
                new Outcome(
                    System.nanoTime() - dueNanos,
                    failure != null,
                    failure == null && result.meanMillis() == SLOW_MILLIS));
  }

  private static void printRow(String balancer, List<Outcome> outcomes) {
    long[] latencies =
        outcomes.stream()
            .filter(each -> !each.failed())
            .mapToLong(Outcome::latencyNanos)
            .sorted()
            .toArray();
    System.out.printf(
        Locale.ROOT,
        "| `%s` | %.0f | %.0f | %.1f %% | %.1f %% |%n",
        balancer,
        latencies[latencies.length / 2] / 1e6,
        latencies[(int) (0.99 * latencies.length)] / 1e6,
        100.0 * (outcomes.size() - latencies.length) / outcomes.size(),
        100.0 * outcomes.stream().filter(Outcome::slowNode).count() / outcomes.size());
  }
}
