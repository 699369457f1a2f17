package io.actormesh.it;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.it.Beacon.Identity;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes the majority from a mesh of three JVMs with the default failure detection. The tests share
 * the mesh, whose lost nodes are restarted before each test.
 */
@JvmMeshTest(value = BeaconNode.class, seeds = 7)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("extended")
@StartsJvms
class WithoutMajorityTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String PAGE = "/pages/home";
  private static final String NOTE = "/notes/first";
  private static final String POLICY = "/mesh/v1/policies/page";
  private static final String STATEFUL = "beacon,cell";
  private static final String WITH_PAGES = STATEFUL + ",page";

  /** The position of each node's address in the seed list. */
  private final Map<String, Integer> addresses =
      new TreeMap<>(Map.of("a", 0, "b", 1, "c", 2, "e", 4, "f", 5, "guest", 6));

  /** The latest process of each node. */
  private final Map<String, JvmNode> nodes = new TreeMap<>();

  private JvmMesh mesh;
  private Path directory;

  @BeforeAll
  void createMesh(JvmMesh mesh, @TempDir Path directory) {
    this.mesh = mesh;
    this.directory = directory;
  }

  @BeforeEach
  void restoreThreeNodes() {
    for (String name : List.of("a", "b", "c")) {
      if (running().size() < 3 && !(nodes.containsKey(name) && node(name).alive())) {
        var unused = launch(name, WITH_PAGES);
      }
    }
    awaitSavedVoters();
  }

  @AfterAll
  void printLogs() {
    mesh.logs().lines().filter(line -> !line.contains("BEACON")).forEach(System.out::println);
  }

  @Test
  @Order(0)
  void survivorServesAndRecoversWhenOneNodeReturnsAtANewAddress() throws Exception {
    JvmNode survivor = node("c");
    Identity before = Beacons.awaitSingleton(survivor);

    kill("a", "b");
    awaitNoMajority(survivor);
    assertThat(Http.put(survivor.adminUri(POLICY), "deadline = 9 s").body())
        .contains("MESH-NO-MAJORITY");
    assertThat(Http.get(survivor.adminUri("/mesh/v1/check"))).contains("CHECK-NO-MAJORITY");

    addresses.put("b", 3);
    JvmNode returned = launch("b", WITH_PAGES);
    callUntil(PAGE, List.of(survivor), () -> returned.ready() && hasMajority(returned));

    assertThat(Beacons.awaitSingleton(returned).token()).isGreaterThan(before.token());
    await().atMost(TIMEOUT).untilAsserted(() -> Beacons.call(returned, "/cells/1"));
    Beacons.assertNoOverlap(mesh);
  }

  @Tag("full")
  @Test
  @Order(1)
  void nodeThatDrainsWithoutAMajorityCountsAfterItsRestart() throws Exception {
    kill("a", "b");
    awaitNoMajority(node("c"));

    node("c").sigterm();
    assertThat(node("c").awaitEnd(TIMEOUT)).isEqualTo(143);
    JvmNode restarted = start("c", WITH_PAGES);
    awaitNoMajority(restarted);
    var unused = launch("b", WITH_PAGES);

    callUntil(PAGE, List.of(restarted), () -> hasMajority(restarted));
    assertThat(Beacons.awaitSingleton(restarted).node()).isIn("b", "c");
  }

  @Tag("full")
  @Test
  @Order(2)
  void replacementCallsTheSurvivorAndJoinsOnceTheOthersAreDeclaredLost() throws Exception {
    JvmNode survivor = node("c");
    kill("a", "b");

    // The replacement has the address of b, which must not give it the vote of b.
    addresses.put("d", addresses.get("b"));
    JvmNode replacement = start("d", STATEFUL);
    awaitNoMajority(replacement);
    assertThat(Beacons.call(replacement, PAGE).node()).isEqualTo("c");
    assertThat(Http.get(survivor.adminUri("/mesh/v1/nodes"))).contains("guest");

    assertThat(Http.get(replacement.adminUri("/health/ready"))).contains("a (", "b (");
    assertThat(declareLost(replacement, "c,b").body()).contains("Node c is not lost");
    assertThat(declareLost(replacement, "x").body()).contains("Unknown node 'x'");
    assertThat(declareLost(replacement, "a,b").status()).isBetween(200, 299);
    callUntil(PAGE, List.of(survivor, replacement), () -> hasMajority(replacement));

    assertThat(Beacons.awaitSingleton(replacement).node()).isEqualTo("c");
  }

  @Tag("full")
  @Test
  @Order(3)
  void removedMinorityRestartsItsOnlyServiceWithoutAnOutage() throws Exception {
    String withNotes = STATEFUL + ",note";
    List<JvmNode> majority = running();
    List<JvmNode> minority = List.of(launch("e", withNotes), launch("f", withNotes));
    awaitSavedVoters();

    mesh.network().partition(majority, minority);
    try {
      callUntil(
          NOTE,
          minority,
          () -> Http.json(node("c").adminUri("/mesh/v1/nodes")).path("nodes").size() == 3);
    } finally {
      mesh.network().heal();
    }

    await().atMost(TIMEOUT).until(() -> !minority.stream().allMatch(JvmNode::alive));
    JvmNode first = minority.get(minority.get(0).alive() ? 1 : 0);
    JvmNode last = minority.get(minority.get(0).alive() ? 0 : 1);
    assertThat(last.ready()).isTrue();
    JvmNode restarted = launch(first.name(), withNotes);
    callUntil(NOTE, List.of(last), restarted::ready);

    assertThat(last.awaitEnd(Duration.ofSeconds(40))).isEqualTo(255);
    assertThat(Beacons.call(node("c"), NOTE).node()).isEqualTo(first.name());
  }

  @Tag("full")
  @Test
  @Order(4)
  void loneRestartedNodeAndItsGuestEnforceTheSavedAccessRules() throws Exception {
    String denyAll = "access.rules = [{ deny = [anyone] }]";
    assertThat(Http.put(node("a").adminUri(POLICY), denyAll).status()).isEqualTo(200);
    running().forEach(JvmNode::kill9);

    for (String name : List.of("c", "guest")) {
      JvmNode node = start(name, WITH_PAGES);

      assertThat(hasMajority(node)).isFalse();
      assertThat(Http.post(node.uri(PAGE), "{}").status()).isIn(401, 403);
    }
  }

  /** Waits until every running node is ready, and has saved exactly these nodes as voters. */
  private void awaitSavedVoters() {
    List<JvmNode> voters = running();
    voters.forEach(node -> node.awaitReady(TIMEOUT));
    for (JvmNode node : voters) {
      Path file = directory.resolve(node.name()).resolve("members.json");
      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () -> {
                assertThat(file).content().contains("\"pending\":[]");
                assertThat(JSON.readTree(file.toFile()).path("members"))
                    .extracting(JsonNode::asText)
                    .containsExactlyInAnyOrderElementsOf(
                        voters.stream().map(JvmNode::name).toList());
              });
    }
  }

  private void kill(String... names) {
    Stream.of(names).map(this::node).forEach(JvmNode::kill9);
  }

  private static void awaitNoMajority(JvmNode node) throws IOException {
    callUntil(PAGE, List.of(node), () -> !hasMajority(node));
    assertThat(node.ready()).isTrue();
    assertThat(Http.get(node.adminUri("/health/ready"))).contains("no majority");
    for (String path : List.of(Beacons.SINGLETON, "/cells/1")) {
      assertThat(Http.post(node.uri(path), "{}").body()).contains("MESH-NO-MAJORITY");
    }
  }

  /** Calls a stateless service through the nodes until the condition holds. No call may fail. */
  private static void callUntil(String path, List<JvmNode> callers, Callable<Boolean> condition) {
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(250))
        .until(
            () -> {
              for (JvmNode node : callers) {
                Beacons.call(node, path);
              }
              return condition.call();
            });
  }

  private static boolean hasMajority(JvmNode node) throws IOException {
    return Http.get(node.adminUri("/metrics")).contains("mesh_cluster_majority 1");
  }

  private static Http.Response declareLost(JvmNode through, String nodes) throws IOException {
    return Http.post(through.adminUri("/mesh/v1/nodes/lost?confirm=true&nodes=" + nodes), "");
  }

  private JvmNode node(String name) {
    return requireNonNull(nodes.get(name), name);
  }

  private List<JvmNode> running() {
    return nodes.values().stream().filter(JvmNode::alive).toList();
  }

  private JvmNode start(String name, String services) {
    JvmNode node = launch(name, services);
    node.awaitReady(TIMEOUT);
    return node;
  }

  /** Launches a node that keeps its address and its files across restarts. */
  private JvmNode launch(String name, String services) {
    String address = mesh.seeds().split(",", -1)[requireNonNull(addresses.get(name))];
    JvmNode node =
        mesh.node(name)
            .env("MESH_PORT", address.substring(address.indexOf(':') + 1))
            .env("MESH_POLICIES_DIR", directory.resolve(name).toString())
            .env("MESH_SERVICES", services)
            .jvm("-Dpekko.coordinated-shutdown.exit-jvm=on")
            // A drain waits for the removal of failed members for three quarters of this time.
            .jvm("-Dactormesh.drain.patience=4s")
            .launch();
    nodes.put(name, node);
    return node;
  }
}
