package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.it.KeepAliveLoad.Client;
import io.actormesh.it.KeepAliveLoad.Protocol;
import io.actormesh.it.KeepAliveLoad.Request;
import io.actormesh.it.Ledger.Entry;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Performs a rolling restart of a mesh of four JVMs, including the node that formed it. Some HTTP
 * clients send requests continuously; others send them occasionally over otherwise idle
 * connections.
 */
@JvmMeshTest(value = TallyNode.class, seeds = 4)
@Tag("full")
@StartsJvms
class RollingRestartTest {

  private static final int NODES = 4;

  /** The timeout for each step, generous enough for a busy machine. */
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private static final Duration SHORT_INTERVAL = Duration.ofMillis(50);

  /**
   * A request interval that exceeds the drain's quiet period. A draining node then closes the
   * connection while it is idle, without first announcing the close in a response.
   */
  private static final Duration LONG_INTERVAL = Duration.ofMillis(1_500);

  /** A timeout below the minute for which a leaked pool thread would keep the JVM alive. */
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(55);

  private final AtomicLong ids = new AtomicLong();
  private final AtomicInteger nextNodeIndex = new AtomicInteger();
  private final List<JvmNode> available = new CopyOnWriteArrayList<>();
  private final List<Double> drainSeconds = new ArrayList<>();

  @Test
  void rollingRestartNeitherLosesNorDuplicatesRequests(JvmMesh mesh) throws Exception {
    restartAll(mesh, 1);
  }

  @Tag("soak")
  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void twoRollingRestartsNeitherLoseNorDuplicateRequests(JvmMesh mesh) throws Exception {
    restartAll(mesh, 2);
  }

  private void restartAll(JvmMesh mesh, int times) throws Exception {
    List<JvmNode> nodes = new ArrayList<>();
    IntStream.range(0, NODES).forEach(i -> nodes.add(nodeBuilder(mesh, i).launch()));
    nodes.forEach(node -> node.awaitReady(TIMEOUT));
    available.addAll(nodes);
    KeepAliveLoad load =
        KeepAliveLoad.start(clients(nodes), this::nextAvailableNode, this::nextRequest);
    double seconds;
    int responses;
    try {
      await().atMost(TIMEOUT).until(() -> load.count() > 200);
      long startNanos = System.nanoTime();
      for (int i = 0; i < times * NODES; i++) {
        nodes.set(i % NODES, restart(mesh, nodes, i));
      }
      seconds = (System.nanoTime() - startNanos) / 1e9;
    } finally {
      // The clients would otherwise keep a core busy during all later tests of this JVM.
      responses = load.stop();
    }

    List<Entry> entries =
        mesh.nodes().stream().flatMap(n -> Ledger.read(n.log()).stream()).toList();
    long distinct = entries.stream().mapToLong(Entry::id).distinct().count();
    System.out.printf(
        Locale.ROOT,
        "RESULT rolling restart of %d nodes, %d times, %.0f s: %d requests, %d failed, %d"
            + " executed twice; drains took %s s%n",
        NODES,
        times,
        seconds,
        ids.get(),
        load.failures().size(),
        entries.size() - distinct,
        drainSeconds);
    assertThat(load.failures()).isEmpty();
    assertThat(responses).isEqualTo((int) ids.get());
    assertThat(entries).hasSize(responses).extracting(Entry::id).doesNotHaveDuplicates();
  }

  /** Returns one frequent and one infrequent client per node and protocol. */
  private static List<Client> clients(List<JvmNode> nodes) {
    List<Client> clients = new ArrayList<>();
    for (JvmNode node : nodes) {
      for (Protocol protocol : Protocol.values()) {
        clients.add(new Client(node, protocol, SHORT_INTERVAL));
        clients.add(new Client(node, protocol, LONG_INTERVAL));
      }
    }
    return clients;
  }

  /** Returns the next node that is not draining, as a load balancer would. */
  private JvmNode nextAvailableNode() {
    List<JvmNode> nodes = List.copyOf(available);
    return nodes.get(Math.floorMod(nextNodeIndex.getAndIncrement(), nodes.size()));
  }

  private Request nextRequest() {
    return new Request("/ledger/enter", "{\"id\":" + ids.incrementAndGet() + "}");
  }

  /**
   * Drains and restarts a node. The drain is triggered alternately by SIGTERM and by an admin
   * request to another node.
   */
  private JvmNode restart(JvmMesh mesh, List<JvmNode> nodes, int number) throws IOException {
    JvmNode leaving = nodes.get(number % NODES);
    available.remove(leaving);
    long drainStartNanos = System.nanoTime();
    if (number % 2 == 0) {
      leaving.sigterm();
    } else {
      JvmNode other = nodes.get((number + 1) % NODES);
      String path = "/mesh/v1/nodes/" + leaving.name() + "/drain";
      assertThat(Http.post(other.adminUri(path), "").status()).isEqualTo(202);
    }
    assertThat(leaving.awaitEnd(EXIT_TIMEOUT)).isIn(0, 143);
    drainSeconds.add(Math.round((System.nanoTime() - drainStartNanos) / 1e8) / 10.0);
    JvmNode restarted = nodeBuilder(mesh, number % NODES).launch();
    restarted.awaitReady(TIMEOUT);
    available.add(restarted);
    return restarted;
  }

  /** Returns a builder for a node that keeps its name and cluster port across restarts. */
  private static JvmNodeBuilder nodeBuilder(JvmMesh mesh, int number) {
    String address = mesh.seeds().split(",", -1)[number];
    return mesh.node("node-" + number)
        .env("MESH_PORT", address.substring(address.indexOf(':') + 1))
        .jvm(
            "-Dactormesh.services.ledger.deadline=20s",
            "-Dactormesh.cluster.failure-detector.acceptable-pause=15s");
  }
}
