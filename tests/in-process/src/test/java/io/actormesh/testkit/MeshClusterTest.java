package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.LiveThreads;
import io.actormesh.test.UnusedPorts;
import io.actormesh.testkit.Greeter.Greet;
import io.actormesh.testkit.Greeter.Greeting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class MeshClusterTest {

  private static MeshClusterBuilder greeters(int nodes) {
    return MeshCluster.builder()
        .nodes(nodes)
        .each((node, index) -> node.host(Greeter.CONTRACT, Greeter::create));
  }

  private static String greet(MeshNode node) throws Exception {
    return node.asService()
        .client(Greeter.CONTRACT)
        .<Greeting>ask(r -> new Greet("Ann", r))
        .get(10, SECONDS)
        .text();
  }

  @Test
  void nodesJoinAndLeaveWithoutLeakingPortsOrThreads() throws Exception {
    List<Integer> ports;
    String name;
    try (MeshCluster mesh = greeters(2).environment(index -> nonEphemeralPorts()).start()) {
      name = mesh.node(0).system().name();
      mesh.awaitMembers(2);
      mesh.awaitVisible("greeter", 2);
      MeshNode added = mesh.start();
      mesh.awaitVisible("greeter", 3);
      assertThat(added.name()).isEqualTo("node-2");
      assertThat(greet(added)).isEqualTo("Hello, Ann");

      mesh.drain(mesh.node(1));
      mesh.awaitVisible("greeter", 2);
      mesh.awaitMembers(2);
      assertThat(mesh.nodes()).extracting(MeshNode::name).containsExactly("node-0", "node-2");

      // One of two nodes is not a majority, but the test kit keeps the surviving node running.
      mesh.kill(mesh.node(0));
      mesh.awaitMembers(1);
      mesh.awaitVisible("greeter", 1);
      assertThat(greet(mesh.node(2))).isEqualTo("Hello, Ann");

      MeshNode restarted = mesh.start();
      assertThat(restarted).isSameAs(mesh.node(0)).extracting(MeshNode::name).isEqualTo("node-0");
      mesh.awaitVisible("greeter", 2);
      ports = mesh.nodes().stream().flatMap(MeshClusterTest::ports).toList();
      assertThat(ports).allMatch(MeshClusterTest::isOpen);
    }
    assertThat(ports).noneMatch(MeshClusterTest::isOpen);
    await().atMost(Duration.ofSeconds(20)).untilAsserted(() -> assertThat(threads(name)).isEmpty());
  }

  @Test
  void testSettingsAreAppliedToNodes() {
    try (MeshCluster mesh =
        greeters(1)
            .each(
                (node, index) ->
                    node.host(Greeter.CONTRACT, Greeter::create)
                        .config(
                            ConfigFactory.parseString("actormesh.node.labels.place = " + index)))
            .config("actormesh.services.greeter.instances = 3")
            .environment(index -> Map.of("MESH_ZONE", "zone-" + index))
            .start()) {
      mesh.awaitVisible("greeter", 3);
      assertThat(mesh.node(0).services().lookup("greeter"))
          .allMatch(endpoint -> endpoint.zone().equals("zone-0"))
          .allMatch(endpoint -> endpoint.labels().equals(Map.of("place", "0")));
    }
  }

  @Test
  void unknownSettingFailsStartup() {
    assertThatThrownBy(() -> greeters(2).config("actormesh.no-such-key = 1").start())
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining("no-such-key");
  }

  @Test
  void waitTimeoutReportsLastObservedState() {
    ConditionWait shortWait = new ConditionWait(Duration.ofMillis(50));
    assertThatThrownBy(() -> shortWait.await("rain", () -> Optional.of("the sun is shining")))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("50 ms", "waiting for rain", "the sun is shining");
  }

  /**
   * Returns an environment with explicit unused ports. Port 0 is avoided because another process
   * could take an ephemeral port as soon as the node has closed it.
   */
  private static Map<String, String> nonEphemeralPorts() {
    return Stream.of("MESH_PORT", "MESH_LINK_PORT", "MESH_HTTP_PORT", "MESH_ADMIN_PORT")
        .collect(toMap(name -> name, name -> Integer.toString(UnusedPorts.next())));
  }

  private static Stream<Integer> ports(MeshNode node) {
    return Stream.of(
        node.clusterPort(), node.linkPort(), node.httpPort().orElseThrow(), node.adminPort());
  }

  private static boolean isOpen(int port) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException refused) {
      return false;
    }
  }

  private static List<String> threads(String mesh) {
    return LiveThreads.names()
        .filter(name -> name.contains(mesh) || name.startsWith("node-"))
        .toList();
  }
}
