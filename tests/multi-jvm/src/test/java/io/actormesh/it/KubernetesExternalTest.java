package io.actormesh.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointConditions;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a node that discovers an external service from the EndpointSlices of a mock API server. The
 * node runs in a separate JVM, because it reads the API's address from the process environment.
 */
@JvmMeshTest(ProbeNode.class)
@Tag("full")
class KubernetesExternalTest {

  private static final String CONFIG =
      """
      include classpath("it.conf")
      actormesh {
        external.billing { discovery = kubernetes, port-name = http, lookup-interval = 100 ms }
        services.billing.balance.algorithm = round-robin
        ingress.proxy = [{ prefix = "/billing", service = billing }]
      }
      """;

  private static final EndpointConditions READY = new EndpointConditions(true, true, false);
  private static final EndpointConditions NOT_READY = new EndpointConditions(false, false, false);
  private static final EndpointConditions TERMINATING = new EndpointConditions(false, true, true);

  private final List<HttpServer> servers = new ArrayList<>();

  @TempDir Path folder;
  private KubernetesApi api;

  @BeforeEach
  void start() throws Exception {
    api = new KubernetesApi(folder);
  }

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
    api.close();
  }

  @Test
  void requestsFollowTheEndpointSlicesAndSurviveAFailedLookup(JvmMesh mesh) throws Exception {
    EndpointSlice a = addPod("billing", "a", READY);
    EndpointSlice b = addPod("billing", "b", NOT_READY);
    EndpointSlice other = addPod("other", "c", READY);
    JvmNode node = startNode(mesh);
    awaitResponsesFrom(node, "a");

    setConditions(b, READY);
    awaitResponsesFrom(node, "a", "b");
    assertThat(Http.json(node.adminUri("/mesh/v1/services/billing")).toString())
        .contains("\"version-a\"", "\"version-b\"", "\"zone-a\"")
        .doesNotContain(other.getEndpoints().get(0).getZone());

    // A terminating pod is used only if no pod is ready.
    setConditions(a, TERMINATING);
    awaitResponsesFrom(node, "b");
    api.delete(b);
    awaitResponsesFrom(node, "a");

    String token = Files.readString(folder.resolve("token"));
    Files.writeString(folder.resolve("token"), "expired");
    eventually(() -> assertThat(check(node)).contains("last known instances", "(401)"));
    assertThat(responses(node)).containsExactly("a");

    Files.writeString(folder.resolve("token"), token);
    api.delete(a);
    eventually(
        () -> assertThat(Http.post(node.uri("/billing"), "{}").body()).contains("MESH-NO-ROUTE"));
    eventually(() -> assertThat(check(node)).doesNotContain("(401)"));
  }

  private JvmNode startNode(JvmMesh mesh) throws IOException {
    Path config = Files.writeString(folder.resolve("node.conf"), CONFIG);
    JvmNodeBuilder node = mesh.node("proxy").jvm("-Dconfig.file=" + config);
    api.environment().forEach(node::env);
    api.jvmOptions().forEach(node::jvm);
    return mesh.start(List.of(node)).get(0);
  }

  /** Adds a pod that responds with its name. It has a separate slice, because its port differs. */
  private EndpointSlice addPod(String service, String name, EndpointConditions conditions)
      throws IOException {
    api.add(
        new PodBuilder()
            .withNewMetadata()
            .withName(name)
            .addToLabels("app.kubernetes.io/version", "version-" + name)
            .endMetadata()
            .build());
    EndpointSlice slice =
        new EndpointSliceBuilder()
            .withNewMetadata()
            .withName(service + "-" + name)
            .addToLabels("kubernetes.io/service-name", service)
            .endMetadata()
            .withAddressType("IPv4")
            .addNewPort()
            .withName("metrics")
            .withPort(startServer("metrics"))
            .endPort()
            .addNewPort()
            .withName("http")
            .withPort(startServer(name))
            .endPort()
            .addNewEndpoint()
            .withAddresses("127.0.0.1")
            .withZone("zone-" + name)
            .withConditions(conditions)
            .withNewTargetRef()
            .withKind("Pod")
            .withName(name)
            .endTargetRef()
            .endEndpoint()
            .build();
    api.add(slice);
    return slice;
  }

  private void setConditions(EndpointSlice slice, EndpointConditions conditions) {
    slice.getEndpoints().get(0).setConditions(conditions);
    api.update(slice);
  }

  private int startServer(String response) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            byte[] body = response.getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    servers.add(server);
    return server.getAddress().getPort();
  }

  private static void awaitResponsesFrom(JvmNode node, String... pods) {
    eventually(() -> assertThat(responses(node)).containsExactlyInAnyOrder(pods));
  }

  private static Set<String> responses(JvmNode node) throws IOException {
    Set<String> bodies = new HashSet<>();
    for (int i = 0; i < 10; i++) {
      bodies.add(Http.post(node.uri("/billing"), "{}").body());
    }
    return bodies;
  }

  private static String check(JvmNode node) throws IOException {
    return Http.json(node.adminUri("/mesh/v1/check")).toString();
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofSeconds(20)).untilAsserted(assertion);
  }
}
