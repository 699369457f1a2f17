package io.actormesh.testkit.jvm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A mesh of several JVMs on this machine, forked with the test's class path. Each JVM runs a main
 * class that starts a node from the {@code MESH_*} environment variables. This class assigns the
 * node names, ports and seeds. Thread-safe.
 *
 * <pre>{@code
 * try (JvmMesh mesh = JvmMesh.of(Shop.class, 3)) {
 *   List<JvmNode> nodes = mesh.start("a", "b", "c");
 *   nodes.get(1).kill9();
 * }
 * }</pre>
 *
 * <p>Closing the mesh kills every forked process. The processes also exit when the test JVM exits
 * or is killed, which they detect by the end of their standard input. Their output is written to
 * temporary files, which are included in failure messages and deleted on close. Sending signals
 * requires the Unix {@code kill} command.
 *
 * <p>To start the JVMs faster, set the system property {@code jvm-mesh.class-archive} to a
 * directory for a class data sharing archive. The archive is rebuilt whenever a jar changes, so it
 * saves time only if the tests start about ten JVMs or more.
 */
public final class JvmMesh implements AutoCloseable {

  /** The startup timeout of a node, which is long enough for a cold JVM on a busy machine. */
  public static final Duration START_LIMIT = Duration.ofMinutes(2);

  private final Class<?> main;
  private final FreePorts ports = new FreePorts();
  private final List<Integer> clusterPorts;
  private final Path logs;
  private final Map<String, String> commonEnvironment = new TreeMap<>();
  private final List<JvmNode> nodes = new CopyOnWriteArrayList<>();
  private final JvmNetwork network = new JvmNetwork(this::nodes);
  private final Thread shutdownHook = new Thread(this::killAll, "jvm-mesh-end");
  private int launched;

  private JvmMesh(Class<?> main, int seeds) {
    this.main = main;
    this.clusterPorts = IntStream.range(0, seeds).mapToObj(seed -> ports.next()).toList();
    try {
      this.logs = Files.createTempDirectory("jvm-mesh");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    commonEnvironment.put("MESH_SEEDS", seeds());
    Runtime.getRuntime().addShutdownHook(shutdownHook);
  }

  /**
   * Creates a mesh without starting any JVM.
   *
   * @param main the main class of the JVMs
   * @param seeds the number of seed nodes, at least 1; the JVMs that are launched first become the
   *     seeds
   */
  public static JvmMesh of(Class<?> main, int seeds) {
    return new JvmMesh(main, seeds);
  }

  /**
   * Returns the seed addresses in the format of {@code MESH_SEEDS}. A node in the test JVM can use
   * them to join the mesh.
   */
  public String seeds() {
    return clusterPorts.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
  }

  /** Returns a builder for another JVM. The JVMs that are launched first become the seeds. */
  public JvmNodeBuilder node(String name) {
    return new JvmNodeBuilder(this, name, main, ports);
  }

  /** Forks one JVM for each name concurrently, and waits until all of them are ready. */
  public List<JvmNode> start(String... names) {
    return start(Stream.of(names).map(this::node).toList());
  }

  /** Forks one JVM for each builder concurrently, and waits until all of them are ready. */
  public List<JvmNode> start(List<JvmNodeBuilder> builders) {
    List<JvmNode> started = builders.stream().map(JvmNodeBuilder::launch).toList();
    started.forEach(node -> node.awaitReady(START_LIMIT));
    return started;
  }

  /** Returns the network between the nodes, for injecting partitions and delays. */
  public JvmNetwork network() {
    return network;
  }

  /** Returns all JVMs that have been forked, including JVMs that have exited. */
  public List<JvmNode> nodes() {
    return List.copyOf(nodes);
  }

  /** Returns the output of all JVMs, each under a heading with the node's name. */
  public String logs() {
    return nodes.stream()
        .map(node -> "----- " + node + "\n" + node.log())
        .collect(Collectors.joining("\n"));
  }

  /** Kills all processes and waits for them to exit. */
  @Override
  public void close() {
    killAll();
    nodes.forEach(node -> node.awaitEnd(Duration.ofSeconds(10)));
    Runtime.getRuntime().removeShutdownHook(shutdownHook);
    deleteLogs();
  }

  synchronized JvmNode launch(JvmNodeBuilder builder) {
    Map<String, String> environment = new TreeMap<>(commonEnvironment);
    environment.put("MESH_PORT", Integer.toString(clusterPort()));
    JvmNode node =
        builder.fork(
            environment, logs.resolve("state"), logs.resolve(launched + "-" + builder.name()));
    launched++;
    nodes.add(node);
    network.onLaunched(node);
    return node;
  }

  private int clusterPort() {
    return launched < clusterPorts.size() ? clusterPorts.get(launched) : ports.next();
  }

  private void killAll() {
    nodes.forEach(JvmNode::destroy);
  }

  private void deleteLogs() {
    try (Stream<Path> files = Files.walk(logs)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
