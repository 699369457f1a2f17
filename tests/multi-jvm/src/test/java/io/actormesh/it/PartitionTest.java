package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.actormesh.it.Beacon.Identity;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Partitions a mesh of four JVMs with the default timeouts. The tests share the mesh, and each test
 * except the last one restarts the node that it loses.
 */
@JvmMeshTest(value = BeaconNode.class, seeds = PartitionTest.NODES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("extended")
@StartsJvms
class PartitionTest {

  static final int NODES = 4;

  private static final int PARTITIONS = 64;
  private static final int REMOVED_EXIT_CODE = 255;
  private static final String REMOVED = "terminated because it was removed";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration CALL_INTERVAL = Duration.ofMillis(250);

  @TempDir static Path dataDirectory;

  /** The latest process of each node, in the order of the seed list. */
  private static final List<JvmNode> nodes = new ArrayList<>();

  @BeforeAll
  static void start(JvmMesh mesh) {
    nodes.clear();
    nodes.addAll(mesh.start(IntStream.range(0, NODES).mapToObj(i -> builder(mesh, i)).toList()));
  }

  @BeforeEach
  void awaitWholeMesh() {
    await().atMost(TIMEOUT).untilAsserted(() -> assertMembers(nodes));
  }

  /** Keeps the partition of a failed test from failing the next ones. */
  @AfterEach
  void heal(JvmMesh mesh) {
    mesh.network().heal();
  }

  @Test
  @Order(0)
  void nodeThatReachesOnlyOnePeerIsRemovedAloneAndStaysOutUntilItReachesAll(JvmMesh mesh)
      throws Exception {
    awaitBalancedEntities();
    JvmNode host = nodeOf(Beacons.awaitSingleton(nodes.get(0)));
    JvmNode faulty = allBut(host).get(2);
    List<JvmNode> healthy = allBut(faulty);
    List<JvmNode> unreached = List.of(host, allBut(host).get(0));
    Map<String, Identity> actors = actorsOn(healthy);

    mesh.network().partition(List.of(faulty), unreached);
    callUntil(healthy, actors, () -> !faulty.alive());
    assertThat(faulty.awaitEnd(TIMEOUT)).isEqualTo(REMOVED_EXIT_CODE);

    JvmNode restarted = restart(mesh, faulty);
    String waiting = "will join the mesh once it can reach these members";
    callUntil(healthy, actors, () -> restarted.log().contains(waiting));
    assertThat(restarted.log().lines().filter(line -> line.contains(waiting)))
        .anyMatch(line -> unreached.stream().map(JvmNode::name).allMatch(line::contains));
    // During a simulated partition, Pekko drops the handshake responses of every unknown peer. The
    // node then waits up to 30 s for its peer's next handshake, and may start without a majority.
    if (restarted.ready()) {
      assertThat(restarted.log()).contains("starting its stateless services without a majority");
    }
    assertMembers(healthy);

    mesh.network().heal();
    restarted.awaitReady(TIMEOUT);
  }

  @Test
  @Order(1)
  void isolatedFirstSeedStaysReadyFormsNoSecondMeshAndRejoinsWhenHealed(JvmMesh mesh)
      throws Exception {
    JvmNode seed = nodes.get(0);
    List<JvmNode> majority = allBut(seed);

    mesh.network().isolate(seed);
    await().atMost(TIMEOUT).untilAsserted(() -> assertMembers(majority));
    await().atMost(TIMEOUT).until(() -> seed.log().contains("has no majority"));
    assertThat(seed.ready()).isTrue();
    seed.kill9();
    seed.awaitEnd(TIMEOUT);

    JvmNode restarted = restart(mesh, seed);
    await().atMost(TIMEOUT).until(() -> restarted.log().contains("Not forming a new mesh"));
    restarted.awaitReady(TIMEOUT);
    assertThat(Http.post(restarted.uri(Beacons.SINGLETON), "{}").body())
        .contains("MESH-NO-MAJORITY");
    assertMembers(majority);

    mesh.network().heal();
    awaitWholeMesh();
    assertThat(restarted.log()).doesNotContain("No existing mesh found");
  }

  @Test
  @Order(2)
  void isolatedNodeWithBlockedSingletonHaltsBeforeSuccessorStartsWithLargerToken(JvmMesh mesh)
      throws Exception {
    JvmNode host = nodeOf(Beacons.awaitSingleton(nodes.get(0)));
    Identity blocked = Beacons.call(host, "/beacon/block");
    await().atMost(TIMEOUT).until(() -> host.log().contains(Beacon.BLOCKED));

    mesh.network().isolate(host);

    assertThat(host.awaitEnd(TIMEOUT)).isEqualTo(REMOVED_EXIT_CODE);
    // A removed node exits with the same code, but too late to prevent an overlap.
    assertThat(host.log()).contains("Stopping the singleton services").doesNotContain(REMOVED);
    Identity successor = Beacons.awaitSuccessor(allBut(host).get(0), blocked);
    assertThat(successor.token()).isGreaterThan(blocked.token());
    Beacons.assertNoOverlap(mesh);
  }

  /** Waits until each node has its share of the partitions, because a move restarts entities. */
  private static void awaitBalancedEntities() {
    await()
        .atMost(TIMEOUT)
        .pollInterval(CALL_INTERVAL)
        .untilAsserted(
            () ->
                assertThat(admin(nodes.get(0), "services/cell/keys").path("nodes"))
                    .extracting(node -> node.path("partitions").asInt())
                    .hasSize(NODES)
                    .containsOnly(PARTITIONS / NODES));
  }

  /** Returns the singleton and one entity on each of the given nodes, by their HTTP paths. */
  private static Map<String, Identity> actorsOn(List<JvmNode> hosts) throws IOException {
    Map<String, Identity> actors = new HashMap<>();
    List<JvmNode> remaining = new ArrayList<>(hosts);
    for (int key = 0; key < PARTITIONS && !remaining.isEmpty(); key++) {
      Identity entity = Beacons.call(hosts.get(0), "/cells/" + key);
      if (remaining.remove(nodeOf(entity))) {
        actors.put("/cells/" + key, entity);
      }
    }
    assertThat(remaining).isEmpty();
    actors.put(Beacons.SINGLETON, Beacons.call(hosts.get(0), Beacons.SINGLETON));
    return actors;
  }

  /**
   * Calls every actor through every node until the condition holds. Fails if a call fails or an
   * actor has been replaced.
   */
  private static void callUntil(
      List<JvmNode> callers, Map<String, Identity> actors, BooleanSupplier condition) {
    await()
        .atMost(TIMEOUT)
        .pollInterval(CALL_INTERVAL)
        .until(
            () -> {
              for (JvmNode caller : callers) {
                for (var actor : actors.entrySet()) {
                  assertThat(Beacons.call(caller, actor.getKey())).isEqualTo(actor.getValue());
                }
              }
              return condition.getAsBoolean();
            });
  }

  private static void assertMembers(List<JvmNode> members) throws IOException {
    for (JvmNode member : members) {
      assertThat(admin(member, "nodes").path("nodes"))
          .extracting(node -> node.path("name").asText())
          .containsExactlyInAnyOrderElementsOf(members.stream().map(JvmNode::name).toList());
    }
  }

  private static JsonNode admin(JvmNode node, String path) throws IOException {
    return Http.json(node.adminUri("/mesh/v1/" + path));
  }

  private static JvmNode nodeOf(Identity actor) {
    return nodes.stream().filter(node -> node.name().equals(actor.node())).findAny().orElseThrow();
  }

  private static List<JvmNode> allBut(JvmNode excluded) {
    return nodes.stream().filter(node -> !node.equals(excluded)).toList();
  }

  private static JvmNode restart(JvmMesh mesh, JvmNode ended) {
    int number = nodes.indexOf(ended);
    nodes.set(number, builder(mesh, number).launch());
    return nodes.get(number);
  }

  /** Returns a node that keeps its name, cluster port and files across restarts. */
  private static JvmNodeBuilder builder(JvmMesh mesh, int number) {
    String address = mesh.seeds().split(",", -1)[number];
    return mesh.node("node-" + number)
        .env("MESH_PORT", address.substring(address.indexOf(':') + 1))
        .env("MESH_POLICIES_DIR", dataDirectory.resolve("node-" + number).toString())
        // The prod profile sets this, but rejects the loopback addresses that the partitions need.
        .jvm("-Dpekko.coordinated-shutdown.exit-jvm=on");
  }
}
