package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.it.Beacon.Identity;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes the majority from a mesh of JVMs with the default settings. */
@Tag("extended")
@StartsJvms
class WithoutMajorityTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String PAGE = "/pages/home";
  private static final String POLICY = "/mesh/v1/policies/page";

  @TempDir Path directory;

  private final JvmMesh mesh = JvmMesh.of(BeaconNode.class, 5);

  @AfterEach
  void stop() {
    mesh.logs().lines().filter(line -> !line.contains("BEACON")).forEach(System.out::println);
    mesh.close();
  }

  @Test
  void survivorServesAndRecoversWhenOneNodeReturnsAtANewAddress() throws Exception {
    List<JvmNode> nodes = start(node("a", 0), node("b", 1), node("c", 2));
    JvmNode survivor = nodes.get(2);
    Identity before = Beacons.awaitSingleton(survivor);

    kill(nodes.get(0), nodes.get(1));
    awaitNoMajority(survivor);
    assertThat(Http.put(survivor.adminUri(POLICY), "deadline = 9 s").body())
        .contains("MESH-NO-MAJORITY");
    assertThat(Http.get(survivor.adminUri("/mesh/v1/check"))).contains("CHECK-NO-MAJORITY");

    JvmNode returned = node("b", 3).launch();
    callPagesUntil(List.of(survivor), () -> returned.ready() && hasMajority(returned));

    assertThat(Beacons.awaitSingleton(returned).token()).isGreaterThan(before.token());
    await().atMost(TIMEOUT).untilAsserted(() -> Beacons.call(returned, "/cells/1"));
    Beacons.assertNoOverlap(mesh);
  }

  @Tag("full")
  @Test
  void replacementCallsTheSurvivorAndJoinsOnceTheOthersAreDeclaredLost() throws Exception {
    List<JvmNode> nodes = start(node("a", 0), node("b", 1), node("c", 2));
    JvmNode survivor = nodes.get(0);
    kill(nodes.get(1), nodes.get(2));

    // The replacement has the address of b, which must not give it the vote of b.
    JvmNode replacement = mesh.start(List.of(withoutPages(node("d", 1)))).get(0);
    awaitNoMajority(replacement);
    assertThat(Beacons.call(replacement, PAGE).node()).isEqualTo("a");
    assertThat(Http.get(survivor.adminUri("/mesh/v1/nodes"))).contains("guest");

    assertThat(Http.get(replacement.adminUri("/health/ready"))).contains("b (", "c (");
    assertThat(declareLost(replacement, "a,b").body()).contains("Node a is not lost");
    assertThat(declareLost(replacement, "x").body()).contains("Unknown node 'x'");
    assertThat(declareLost(replacement, "b,c").status()).isBetween(200, 299);
    callPagesUntil(List.of(survivor, replacement), () -> hasMajority(replacement));

    assertThat(Beacons.awaitSingleton(replacement).node()).isEqualTo("a");
  }

  @Tag("full")
  @Test
  void loneRestartedNodeAndItsGuestEnforceTheSavedAccessRules() throws Exception {
    List<JvmNode> nodes = start(node("a", 0), node("b", 1), node("c", 2));
    assertThat(
            Http.put(nodes.get(0).adminUri(POLICY), "access.rules = [{ deny = [anyone] }]")
                .status())
        .isEqualTo(200);
    kill(nodes.toArray(JvmNode[]::new));

    for (JvmNodeBuilder builder : List.of(node("b", 1), node("d", 3))) {
      JvmNode node = mesh.start(List.of(builder)).get(0);

      assertThat(hasMajority(node)).isFalse();
      assertThat(Http.post(node.uri(PAGE), "{}").status()).isIn(401, 403);
    }
  }

  @Tag("full")
  @Test
  void nodeThatDrainsWithoutAMajorityCountsAfterItsRestart() throws Exception {
    List<JvmNode> nodes = start(node("a", 0), node("b", 1), node("c", 2));
    kill(nodes.get(0), nodes.get(1));
    awaitNoMajority(nodes.get(2));

    nodes.get(2).sigterm();
    assertThat(nodes.get(2).awaitEnd(TIMEOUT)).isEqualTo(143);
    JvmNode restarted = mesh.start(List.of(node("c", 2))).get(0);
    awaitNoMajority(restarted);
    var unused = node("b", 1).launch();

    callPagesUntil(List.of(restarted), () -> hasMajority(restarted));
    assertThat(Beacons.awaitSingleton(restarted).node()).isIn("b", "c");
  }

  @Tag("full")
  @Test
  void removedMinorityRestartsItsOnlyServiceWithoutAnOutage() throws Exception {
    List<JvmNode> nodes =
        start(
            withoutPages(node("a", 0)),
            withoutPages(node("b", 1)),
            withoutPages(node("c", 2)),
            node("d", 3),
            node("e", 4));
    List<JvmNode> minority = nodes.subList(3, 5);

    mesh.network().partition(nodes.subList(0, 3), minority);
    callPagesUntil(
        minority,
        () -> Http.json(nodes.get(0).adminUri("/mesh/v1/nodes")).path("nodes").size() == 3);
    mesh.network().heal();

    await().atMost(TIMEOUT).until(() -> !minority.stream().allMatch(JvmNode::alive));
    JvmNode first = minority.get(minority.get(0).alive() ? 1 : 0);
    JvmNode last = minority.get(minority.get(0).alive() ? 0 : 1);
    assertThat(last.ready()).isTrue();
    JvmNode restarted = node(first.name(), nodes.indexOf(first)).launch();
    callPagesUntil(List.of(last), restarted::ready);

    assertThat(last.awaitEnd(Duration.ofSeconds(40))).isEqualTo(255);
    assertThat(Beacons.call(nodes.get(0), PAGE).node()).isEqualTo(first.name());
  }

  /** Starts a mesh, and waits until every node has saved all others as voters. */
  private List<JvmNode> start(JvmNodeBuilder... builders) {
    List<JvmNode> nodes = mesh.start(List.of(builders));
    for (JvmNode node : nodes) {
      Path file = directory.resolve(node.name()).resolve("members.json");
      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () ->
                  assertThat(file)
                      .content()
                      .contains("\"pending\":[]")
                      .contains(nodes.stream().map(each -> '"' + each.name() + '"').toList()));
    }
    return nodes;
  }

  private static void kill(JvmNode... nodes) {
    Stream.of(nodes).forEach(JvmNode::kill9);
    Stream.of(nodes).forEach(node -> node.awaitEnd(TIMEOUT));
  }

  private static void awaitNoMajority(JvmNode node) throws IOException {
    callPagesUntil(List.of(node), () -> !hasMajority(node));
    assertThat(node.ready()).isTrue();
    assertThat(Http.get(node.adminUri("/health/ready"))).contains("no majority");
    for (String path : List.of(Beacons.SINGLETON, "/cells/1")) {
      assertThat(Http.post(node.uri(path), "{}").body()).contains("MESH-NO-MAJORITY");
    }
  }

  /** Calls the stateless service through the nodes until the condition holds. No call may fail. */
  private static void callPagesUntil(List<JvmNode> nodes, Callable<Boolean> condition) {
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(250))
        .until(
            () -> {
              for (JvmNode node : nodes) {
                Beacons.call(node, PAGE);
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

  private static JvmNodeBuilder withoutPages(JvmNodeBuilder node) {
    return node.env("MESH_SERVICES", "beacon,cell");
  }

  private JvmNodeBuilder node(String name, int seed) {
    String address = mesh.seeds().split(",", -1)[seed];
    return mesh.node(name)
        .env("MESH_PORT", address.substring(address.indexOf(':') + 1))
        .env("MESH_POLICIES_DIR", directory.resolve(name).toString())
        .jvm("-Dpekko.coordinated-shutdown.exit-jvm=on");
  }
}
