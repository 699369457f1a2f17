package io.actormesh.benchmarks.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The JVMs of a mesh on this machine. They exit when this JVM does. Thread-safe. */
final class ProcessMesh {

  /** Options that let many JVMs share a small machine. */
  private static final List<String> JVM_OPTIONS =
      List.of("-Xmx160m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xlog:cds*=off");

  private final Path folder;
  private final List<String> database;
  private final List<NodeProcess> nodes = new CopyOnWriteArrayList<>();
  private final AtomicInteger started = new AtomicInteger();

  /**
   * Creates a mesh without nodes. A first JVM creates a class data sharing archive for the others.
   *
   * @param folder the folder for the logs and the files of the nodes
   * @param database the JDBC URL for durable entities, or an empty list
   */
  ProcessMesh(Path folder, List<String> database) {
    this.folder = folder;
    this.database = database;
    stop(launch("-XX:ArchiveClassesAtExit="));
  }

  /** Returns the nodes that should be serving, oldest first. */
  List<NodeProcess> nodes() {
    return List.copyOf(nodes);
  }

  /** Starts a node and waits until it is ready. */
  void add() {
    nodes.add(launch("-XX:SharedArchiveFile="));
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

  private NodeProcess launch(String archiveOption) {
    String name = "n" + started.getAndIncrement();
    List<String> command = new ArrayList<>();
    command.add(ProcessHandle.current().info().command().orElse("java"));
    command.addAll(JVM_OPTIONS);
    command.add(archiveOption + folder.resolve("classes.jsa"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(ClusterNode.class.getName(), folder.resolve(name).toString()));
    command.addAll(database);
    Path log = folder.resolve(name + ".log");
    ProcessBuilder builder = new ProcessBuilder(command).redirectError(log.toFile());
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
          process
              .inputReader(UTF_8)
              .lines()
              .filter(line -> line.startsWith("ready "))
              .findFirst()
              .orElseThrow(() -> new IllegalStateException(name + " failed to start; see " + log))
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
