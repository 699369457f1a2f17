package io.actormesh.it.checker;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.UnusedPorts;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The system under test: {@link CheckerNode} JVMs and PostgreSQL. One thread changes it, and any
 * thread may call the public methods.
 */
public final class Deployment implements AutoCloseable {

  /** A timeout below the minute for which a leaked pool thread would keep a JVM alive. */
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(55);

  /** The settings that a node keeps when it restarts. */
  private record Identity(String name, int port, List<Integer> seeds) {}

  private final JvmMesh mesh = JvmMesh.of(CheckerNode.class, 1);
  private final Databases databases = new Databases();
  private final SharedFiles files;
  private final List<String> workloads;
  private final List<JvmNode> nodes = new CopyOnWriteArrayList<>();
  private final Map<String, Identity> identities = new HashMap<>();
  private final Map<JvmNode, Long> lostMillis = new ConcurrentHashMap<>();
  private volatile int release;
  private String[] libraries = {};
  private boolean arbiter;

  /** Creates a deployment without servers, for the workloads with the given class names. */
  Deployment(SharedFiles files, List<String> workloads) {
    this.files = files;
    this.workloads = workloads;
  }

  /** Returns the current primary. */
  public PostgresDatabase database() {
    return databases.primary();
  }

  Databases databases() {
    return databases;
  }

  /** Returns the nodes that have become ready and have not been stopped, oldest first. */
  public List<JvmNode> nodes() {
    return List.copyOf(nodes);
  }

  /** Returns all processes of the run, including those that have exited. */
  public List<JvmNode> processes() {
    return mesh.nodes();
  }

  /**
   * Returns the time at which a process was killed or suspended, in milliseconds since the epoch,
   * or {@link Long#MAX_VALUE}. A suspended process may complete its work when it resumes.
   */
  public long lostMillis(long pid) {
    return lostMillis.entrySet().stream()
        .filter(lost -> lost.getKey().pid() == pid)
        .mapToLong(Map.Entry::getValue)
        .findAny()
        .orElse(Long.MAX_VALUE);
  }

  /** Returns the release of the application that new nodes run. */
  public int release() {
    return release;
  }

  /** Sets the release of the application for new nodes, and the JVM options of their libraries. */
  void useRelease(int application, String... jvmOptions) {
    release = application;
    libraries = jvmOptions.clone();
  }

  boolean hasArbiter() {
    return arbiter;
  }

  /** Starts a new mesh, whose nodes find each other through the arbiter or through seeds. */
  void startMesh(int size, boolean withArbiter) {
    arbiter = withArbiter;
    List<Integer> ports = IntStream.range(0, size).mapToObj(node -> UnusedPorts.next()).toList();
    List<JvmNode> launched = ports.stream().map(port -> launch(newIdentity(port, ports))).toList();
    launched.forEach(this::awaitReady);
  }

  /** Starts a node that joins the mesh, and waits until it is ready. */
  JvmNode addNode() {
    JvmNode node = launch(newIdentity(UnusedPorts.next(), List.of()));
    awaitReady(node);
    return node;
  }

  /** Starts a node with the name, the cluster port and the files of one that has exited. */
  void restart(JvmNode exited) {
    awaitReady(launch(identityOf(exited)));
  }

  private Identity newIdentity(int port, List<Integer> seeds) {
    Identity identity = new Identity("n" + (identities.size() + 1), port, seeds);
    identities.put(identity.name(), identity);
    return identity;
  }

  private Identity identityOf(JvmNode node) {
    return requireNonNull(identities.get(node.name()));
  }

  private void awaitReady(JvmNode node) {
    node.awaitReady(JvmMesh.START_LIMIT);
    nodes.add(node);
  }

  private JvmNode launch(Identity identity) {
    List<String> arguments = new ArrayList<>(List.of("" + release, files.directory().toString()));
    arguments.addAll(workloads);
    JvmNodeBuilder builder =
        mesh.node(identity.name())
            .jvm(libraries)
            .arguments(arguments.toArray(String[]::new))
            // Partitions move one at a time, so their number determines how long a drain takes.
            .jvm("-Dactormesh.keyed.partitions=12", "-Dactormesh.state.connections=6")
            .env("MESH_PORT", Integer.toString(identity.port()))
            .env("MESH_POLICIES_DIR", files.directory().resolve(identity.name()).toString())
            .env("MESH_STATE_URL", databases.url())
            .env("MESH_STATE_USER", "shop");
    if (arbiter) {
      return builder.env("MESH_ARBITER", "postgresql").env("MESH_SEEDS", "").launch();
    }
    String seeds =
        Stream.concat(identity.seeds().stream(), nodes.stream().map(n -> identityOf(n).port()))
            .distinct()
            .map(port -> "127.0.0.1:" + port)
            .collect(joining(","));
    return builder.env("MESH_SEEDS", seeds).launch();
  }

  /** Takes a node out of rotation, starts its drain, and asserts that it exits normally. */
  void drain(JvmNode node, Run.Action trigger) throws Exception {
    assertThat(node.alive()).as("%s is running", node).isTrue();
    nodes.remove(node);
    trigger.run();
    assertThat(node.awaitEnd(EXIT_TIMEOUT)).as("exit code of %s", node).isIn(0, 143);
  }

  /** Sends SIGKILL to a node, and asserts that this signal terminated it. */
  void kill(JvmNode node) {
    nodes.remove(node);
    node.kill9();
    lostMillis.put(node, System.currentTimeMillis());
    assertThat(node.awaitEnd(EXIT_TIMEOUT)).as("exit code of %s", node).isEqualTo(137);
  }

  /** Sends SIGSTOP to a node, and takes it out of rotation. */
  void suspend(JvmNode node) {
    nodes.remove(node);
    node.sigstop();
    lostMillis.put(node, System.currentTimeMillis());
  }

  String logs() {
    return mesh.logs();
  }

  @Override
  public void close() {
    try {
      mesh.close();
    } finally {
      databases.close();
    }
  }
}
