package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.controller.PolicyChange;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.UnusedPorts;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.Address;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a node that starts while too many nodes are unreachable to read the policies from a
 * majority.
 */
@Tag("full")
class LateNodeTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(25);

  /** Settings under which unreachable nodes remain members until the test marks them as down. */
  private static final String CONFIG =
      """
      actormesh.cluster.split-brain.stable-after = 300 s
      """;

  @Test
  void nodeServesWithThePoliciesOfItsPeerAndReportsTheMissingMajority() throws Exception {
    AtomicInteger adminPort = new AtomicInteger();
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(3)
            .config(CONFIG)
            .environment(index -> Map.of("MESH_ADMIN_PORT", adminPort.toString()))
            .each((node, index) -> node.host(Greeter.CONTRACT, Greeter::create))
            .start()) {
      change(mesh.node(0), "deadline = 3 s");
      List<Address> unreachable =
          List.of(MembershipViews.address(mesh.node(1)), MembershipViews.address(mesh.node(2)));
      mesh.node(1).kill().toCompletableFuture().get(20, SECONDS);
      mesh.node(2).kill().toCompletableFuture().get(20, SECONDS);

      adminPort.set(UnusedPorts.next());
      MeshNode late = mesh.start();

      assertThat(late.policies().of("greeter").current().operation("greet").deadline())
          .hasSeconds(3);
      assertThat(readiness(adminPort.get())).startsWith("200").contains("no majority");

      unreachable.forEach(address -> MembershipViews.down(mesh.node(0), address));
      mesh.awaitMembers(2);
      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () ->
                  assertThat(readiness(adminPort.get()))
                      .startsWith("200")
                      .doesNotContain("no majority"));
      change(late, "deadline = 4 s");
    }
  }

  private static void change(MeshNode node, String settings) throws Exception {
    PolicyChange change =
        new PolicyChange("greeter", settings, false, PolicyChange.ANY, "test", TIMEOUT);
    assertThat(node.controller().change(change).toCompletableFuture().get(30, SECONDS).missing())
        .isEmpty();
  }

  private static String readiness(int port) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + port + "/health/ready");
    var response =
        HttpClient.newHttpClient()
            .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
    return response.statusCode() + " " + response.body();
  }
}
