package io.actormesh.benchmarks.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.actormesh.benchmarks.cluster.ClusterNode.Services;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The JVMs of a mesh on this machine. They exit when this JVM does. Thread-safe. */
final class ProcessMesh {

  /** Options that let many JVMs share a small machine. */
  private static final List<String> JVM_OPTIONS =
      List.of("-Xmx160m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xlog:cds*=off");

  /** The image's options, with which the nodes share most pages of the AOT cache. */
  private static final List<String> AOT_OPTIONS =
      List.of(
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-AOTAdapterCaching",
          "-XX:ArchiveRelocationMode=0");

  private static final boolean HAS_AOT_CACHE = Runtime.version().feature() >= 25;
  private static final int START_TIMEOUT_SECONDS = 120;
  private static final int TRAINING_TIMEOUT_MINUTES = 5;

  private final Path folder;
  private final Services services;
  private final List<NodeProcess> nodes = new CopyOnWriteArrayList<>();
  private final AtomicInteger started = new AtomicInteger();

  /**
   * Creates a mesh without nodes. A training run creates their AOT cache, or their class archive
   * before JDK 25.
   *
   * @param folder the folder for the logs and the files of the nodes
   */
  ProcessMesh(Path folder, Services services) throws IOException {
    this.folder = folder;
    this.services = services;
    ProcessBuilder training =
        command("training", HAS_AOT_CACHE ? "-XX:AOTCacheOutput=" : "-XX:ArchiveClassesAtExit=")
            .redirectOutput(Redirect.DISCARD);
    training.environment().put("MESH_TRAINING", "on");
    Process process =
        training.start().onExit().orTimeout(TRAINING_TIMEOUT_MINUTES, TimeUnit.MINUTES).join();
    if (process.exitValue() != 0) {
      throw new IllegalStateException("The training run failed; see " + log("training"));
    }
  }

  /** Returns the nodes that should be serving, oldest first. */
  List<NodeProcess> nodes() {
    return List.copyOf(nodes);
  }

  /** Starts a node and waits until it is ready. */
  void add() {
    nodes.add(launch("n" + started.getAndIncrement()));
  }

  /** Stops using a node, as a load balancer would before the node is stopped. */
  void retire(NodeProcess node) {
    nodes.remove(node);
  }

  /** Sends SIGTERM to a node and waits until it has exited. */
  static void stop(NodeProcess node) {
    // Process.destroy() would also close the standard input, which halts the node.
    node.process().toHandle().destroy();
    node.process().onExit().orTimeout(2, TimeUnit.MINUTES).join();
  }

  private Path log(String name) {
    return folder.resolve(name + ".log");
  }

  private ProcessBuilder command(String name, String cacheOption) {
    List<String> command = new ArrayList<>();
    command.add(ProcessHandle.current().info().command().orElse("java"));
    command.addAll(JVM_OPTIONS);
    command.addAll(HAS_AOT_CACHE ? AOT_OPTIONS : List.of());
    command.add(cacheOption + folder.resolve("classes.cache"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(ClusterNode.class.getName(), folder.resolve(name).toString()));
    command.add(services.name());
    return new ProcessBuilder(command).redirectError(log(name).toFile());
  }

  private NodeProcess launch(String name) {
    ProcessBuilder builder =
        command(name, HAS_AOT_CACHE ? "-XX:AOTCache=" : "-XX:SharedArchiveFile=");
    builder
        .environment()
        .putAll(
            Map.of(
                "MESH_NODE", name,
                "MESH_PORT", "0",
                "MESH_HTTP_PORT", "0",
                "MESH_ADMIN_PORT", "0",
                "MESH_SEEDS", seeds()));
    try {
      Process process = builder.start();
      String[] ready =
          CompletableFuture.supplyAsync(
                  () ->
                      process
                          .inputReader(UTF_8)
                          .lines()
                          .filter(line -> line.startsWith("ready "))
                          .findFirst(),
                  task -> new Thread(task).start())
              .completeOnTimeout(Optional.empty(), START_TIMEOUT_SECONDS, TimeUnit.SECONDS)
              .join()
              .orElseThrow(
                  () ->
                      new IllegalStateException(
                          "%s exited or was not ready within %d s; see %s"
                              .formatted(name, START_TIMEOUT_SECONDS, log(name))))
              .split(" ", -1);
      return new NodeProcess(
          process,
          Integer.parseInt(ready[1]),
          Integer.parseInt(ready[2]),
          Integer.parseInt(ready[3]));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the three youngest nodes, because a rolling restart stops the oldest ones first. */
  private String seeds() {
    List<NodeProcess> current = nodes();
    return current.stream()
        .skip(Math.max(0, current.size() - 3))
        .map(node -> "127.0.0.1:" + node.clusterPort())
        .collect(joining(","));
  }
}
