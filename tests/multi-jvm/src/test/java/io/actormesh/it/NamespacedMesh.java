package io.actormesh.it;

import io.actormesh.test.NodeNetwork;
import io.actormesh.test.Program;
import io.actormesh.test.RunningProgram;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A mesh in which each node runs in a separate network namespace, with the {@code prod} profile and
 * fixed ports as in production.
 */
final class NamespacedMesh implements FaultyMesh {

  static final String ARCHIVES = "jvm-mesh.class-archive";

  static final String PROFILE = "actormesh.cluster.profile";

  /** The start of the line that shows in each node's log when a fault began. */
  static final String FAULT_MARKER = "Injecting the fault ";

  private static final int CLUSTER_PORT = 7355;
  private static final int HTTP_PORT = 8080;
  private static final int ADMIN_PORT = 9090;

  private final NodeNetwork network;
  private final Path folder;
  private final AtomicReferenceArray<RunningProgram> processes;

  /**
   * Creates the network and starts the nodes.
   *
   * @param folder the directory for logs and persistent node data
   */
  NamespacedMesh(int size, Path folder) {
    this.network = new NodeNetwork(size);
    this.folder = folder;
    this.processes = new AtomicReferenceArray<>(size);
    supervise();
  }

  /**
   * Injects a sequence of faults. The arguments are the number of nodes, a directory and the
   * faults. The process must be launched with the {@link NodeNetwork#isolated} command prefix.
   */
  public static void main(String[] args) {
    int exitCode = 0;
    try {
      NamespacedMesh mesh = new NamespacedMesh(Integer.parseInt(args[0]), Path.of(args[1]));
      FaultRun.run(mesh, Stream.of(args).skip(2).map(Fault::parse).toList(), "network namespaces");
    } catch (InterruptedException | RuntimeException | AssertionError e) {
      e.printStackTrace();
      exitCode = 1;
    }
    // Exit explicitly, because a failed wait leaves threads that would keep the JVM alive.
    System.exit(exitCode);
  }

  @Override
  public int size() {
    return processes.length();
  }

  @Override
  public void supervise() {
    for (int node = 0; node < size(); node++) {
      RunningProgram process = processes.get(node);
      if (process == null || !process.isAlive()) {
        processes.set(node, start(node));
      }
    }
  }

  private RunningProgram start(int node) {
    String seeds =
        IntStream.range(0, size())
            .mapToObj(seed -> NodeNetwork.address(seed) + ":" + CLUSTER_PORT)
            .collect(Collectors.joining(","));
    return Program.java("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
        .arguments("-D" + PROFILE + "=" + System.getProperty(PROFILE), "-Dactormesh.warm-up=0s")
        .arguments("-Dactormesh.admin.tls=off", "-Dactormesh.admin.read=open")
        .arguments(PublicMesh.ALLOW_ANYONE)
        .arguments(classPathOptions())
        .arguments(LedgerNode.class.getName())
        .prefix(NodeNetwork.inNamespace(node))
        .appendLog(log(node))
        .withoutEnv("MESH_")
        .env("MESH_NODE", "node-" + node)
        .env("MESH_PROFILE", "prod")
        .env("MESH_SECRET", PublicMesh.SECRET)
        .env("MESH_VERSION", "1.0.0")
        .env("MESH_HOST", NodeNetwork.address(node))
        .env("MESH_PORT", Integer.toString(CLUSTER_PORT))
        .env("MESH_HTTP_PORT", Integer.toString(HTTP_PORT))
        .env("MESH_ADMIN_PORT", Integer.toString(ADMIN_PORT))
        .env("MESH_POLICIES_DIR", folder.resolve("policies-" + node).toString())
        .env("MESH_SEEDS", seeds)
        .start();
  }

  /**
   * Returns the class path options, with entries in the order that the testkit's CDS archive
   * requires. The archive is used if it exists, which halves the startup time of a node.
   */
  private static List<String> classPathOptions() {
    List<String> path =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .sorted(Comparator.comparing(entry -> !entry.endsWith(".jar")))
            .toList();
    List<String> options = new ArrayList<>(List.of("-Xlog:cds=off", "-Xlog:cds+dynamic=off"));
    File[] archives =
        new File(System.getProperty(ARCHIVES, "")).listFiles(NamespacedMesh::isArchive);
    if (archives != null && archives.length > 0) {
      options.add("-XX:SharedArchiveFile=" + archives[0]);
    }
    options.addAll(List.of("-cp", String.join(File.pathSeparator, path)));
    return options;
  }

  private static boolean isArchive(File file) {
    return file.getName().endsWith(".jsa");
  }

  @Override
  public void apply(Fault fault) {
    markLogs(fault);
    Set<Integer> all = IntStream.range(0, size()).boxed().collect(Collectors.toSet());
    switch (fault.kind()) {
      case ISOLATED -> cut(Set.of(fault.node()), all);
      case PAIR_ISOLATED -> cut(Set.of(fault.node(), fault.other()), all);
      case PAIR_DISCONNECTED -> cut(Set.of(fault.node()), Set.of(fault.other()));
      case ONE_WAY -> network.cut(fault.node(), fault.other());
      case REJECTED -> network.reject(fault.node());
      case KILLED -> processes.get(fault.node()).kill();
      case CONNECTIONS_LOST, SLOW ->
          throw new IllegalArgumentException(fault + " is only supported by the testkit's network");
    }
  }

  private void cut(Collection<Integer> side, Collection<Integer> all) {
    for (int node : side) {
      for (int other : all) {
        if (!side.contains(other)) {
          network.cut(node, other);
          network.cut(other, node);
        }
      }
    }
  }

  @Override
  public void heal() {
    network.heal();
  }

  @Override
  public URI http(int node, String path) {
    return URI.create("http://" + NodeNetwork.address(node) + ":" + HTTP_PORT + path);
  }

  @Override
  public URI admin(int node, String path) {
    return URI.create("http://" + NodeNetwork.address(node) + ":" + ADMIN_PORT + path);
  }

  @Override
  public List<String> logs() {
    return IntStream.range(0, size()).mapToObj(node -> read(log(node))).toList();
  }

  private Path log(int node) {
    return folder.resolve("node-" + node + ".log");
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void markLogs(Fault fault) {
    try {
      for (int node = 0; node < size(); node++) {
        Files.writeString(log(node), FAULT_MARKER + fault + "\n", StandardOpenOption.APPEND);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
