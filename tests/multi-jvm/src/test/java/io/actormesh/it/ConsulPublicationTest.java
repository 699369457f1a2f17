package io.actormesh.it;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.node.MeshNode;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the publication of exposed services in Consul, from the perspective of callers outside the
 * mesh.
 */
@Tag("extended")
class ConsulPublicationTest {

  private static final String SETTINGS =
      """
      cluster.name = shop
      node { zone = west, version = "1.4.2", labels { "example.org/tier" = web } }
      consul { publish = on, tags = [blue] }
      services.probe.deadline = 30 s
      ingress.max-deadline = 30 s
      drain.patience = 30 s
      """;

  @TempDir Path folder;

  /** The call that the replacement of the probe service holds until the test replies to it. */
  private final CompletableFuture<Probe.Work> held = new CompletableFuture<>();

  @Test
  void serviceIsPublishedAndDeregisteredBeforeItsNodeLeaves() throws Exception {
    try (ConsulAgent agent = ConsulAgent.start(folder)) {
      assertDiscoveryNameMustDifferFromServiceNames(agent);
      MeshNode node = ConsulNodes.builder("ingress", agent, SETTINGS).start();
      try {
        assertDiscoverableAndCallable(agent, node);
        assertOutOfRotationWithoutInstances(agent, node);
        assertRegisteredAgainAfterAgentRestart(agent);
        assertDeregisteredBeforeNodeLeaves(agent, node);
      } finally {
        node.kill().toCompletableFuture().orTimeout(30, SECONDS).join();
      }
    }
  }

  private static void assertDiscoveryNameMustDifferFromServiceNames(ConsulAgent agent) {
    String settings = "consul.publish = on, discovery { method = consul, name = probe }";
    assertThatThrownBy(() -> ConsulNodes.builder("both", agent, settings).start())
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining("'probe' is also the name of a service that this node publishes");
  }

  private static void assertDiscoverableAndCallable(ConsulAgent agent, MeshNode node)
      throws Exception {
    eventually().until(() -> agent.passingInstances("probe").size() == 1);
    JsonNode service = agent.passingInstances("probe").get(0).path("Service");
    assertThat(service.path("Address").asText()).isEqualTo("127.0.0.1");
    assertThat(service.path("Port").asInt()).isEqualTo(node.httpPort().orElseThrow());
    assertThat(service.path("Tags").get(0).asText()).isEqualTo("blue");
    JsonNode meta = service.path("Meta");
    assertThat(meta.path("version").asText()).isEqualTo("1.4.2");
    assertThat(meta.path("zone").asText()).isEqualTo("west");
    assertThat(meta.path("example_org_tier").asText()).isEqualTo("web");
    assertThat(meta.path("scheme").asText()).isEqualTo("http");

    List<Integer> ports = DnsQuery.ports(agent.dnsPort(), "blue.probe.service.consul");
    assertThat(ports).hasSize(1);

    String ingress = "http://127.0.0.1:" + ports.get(0);
    Http.Response response = Http.post(URI.create(ingress + "/probe/look"), "{\"millis\":0}");
    assertThat(response.status()).as(response.body()).isEqualTo(200);
    assertThat(response.body()).contains("ingress");
  }

  private void assertOutOfRotationWithoutInstances(ConsulAgent agent, MeshNode node)
      throws Exception {
    node.withdraw("probe").toCompletableFuture().orTimeout(30, SECONDS).join();

    eventually().until(() -> agent.passingInstances("probe").isEmpty());
    assertThat(agent.instances("probe").toString())
        .contains("No instance of probe is accepting calls.");
    assertThat(agent.passingInstances("relay")).hasSize(1);

    node.host(Probe.CONTRACT, () -> Behaviors.receiveMessage(this::hold))
        .toCompletableFuture()
        .orTimeout(30, SECONDS)
        .join();
    eventually().until(() -> agent.passingInstances("probe").size() == 1);
  }

  private Behavior<Probe.Command> hold(Probe.Command call) {
    held.complete((Probe.Work) call);
    return Behaviors.same();
  }

  private static void assertRegisteredAgainAfterAgentRestart(ConsulAgent agent) throws Exception {
    agent.kill();
    agent.start();
    eventually()
        .until(
            () ->
                agent.passingInstances("probe").size() == 1
                    && agent.passingInstances("relay").size() == 1);
  }

  private void assertDeregisteredBeforeNodeLeaves(ConsulAgent agent, MeshNode node)
      throws Exception {
    CompletableFuture<List<JsonNode>> instancesAtLeave = new CompletableFuture<>();
    CoordinatedShutdown.get(node.system())
        .addTask(
            CoordinatedShutdown.PhaseClusterLeave(),
            "look",
            () -> recordInstances(agent, instancesAtLeave));
    URI ingress = URI.create("http://127.0.0.1:" + node.httpPort().orElseThrow() + "/probe/work");
    CompletableFuture<Http.Response> running =
        CompletableFuture.supplyAsync(() -> post(ingress, "{\"millis\":0}"));
    Probe.Work call = held.orTimeout(30, SECONDS).join();

    CompletionStage<Done> drained = node.drain();

    eventually()
        .untilAsserted(
            () ->
                assertThat(agent.instances("probe").toString())
                    .contains("_service_maintenance", "The node is draining."));
    assertThat(agent.passingInstances("probe")).isEmpty();
    assertThat(running).isNotDone();
    call.replyTo().tell(new Probe.Served("ingress"));
    assertThat(running.orTimeout(30, SECONDS).join().status()).isEqualTo(200);
    drained.toCompletableFuture().orTimeout(30, SECONDS).join();
    assertThat(instancesAtLeave.orTimeout(30, SECONDS).join()).isEmpty();
    assertThat(agent.instances("relay")).isEmpty();
  }

  private static CompletionStage<Done> recordInstances(
      ConsulAgent agent, CompletableFuture<List<JsonNode>> instances) {
    try {
      instances.complete(agent.instances("probe"));
    } catch (Exception e) {
      instances.completeExceptionally(e);
    }
    return CompletableFuture.completedFuture(Done.getInstance());
  }

  private static Http.Response post(URI uri, String body) {
    try {
      return Http.post(uri, body);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private static ConditionFactory eventually() {
    return await().atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(50));
  }
}
