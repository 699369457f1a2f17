package io.actormesh.it.checker;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.UnusedPorts;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** The system under test: three {@link CheckerNode} JVMs and a PostgreSQL database. */
final class Deployment implements AutoCloseable {

  /** The timeout of every wait, which allows for a heavily loaded machine. */
  static final Duration TIMEOUT = Duration.ofMinutes(4);

  private static final int NODES = 3;

  private final JvmMesh mesh = JvmMesh.of(CheckerNode.class, 1);
  private final DeliveryLog log;
  private final List<JvmNode> nodes = new CopyOnWriteArrayList<>();
  private final Map<JvmNode, Integer> clusterPorts = new ConcurrentHashMap<>();
  private volatile PostgresDatabase database;
  private int release = 1;
  private UnaryOperator<JvmNodeBuilder> application = UnaryOperator.identity();
  private boolean arbiter;

  /** Creates a deployment without nodes. Closing it also closes the database. */
  Deployment(PostgresDatabase database, DeliveryLog log) {
    this.database = database;
    this.log = log;
  }

  PostgresDatabase database() {
    return database;
  }

  /** Returns the database as a server, which the test must have started for itself. */
  PostgresServer server() {
    return (PostgresServer) database;
  }

  /** Returns the nodes that have become ready and have not been stopped. */
  List<JvmNode> nodes() {
    return List.copyOf(nodes);
  }

  /** Returns the release of the application that new nodes run. */
  int release() {
    return release;
  }

  void nextRelease() {
    release++;
  }

  /**
   * Makes new nodes run another application, with the arguments of {@link CheckerNode}.
   *
   * @param jvmOptions further options, such as those that select the previous release
   */
  void useApplication(Class<?> main, String... jvmOptions) {
    application = node -> node.main(main).jvm(jvmOptions);
  }

  /** Makes new nodes use the database as their arbiter and their only discovery method. */
  void useArbiter() {
    arbiter = true;
  }

  /** Starts the nodes of a new cluster. */
  void startCluster() {
    startCluster(NODES);
  }

  void startCluster(int size) {
    List<Integer> ports = IntStream.range(0, size).mapToObj(node -> UnusedPorts.next()).toList();
    awaitReady(ports.stream().map(port -> launch(port, ports)).toList());
  }

  /** Starts a node that joins the cluster, and waits until it is ready. */
  void addNode() {
    addNodes(1);
  }

  /** Starts nodes concurrently, and waits until all of them have joined the cluster. */
  void addNodes(int count) {
    List<Integer> seeds = nodes.stream().map(clusterPorts::get).toList();
    awaitReady(
        IntStream.range(0, count).mapToObj(node -> launch(UnusedPorts.next(), seeds)).toList());
  }

  private void awaitReady(List<JvmNode> launched) {
    launched.forEach(node -> node.awaitReady(TIMEOUT));
    nodes.addAll(launched);
  }

  private JvmNode launch(int port, List<Integer> seeds) {
    String name = "n" + (clusterPorts.size() + 1);
    JvmNodeBuilder builder =
        application
            .apply(mesh.node(name))
            .arguments(name, Integer.toString(release), log.directory().toString())
            .jvm("-Dactormesh.drain.quiet-period=100ms", "-Dactormesh.state.connections=6")
            // Partitions move one at a time, so their number determines how long a restart takes.
            .jvm("-Dactormesh.keyed.partitions=12")
            .env("MESH_PORT", Integer.toString(port))
            .env("MESH_STATE_URL", database.url())
            .env("MESH_STATE_USER", "shop");
    if (arbiter) {
      builder.env("MESH_ARBITER", "postgresql").env("MESH_SEEDS", "");
    } else {
      builder.env(
          "MESH_SEEDS", seeds.stream().map(seed -> "127.0.0.1:" + seed).collect(joining(",")));
    }
    JvmNode node = builder.launch();
    clusterPorts.put(node, port);
    return node;
  }

  /** Sends SIGTERM to a node, and asserts that it drains and exits. */
  void drain(JvmNode node) {
    assertThat(node.alive()).as("%s is running", node).isTrue();
    nodes.remove(node);
    node.sigterm();
    assertThat(node.awaitEnd(TIMEOUT)).as("exit code of %s", node).isIn(0, 143);
  }

  /** Sends SIGKILL to a node, and asserts that this signal terminated it. */
  void kill(JvmNode node) {
    node.kill9();
    nodes.remove(node);
    assertThat(node.awaitEnd(TIMEOUT)).as("exit code of %s", node).isEqualTo(137);
  }

  /** Replaces the database server with a new server that is restored from a dump. */
  void moveDatabase() throws IOException, InterruptedException {
    try (PostgresDatabase previous = database) {
      database = PostgresServer.restore(previous);
    }
  }

  String logs() throws IOException {
    return mesh.logs() + "\n----- PostgreSQL\n" + database.log();
  }

  @Override
  public void close() {
    try {
      mesh.close();
    } finally {
      database.close();
    }
  }
}
