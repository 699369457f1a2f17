package io.actormesh.benchmarks.balancers;

import static java.util.stream.Collectors.joining;

import io.actormesh.benchmarks.balancers.ReplicaServer.Scenario;
import io.actormesh.benchmarks.balancers.ReplicaServer.Work;
import io.actormesh.benchmarks.calls.Backends;
import io.actormesh.router.balance.LocalitySettings.Mode;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.node.MeshNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SynchronizedHistogram;

/**
 * Compares balancing with and without locality on three JVMs, of which only this one makes calls.
 * Both modes run concurrently on separate services, with the same arrivals and handler times.
 * Argument: the seconds per scenario (default 20).
 */
public final class ReplicaBenchmark {
  private static final int WARM_UP_SECONDS = 15;

  /** The outcomes of one scenario in one mode. */
  private static final class Run {
    private final ServiceClient<Work> client;
    private final Histogram latencyNanos = new SynchronizedHistogram(3);
    private final AtomicInteger localCalls = new AtomicInteger();
    private final List<CompletableFuture<?>> requests = new ArrayList<>();

    Run(ServiceClient<Work> client) {
      this.client = client;
    }

    void send(long[] workNanos, long dueNanos) {
      requests.add(
          CompletableFuture.allOf(
                  LongStream.of(workNanos).mapToObj(this::call).toArray(CompletableFuture[]::new))
              .thenRun(() -> latencyNanos.recordValue(System.nanoTime() - dueNanos))
              .handle((done, failure) -> true));
    }

    private CompletableFuture<?> call(long nanos) {
      return client
          .<Boolean>ask(replyTo -> new Work(nanos, replyTo))
          .thenAccept(local -> localCalls.addAndGet(local ? 1 : 0));
    }

    String awaitColumns(Scenario scenario) {
      requests.forEach(CompletableFuture::join);
      return String.format(
          Locale.ROOT,
          "%.1f%% | %.0f | %.0f%%",
          100.0 * latencyNanos.getTotalCount() / requests.size(),
          latencyNanos.getValueAtPercentile(99) / 1e6,
          100.0 * localCalls.get() / requests.size() / scenario.callsPerRequest);
    }
  }

  private ReplicaBenchmark() {}

  public static void main(String[] arguments) throws IOException {
    int seconds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 20;
    try (MeshNode node = ReplicaServer.start("")) {
      for (int i = 0; i < 2; i++) {
        Backends.run(
            List.of("-Xmx256m", "-XX:TieredStopAtLevel=1"),
            ReplicaServer.class,
            Integer.toString(node.clusterPort()));
      }
      var unused = measure(node, Scenario.BLOCKING, WARM_UP_SECONDS);
      System.out.println(
          "| Scenario | Goodput, `off` | p99 ms | Local | Goodput, default | p99 ms | Local |");
      System.out.println("|---|---|---|---|---|---|---|");
      for (Scenario scenario : Scenario.values()) {
        System.out.println(measure(node, scenario, seconds));
      }
    }
  }

  private static String measure(MeshNode node, Scenario scenario, int seconds) {
    List<Run> runs =
        ReplicaServer.MODES.stream()
            .map(mode -> new Run(node.client(scenario.contract(mode)).asService()))
            .toList();
    SplittableRandom random = new SplittableRandom(1);
    int requests = seconds * scenario.requestsPerSecond;
    long dueNanos = System.nanoTime();
    for (int i = 0; i < requests; i++) {
      if (i == requests / 4) {
        ReplicaServer.MODES.forEach(mode -> changeHosting(node, scenario, mode));
      }
      dueNanos += (long) (random.nextExponential() * 1e9 / scenario.requestsPerSecond);
      while (dueNanos - System.nanoTime() > 0) {
        LockSupport.parkNanos(dueNanos - System.nanoTime());
      }
      long[] work =
          LongStream.generate(() -> (long) (random.nextExponential() * scenario.millis * 1e6))
              .limit(scenario.callsPerRequest)
              .toArray();
      runs.get(i % 2).send(work, dueNanos);
      runs.get(1 - i % 2).send(work, dueNanos);
    }
    return runs.stream()
        .map(run -> run.awaitColumns(scenario))
        .collect(joining(" | ", "| " + scenario + " | ", " |"));
  }

  private static void changeHosting(MeshNode node, Scenario scenario, Mode mode) {
    if (scenario == Scenario.COLD) {
      var unused = node.host(scenario.contract(mode), () -> ReplicaServer.behavior(scenario, true));
    } else if (scenario == Scenario.DRAINING) {
      var unused = node.withdraw(scenario.contract(mode).name());
    }
  }
}
