package io.actormesh.benchmarks.cluster;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A load of 20 requests per second, which alternate between the given services. */
final class LightLoad {

  private static final int KEYS = 500;

  /** The outcome of a request. The status is 0 if there was no response. */
  private record Result(int status, long nanos) {}

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final Queue<CompletableFuture<Result>> results = new ConcurrentLinkedQueue<>();
  private final List<String> services;
  private int sent;

  /** Starts the load. The supplier selects the ingress for each request. */
  LightLoad(List<String> services, Supplier<NodeProcess> ingress) {
    this.services = services;
    var unused = timer.scheduleAtFixedRate(() -> send(ingress.get()), 0, 50, TimeUnit.MILLISECONDS);
  }

  private void send(NodeProcess ingress) {
    long start = System.nanoTime();
    sent++;
    results.add(
        ingress
            .call(services.get(sent % services.size()), sent / services.size() % KEYS)
            .handle(
                (response, failure) ->
                    new Result(
                        response == null ? 0 : response.statusCode(), System.nanoTime() - start)));
  }

  /** Stops the load, waits for its requests, and returns a summary. */
  String stop() throws InterruptedException {
    timer.shutdown();
    timer.awaitTermination(10, TimeUnit.SECONDS);
    List<Result> all = results.stream().map(CompletableFuture::join).toList();
    long[] nanos = all.stream().mapToLong(Result::nanos).sorted().toArray();
    Map<Integer, Integer> statuses = new TreeMap<>();
    all.forEach(result -> statuses.merge(result.status(), 1, Integer::sum));
    return String.format(
        Locale.ROOT,
        "%d of %d requests failed, responses by status %s, p50 %.0f ms, p99 %.0f ms",
        all.size() - statuses.getOrDefault(200, 0),
        all.size(),
        statuses,
        nanos[nanos.length / 2] / 1e6,
        nanos[nanos.length * 99 / 100] / 1e6);
  }
}
