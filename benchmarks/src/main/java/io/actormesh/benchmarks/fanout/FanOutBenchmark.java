package io.actormesh.benchmarks.fanout;

import io.actormesh.benchmarks.calls.Backends;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.node.MeshNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures requests that each wait for 100 concurrent calls to 8 {@link Leaf} instances in two
 * other JVMs, with and without hedging. Requests start at a fixed rate, and their latency is
 * measured from the scheduled start, so that a stalled caller cannot hide delays.
 *
 * <p>Arguments: warm-up seconds per contender (default 15), seconds per measurement (default 40),
 * requests per second (default 50).
 */
public final class FanOutBenchmark {

  private static final int WIDTH = 100;

  private final MeshNode node;
  private final int perSecond;
  private final LongAdder failures = new LongAdder();

  private FanOutBenchmark(MeshNode node, int perSecond) {
    this.node = node;
    this.perSecond = perSecond;
  }

  public static void main(String[] arguments) throws Exception {
    int warmUp = argument(arguments, 0, 15);
    int seconds = argument(arguments, 1, 40);
    MeshNode node = Leaf.node("").start();
    for (int i = 0; i < 2; i++) {
      var unused = Backends.run(Leaf.class, Integer.toString(node.clusterPort()));
    }
    for (String service : List.of(Leaf.PLAIN.name(), Leaf.HEDGED.name())) {
      Backends.await(service, () -> node.services().lookup(service).size() == 2 * Leaf.INSTANCES);
    }
    FanOutBenchmark benchmark = new FanOutBenchmark(node, argument(arguments, 2, 50));
    System.out.println(
        "| `hedge-after` | p50 ms | p99 ms | p99.9 ms | Extra calls | Failed calls |");
    System.out.println("|---|---:|---:|---:|---:|---:|");
    benchmark.measure("off", node.asService().client(Leaf.PLAIN), warmUp, seconds);
    benchmark.measure("p97", node.asService().client(Leaf.HEDGED), warmUp, seconds);
    Runtime.getRuntime().halt(0);
  }

  private void measure(String name, ServiceClient<Leaf.Command> client, int warmUp, int seconds)
      throws IOException, InterruptedException {
    var unused = run(client, warmUp);
    failures.reset();
    double hedgesBefore = hedges();
    double[] millis = run(client, seconds);
    System.out.printf(
        Locale.ROOT,
        "| %s | %.1f | %.1f | %.1f | %.1f %% | %d |%n",
        name,
        millis[millis.length / 2],
        millis[(int) (millis.length * 0.99)],
        millis[(int) (millis.length * 0.999)],
        100 * (hedges() - hedgesBefore) / (millis.length * WIDTH),
        failures.sum());
  }

  /** Returns the sorted request latencies in milliseconds. */
  private double[] run(ServiceClient<Leaf.Command> client, int seconds) {
    double[] millis = new double[seconds * perSecond];
    CompletableFuture<?>[] requests = new CompletableFuture<?>[millis.length];
    long firstNanos = System.nanoTime();
    for (int i = 0; i < millis.length; i++) {
      int index = i;
      long startNanos = firstNanos + i * 1_000_000_000L / perSecond;
      while (System.nanoTime() - startNanos < 0) {
        LockSupport.parkNanos(startNanos - System.nanoTime());
      }
      requests[i] =
          fanOut(client).thenRun(() -> millis[index] = (System.nanoTime() - startNanos) / 1e6);
    }
    CompletableFuture.allOf(requests).join();
    Arrays.sort(millis);
    return millis;
  }

  private CompletableFuture<Void> fanOut(ServiceClient<Leaf.Command> client) {
    CompletableFuture<?>[] calls = new CompletableFuture<?>[WIDTH];
    for (int i = 0; i < WIDTH; i++) {
      int key = i;
      calls[i] =
          client
              .<Leaf.Value>ask(replyTo -> new Leaf.Read(key, replyTo))
              .exceptionally(
                  failure -> {
                    failures.increment();
                    return new Leaf.Value(key);
                  });
    }
    return CompletableFuture.allOf(calls);
  }

  private double hedges() throws IOException, InterruptedException {
    URI metrics = URI.create("http://127.0.0.1:" + node.adminPort() + "/metrics");
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(metrics).build(), BodyHandlers.ofLines())
        .body()
        .filter(line -> line.startsWith("mesh_hedges_total"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  private static int argument(String[] arguments, int index, int defaultValue) {
    int value = index < arguments.length ? Integer.parseInt(arguments[index]) : defaultValue;
    if (value < 1) {
      throw new IllegalArgumentException(
          "argument " + (index + 1) + ": " + value + " (expected: >= 1)");
    }
    return value;
  }
}
