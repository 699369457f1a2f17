package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.actormesh.it.KeepAliveLoad.Client;
import io.actormesh.it.KeepAliveLoad.Protocol;
import io.actormesh.it.KeepAliveLoad.Request;
import io.actormesh.it.Ledger.Entry;
import io.actormesh.test.EarlierRelease;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.UsesRelease;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Performs a rolling upgrade from the previous release to this build, and then a rollback. HTTP
 * requests and policy changes continue throughout, so both cross the release boundary in each
 * direction. The short form starts with a mesh in which one node is left to upgrade.
 */
@Tag("full")
@JvmMeshTest(value = TallyNode.class, seeds = 4)
@StartsJvms
class ReleaseUpdateTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration SHORT_INTERVAL = Duration.ofMillis(50);
  private static final Duration LONG_INTERVAL = Duration.ofMillis(1_500);
  private static final String POLICY = "/mesh/v1/policies/ledger";

  private static final String ACCESS_RULES =
      "access { default = allow, rules = [{ deny = [\"service:reports\"] }] }, ";

  /** Log messages about unreadable data. */
  private static final String[] DECODING_ERRORS = {
    "cannot be read",
    "failed to decode",
    "failed to parse a schema",
    "Failed to load policy",
    "Failed to read a policy",
    "Failed to read the policy",
    "Failed to read the members",
    "this node cannot read"
  };

  @TempDir private Path dataDirectory;

  private final AtomicLong ids = new AtomicLong();
  private final AtomicInteger nextNodeIndex = new AtomicInteger();
  private final AtomicInteger changes = new AtomicInteger();
  private final List<JvmNode> available = new CopyOnWriteArrayList<>();

  @Test
  @UsesRelease
  void upgradeOfLastNodeAndRollbackLoseNoCallsOrPolicies(JvmMesh mesh, EarlierRelease release)
      throws Exception {
    check(mesh, release, 2, 1);
  }

  @Tag("soak")
  @Test
  @UsesRelease
  @Timeout(value = 25, unit = TimeUnit.MINUTES)
  void upgradeOfFourNodesAndRollbackLoseNoCallsOrPolicies(JvmMesh mesh, EarlierRelease release)
      throws Exception {
    check(mesh, release, 4, 4);
  }

  /** Upgrades and rolls back {@code replaced} nodes. The other nodes always run this build. */
  private void check(JvmMesh mesh, EarlierRelease release, int size, int replaced)
      throws Exception {
    String[] earlierRelease = release.jvmOptionsFor(TallyNode.class, Ledger.class);
    List<JvmNodeBuilder> builders = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      JvmNodeBuilder node = nodeBuilder(mesh, i);
      builders.add(i < replaced ? node.jvm(earlierRelease) : node);
    }
    List<JvmNode> nodes = new ArrayList<>(mesh.start(builders));
    available.addAll(nodes);
    changePolicy(nodes.get(0));
    KeepAliveLoad load =
        KeepAliveLoad.start(clients(nodes), this::nextAvailableNode, this::nextRequest);
    await().atMost(TIMEOUT).until(() -> load.count() > 200);

    long startNanos = System.nanoTime();
    for (int i = 0; i < replaced; i++) {
      replace(nodes, i, nodeBuilder(mesh, i));
    }
    double upgradeSeconds = (System.nanoTime() - startNanos) / 1e9;
    int upgradeRequests = load.count();
    for (int i = 0; i < replaced; i++) {
      replace(nodes, i, nodeBuilder(mesh, i).jvm(earlierRelease));
    }
    double rollbackSeconds = (System.nanoTime() - startNanos) / 1e9 - upgradeSeconds;
    int responses = load.stop();

    List<Entry> entries =
        mesh.nodes().stream().flatMap(node -> Ledger.read(node.log()).stream()).toList();
    System.out.printf(
        Locale.ROOT,
        "RESULT upgrade of %d nodes from %s in %.0f s, rollback in %.0f s: %d and %d requests,"
            + " %d failed, %d executions, %d policy changes%n",
        replaced,
        release.commit(),
        upgradeSeconds,
        rollbackSeconds,
        upgradeRequests,
        responses - upgradeRequests,
        load.failures().size(),
        entries.size(),
        changes.get());
    assertThat(load.failures()).isEmpty();
    assertThat(responses).isEqualTo((int) ids.get());
    assertThat(entries).hasSize(responses).extracting(Entry::id).doesNotHaveDuplicates();
    assertThat(mesh.nodes())
        .allSatisfy(node -> assertThat(node.log()).doesNotContain(DECODING_ERRORS));
  }

  private void replace(List<JvmNode> nodes, int number, JvmNodeBuilder next) throws IOException {
    JvmNode leaving = nodes.get(number);
    available.remove(leaving);
    leaving.sigterm();
    assertThat(leaving.awaitEnd(TIMEOUT)).isIn(0, 143);
    JvmNode node = next.launch();
    node.awaitReady(TIMEOUT);
    nodes.set(number, node);
    available.add(node);
    changePolicy(node);
    for (JvmNode each : nodes) {
      JsonNode policy = Http.json(each.adminUri(POLICY));
      assertThat(policy.path("revision").asInt()).as(each.name()).isEqualTo(changes.get());
      assertThat(policy.toString()).as(each.name()).contains("service:reports");
    }
  }

  /** Changes the cluster-wide policy through the given node. */
  private void changePolicy(JvmNode node) throws IOException {
    String deadline = "deadline = " + (20 + changes.get()) + " s";
    Http.Response response = Http.put(node.adminUri(POLICY), ACCESS_RULES + deadline);
    assertThat(response.status()).as(response.body()).isEqualTo(200);
    String all = "\"" + available.size() + "/" + available.size() + "\"";
    assertThat(response.body()).contains("\"applied\" : " + all, "\"kept\" : " + all);
    changes.incrementAndGet();
  }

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

  /** Returns a builder for a node that keeps its name, cluster port and files across upgrades. */
  private JvmNodeBuilder nodeBuilder(JvmMesh mesh, int number) {
    String address = mesh.seeds().split(",", -1)[number];
    return mesh.node("node-" + number)
        .env("MESH_PORT", address.substring(address.indexOf(':') + 1))
        .env("MESH_POLICIES_DIR", dataDirectory.resolve("node-" + number).toString())
        // Local calls would never cross the release boundary.
        .jvm(
            "-Dactormesh.services.ledger.balance.locality.mode=off",
            "-Dactormesh.cluster.failure-detector.acceptable-pause=15s");
  }
}
