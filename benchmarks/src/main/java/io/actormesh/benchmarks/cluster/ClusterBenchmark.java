package io.actormesh.benchmarks.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.benchmarks.calls.CpuMeter;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Grows a mesh of JVMs, and measures it at each of the given sizes. At the last size, it kills a
 * node and then replaces all nodes, under light load. The entities are durable if the environment
 * names a PostgreSQL server. The traffic is that of the whole loopback interface, including TCP
 * headers, so the machine must be otherwise idle.
 */
public final class ClusterBenchmark {

  private static final List<Integer> DEFAULT_SIZES = List.of(1, 3, 10, 20);
  private static final int MAX_BATCH = 3;
  private static final int SETTLE_SECONDS = 12;
  private static final int IDLE_SECONDS = 10;

  private final ProcessMesh mesh;

  private ClusterBenchmark(ProcessMesh mesh) {
    this.mesh = mesh;
  }

  public static void main(String[] arguments) throws Exception {
    // After a failure, the load's thread would keep this JVM and all nodes running.
    Thread.currentThread()
        .setUncaughtExceptionHandler(
            (thread, failure) -> {
              thread.getThreadGroup().uncaughtException(thread, failure);
              System.exit(1);
            });
    List<Integer> sizes =
        arguments.length == 0
            ? DEFAULT_SIZES
            : Stream.of(arguments).map(Integer::valueOf).sorted().distinct().toList();
    Path folder = Files.createTempDirectory("actormesh-cluster");
    System.out.println("The logs of the nodes are in " + folder);
    String port = System.getenv("PGPORT");
    List<String> database =
        port == null
            ? List.of()
            : List.of("jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=benchmark");
    ClusterBenchmark benchmark = new ClusterBenchmark(new ProcessMesh(folder, database));
    System.out.println("nodes  idle millicores  resident MiB  idle KiB/s  join s  policy ms");
    for (int size : sizes) {
      benchmark.measure(size);
    }
    if (benchmark.mesh.nodes().size() >= 3) {
      benchmark.crash();
      benchmark.rollingRestart();
    }
    System.exit(0);
  }

  private void measure(int size) throws Exception {
    while (mesh.nodes().size() < size - 1) {
      int current = mesh.nodes().size();
      int batchSize = Math.min(size - 1 - current, Math.max(1, Math.min(current, MAX_BATCH)));
      concurrently(Stream.<Runnable>generate(() -> mesh::add).limit(batchSize));
    }
    long joinStart = System.nanoTime();
    mesh.add();
    double joinSeconds = secondsSince(joinStart);
    awaitBalancedPartitions(size);
    Thread.sleep(SETTLE_SECONDS * 1000L);
    List<Long> pids = mesh.nodes().stream().map(NodeProcess::pid).toList();
    long start = System.nanoTime();
    double cpu = CpuMeter.seconds(pids);
    long bytes = loopbackBytes();
    Thread.sleep(IDLE_SECONDS * 1000L);
    cpu = CpuMeter.seconds(pids) - cpu;
    bytes = loopbackBytes() - bytes;
    double nodeSeconds = secondsSince(start) * size;
    System.out.printf(
        Locale.ROOT,
        "%5d  %15.1f  %12.0f  %10.1f  %6.1f  %9.0f%n",
        size,
        cpu * 1000 / nodeSeconds,
        mesh.nodes().stream().mapToDouble(NodeProcess::residentMebibytes).average().orElseThrow(),
        bytes / 1024.0 / nodeSeconds,
        joinSeconds,
        policyChangeSeconds() * 1000);
    requireIntactMesh();
  }

  /** Waits until no partition has to move, because the mesh is not idle before that. */
  private void awaitBalancedPartitions(int size) throws Exception {
    long start = System.nanoTime();
    while (secondsSince(start) < 300) {
      String body = youngest().admin("GET", "/mesh/v1/services/keyed/keys", "").join().body();
      IntSummaryStatistics counts =
          new ObjectMapper()
              .readTree(body).path("nodes").findValues("partitions").stream()
                  .mapToInt(JsonNode::asInt)
                  .summaryStatistics();
      if (counts.getCount() == size && counts.getMax() - counts.getMin() <= 1) {
        return;
      }
      Thread.sleep(3_000);
    }
    throw new IllegalStateException("The partitions were not balanced within 300 s");
  }

  /** Returns the median time of three changes, until every node has applied the change. */
  private double policyChangeSeconds() {
    double[] seconds = new double[3];
    for (int i = 0; i < seconds.length; i++) {
      long start = System.nanoTime();
      String path = "/mesh/v1/policies/stateless?wait=60s";
      requireOk(youngest().admin("PATCH", path, "deadline = " + (13 + i) + " s").join());
      seconds[i] = secondsSince(start);
    }
    return Arrays.stream(seconds).sorted().toArray()[1];
  }

  /** Kills the oldest node, which also runs the shard coordinator and the policy writer. */
  private void crash() throws InterruptedException {
    NodeProcess victim = mesh.nodes().get(0);
    NodeProcess ingress = youngest();
    int key =
        IntStream.range(0, 10_000)
            .filter(
                id -> ingress.call("keyed", id).join().body().equals(Long.toString(victim.pid())))
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("The oldest node owns no partition"));
    LightLoad load = new LightLoad(() -> ingress);
    Thread.sleep(SETTLE_SECONDS * 1000L);
    mesh.retire(victim);
    long start = System.nanoTime();
    victim.process().destroyForcibly().waitFor();
    while (ingress.call("keyed", key).join().statusCode() != 200) {
      if (secondsSince(start) > 120) {
        throw new IllegalStateException("The entity did not respond within 120 s of the crash");
      }
      Thread.sleep(50);
    }
    System.out.printf(
        Locale.ROOT,
        "crash: the entity responded after %.1f s; %s%n",
        secondsSince(start),
        load.stop());
    mesh.add();
    requireIntactMesh();
  }

  /** Replaces a tenth of the nodes at a time, starting the new nodes first. */
  private void rollingRestart() throws InterruptedException {
    List<NodeProcess> old = new ArrayList<>(mesh.nodes());
    int batchSize = Math.max(1, old.size() / 10);
    LightLoad load = new LightLoad(this::youngest);
    long start = System.nanoTime();
    while (!old.isEmpty()) {
      List<NodeProcess> batch = old.subList(0, Math.min(batchSize, old.size()));
      concurrently(batch.stream().map(node -> mesh::add));
      batch.forEach(mesh::retire);
      concurrently(batch.stream().map(node -> () -> ProcessMesh.stop(node)));
      batch.clear();
    }
    System.out.printf(
        Locale.ROOT,
        "rolling restart: %.0f s, %d at a time; %s%n",
        secondsSince(start),
        batchSize,
        load.stop());
    requireIntactMesh();
  }

  private static void concurrently(Stream<Runnable> tasks) {
    tasks
        .map(task -> CompletableFuture.runAsync(task, each -> new Thread(each).start()))
        .toList()
        .forEach(CompletableFuture::join);
  }

  /** Fails if a node has been removed, because a removed node closes its admin port. */
  private void requireIntactMesh() {
    mesh.nodes().forEach(node -> requireOk(node.admin("GET", "/health/ready", "").join()));
  }

  private static void requireOk(HttpResponse<String> response) {
    if (response.statusCode() != 200) {
      throw new IllegalStateException(response + ": " + response.body());
    }
  }

  private NodeProcess youngest() {
    List<NodeProcess> nodes = mesh.nodes();
    return nodes.get(nodes.size() - 1);
  }

  private static long loopbackBytes() throws IOException {
    return Long.parseLong(
        Files.readString(Path.of("/sys/class/net/lo/statistics/tx_bytes")).strip());
  }

  private static double secondsSince(long startNanos) {
    return (System.nanoTime() - startNanos) / 1e9;
  }
}
