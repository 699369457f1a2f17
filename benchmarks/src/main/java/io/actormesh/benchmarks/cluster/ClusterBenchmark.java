package io.actormesh.benchmarks.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.benchmarks.cluster.ClusterNode.Services;
import io.actormesh.benchmarks.durable.DatabaseUsage;
import io.actormesh.benchmarks.durable.EventStore;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Grows a mesh of JVMs, and measures it at each of the given sizes. The machine must be otherwise
 * idle. At the last size, it kills a node and then replaces all nodes, under light load.
 *
 * <p>With the argument {@code durable}, the entities are stored in PostgreSQL. With {@code large},
 * the nodes host no entities and start one at a time. Only five of them are then replaced, and two
 * are killed.
 */
public final class ClusterBenchmark {

  private static final List<Integer> DEFAULT_SIZES = List.of(1, 3, 10, 20);
  private static final int MAX_BATCH = 3;
  private static final int SETTLE_SECONDS = 12;
  private static final Duration IDLE_TIME = Duration.ofSeconds(10);
  private static final int REPLACEMENTS = 5;
  private static final int CRASHES = 2;

  private final ProcessMesh mesh;
  private final Services services;

  private ClusterBenchmark(ProcessMesh mesh, Services services) {
    this.mesh = mesh;
    this.services = services;
  }

  public static void main(String[] arguments) throws Exception {
    Runtime.getRuntime().addShutdownHook(new Thread(ClusterBenchmark::killNodes));
    // After a failure, the load's thread would keep this JVM and all nodes running.
    Thread.currentThread()
        .setUncaughtExceptionHandler(
            (thread, failure) -> {
              thread.getThreadGroup().uncaughtException(thread, failure);
              System.exit(1);
            });
    Services services =
        switch (arguments.length == 0 ? "" : arguments[0]) {
          case "durable" -> Services.DURABLE;
          case "large" -> Services.STATELESS;
          default -> Services.KEYED;
        };
    List<Integer> sizes =
        Stream.of(arguments)
            .skip(services == Services.KEYED ? 0 : 1)
            .map(Integer::valueOf)
            .sorted()
            .distinct()
            .toList();
    Path folder = Files.createTempDirectory("actormesh-cluster");
    System.out.println("Java " + Runtime.version() + "; the logs of the nodes are in " + folder);
    new ClusterBenchmark(new ProcessMesh(folder, services), services)
        .run(sizes.isEmpty() ? DEFAULT_SIZES : sizes);
    System.exit(0);
  }

  /** Kills all nodes, because a starved one would be slow to notice that this JVM has exited. */
  private static void killNodes() {
    ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
  }

  private void run(List<Integer> sizes) throws Exception {
    System.out.println(
        "nodes  idle millicores  wake-ups/s  resident MiB  idle KiB/s  join s  policy ms");
    for (int size : sizes) {
      try {
        measure(size);
      } catch (RuntimeException e) {
        System.out.printf("%5d  failed after %d nodes: %s%n", size, mesh.nodes().size(), e);
        throw e;
      }
    }
    if (services == Services.STATELESS) {
      if (mesh.nodes().size() > 2 * CRASHES) {
        replaceOldestNodes();
        killOldestNodes();
      }
    } else if (mesh.nodes().size() >= 3) {
      crash();
      rollingRestart();
    }
  }

  private void measure(int size) throws Exception {
    int maxBatch = services == Services.STATELESS ? 1 : MAX_BATCH;
    while (mesh.nodes().size() < size - 1) {
      int current = mesh.nodes().size();
      int batchSize = Math.min(size - 1 - current, Math.max(1, Math.min(current, maxBatch)));
      concurrently(Stream.<Runnable>generate(() -> mesh::add).limit(batchSize));
    }
    long joinStart = System.nanoTime();
    mesh.add();
    double joinSeconds = secondsSince(joinStart);
    if (services != Services.STATELESS) {
      awaitBalancedPartitions(size);
    }
    Thread.sleep(SETTLE_SECONDS * 1000L);
    IdleCost idle = IdleCost.measure(mesh.nodes(), IDLE_TIME);
    // This follows the first measurement, because logging the statements costs CPU time.
    Optional<DatabaseUsage> database =
        services == Services.DURABLE
            ? Optional.of(DatabaseUsage.measure(new EventStore(), IDLE_TIME))
            : Optional.empty();
    System.out.printf(
        Locale.ROOT,
        "%5d  %15.1f  %10.0f  %12.0f  %10.1f  %6.1f  %9.0f%n       wake-ups: %s%n",
        size,
        idle.millicores(),
        idle.wakeups(),
        mesh.nodes().stream().mapToDouble(NodeProcess::residentMebibytes).average().orElseThrow(),
        idle.kibibytes(),
        joinSeconds,
        policyChangeSeconds() * 1000,
        idle.threads());
    database.ifPresent(
        usage ->
            System.out.printf(
                Locale.ROOT,
                "       database: %.1f statements/s and %.1f connections per node%n",
                usage.statementsPerSecond() / size,
                (double) usage.connections() / size));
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
    LightLoad load = new LightLoad(List.of("stateless", "keyed"), () -> ingress);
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
    LightLoad load = new LightLoad(List.of("stateless", "keyed"), this::youngest);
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

  /** Replaces nodes one at a time, starting the new node first. */
  private void replaceOldestNodes() throws InterruptedException {
    LightLoad load = new LightLoad(List.of("stateless"), this::youngest);
    long start = System.nanoTime();
    for (NodeProcess old : mesh.nodes().subList(0, REPLACEMENTS)) {
      mesh.add();
      mesh.retire(old);
      ProcessMesh.stop(old);
    }
    System.out.printf(
        Locale.ROOT,
        "%d replacements: %.0f s; %s%n",
        REPLACEMENTS,
        secondsSince(start),
        load.stop());
    requireIntactMesh();
  }

  /** Kills nodes simultaneously, and waits until the mesh has removed them. */
  private void killOldestNodes() throws InterruptedException {
    LightLoad load = new LightLoad(List.of("stateless"), this::youngest);
    Thread.sleep(2_000);
    long start = System.nanoTime();
    for (NodeProcess victim : mesh.nodes().subList(0, CRASHES)) {
      mesh.retire(victim);
      victim.process().destroyForcibly();
    }
    int others = mesh.nodes().size();
    while (youngest().members() > others && secondsSince(start) < 120) {
      Thread.sleep(500);
    }
    double seconds = secondsSince(start);
    // The load on a starved mesh could still get other nodes removed.
    Thread.sleep(SETTLE_SECONDS * 1000L);
    int members = youngest().members();
    System.out.printf(
        Locale.ROOT,
        "%d crashes: %d members after %.1f s; %d of %d other nodes are ready; %s%n",
        CRASHES,
        members,
        seconds,
        mesh.nodes().stream().filter(NodeProcess::isReady).count(),
        others,
        load.stop());
    requireIntactMesh();
    if (members != others) {
      throw new IllegalStateException("members: " + members + " (expected: " + others + ")");
    }
  }

  private static void concurrently(Stream<Runnable> tasks) {
    tasks
        .map(task -> CompletableFuture.runAsync(task, each -> new Thread(each).start()))
        .toList()
        .forEach(CompletableFuture::join);
  }

  private void requireIntactMesh() {
    long unready = mesh.nodes().stream().filter(node -> !node.isReady()).count();
    if (unready > 0) {
      throw new IllegalStateException(unready + " nodes are no longer ready");
    }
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

  private static double secondsSince(long startNanos) {
    return (System.nanoTime() - startNanos) / 1e9;
  }
}
