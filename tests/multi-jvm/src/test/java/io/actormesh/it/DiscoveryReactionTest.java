package io.actormesh.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that requests follow a change in the real Kubernetes API or Consul agent without polling.
 */
@JvmMeshTest(ProbeNode.class)
@Tag("full")
class DiscoveryReactionTest {

  private static final String CONFIG =
      """
      include classpath("it.conf")
      actormesh.ingress.proxy = [{ prefix = "/billing", service = billing }]
      actormesh.external.billing.lookup-interval = 1 h
      """;

  private interface Change {
    void moveTo(int port) throws Exception;
  }

  private final List<HttpServer> servers = new ArrayList<>();
  @TempDir Path folder;

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
  }

  @Test
  void requestsFollowKubernetes(JvmMesh mesh) throws Exception {
    try (ApiServer api = ApiServer.start(folder);
        KubernetesClient client = api.client()) {
      api.kubectl("create", "namespace", "shop");
      api.kubectl(
          "-n",
          "shop",
          "apply",
          "-f",
          Path.of("../../deploy/kubernetes/access.yaml").toAbsolutePath().toString());
      Path token =
          Files.writeString(
              folder.resolve("token"), api.kubectl("-n", "shop", "create", "token", "greeter"));
      // The API server rejects loopback addresses in a slice, but accepts a host name.
      Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost billing.test\n");
      JvmNodeBuilder node =
          node(
                  mesh,
                  "kubernetes",
                  """
                  actormesh.external.billing { discovery = kubernetes, name = billing.shop }
                  pekko.discovery.kubernetes-api { api-ca-path = "%s", api-token-path = "%s" }
                  """
                      .formatted(api.caCertificate(), token))
              .jvm("-Djdk.net.hosts.file=" + hosts)
              .env("KUBERNETES_SERVICE_HOST", "127.0.0.1")
              .env("KUBERNETES_SERVICE_PORT", Integer.toString(api.port()));

      follow(
          mesh.start(List.of(node)).get(0),
          port -> client.resource(slice(port)).inNamespace("shop").serverSideApply());
    }
  }

  private static EndpointSlice slice(int port) {
    return new EndpointSliceBuilder()
        .withNewMetadata()
        .withName("billing")
        .addToLabels("kubernetes.io/service-name", "billing")
        .endMetadata()
        .withAddressType("FQDN")
        .addNewPort()
        .withPort(port)
        .endPort()
        .addNewEndpoint()
        .withAddresses("billing.test")
        .withNewTargetRef()
        .withKind("Pod")
        .withName("pod-" + port)
        .endTargetRef()
        .endEndpoint()
        .build();
  }

  @Test
  void requestsFollowConsul(JvmMesh mesh) throws Exception {
    try (ConsulAgent agent = ConsulAgent.start(folder)) {
      JvmNodeBuilder node =
          node(mesh, "consul", "actormesh.consul.address = \"" + agent.address() + "\"");

      follow(
          mesh.start(List.of(node)).get(0),
          port -> agent.register("billing", port, body -> body.put("ID", "billing")));
    }
  }

  private JvmNodeBuilder node(JvmMesh mesh, String name, String config) throws IOException {
    return mesh.node(name)
        .env("MESH_SEEDS", "")
        .jvm("-Dconfig.file=" + Files.writeString(folder.resolve("node.conf"), CONFIG + config));
  }

  private void follow(JvmNode node, Change change) throws Exception {
    List<Long> millis = new ArrayList<>();
    try {
      for (int i = 0; i <= 15; i++) {
        int port = startServer();
        long start = System.nanoTime();
        change.moveTo(port);
        await()
            .atMost(Duration.ofSeconds(40))
            .pollDelay(Duration.ZERO)
            .pollInterval(Duration.ofMillis(2))
            .until(
                () -> Http.post(node.uri("/billing"), "{}").body().equals(Integer.toString(port)));
        millis.add((System.nanoTime() - start) / 1_000_000);
      }
    } finally {
      node.kill9();
    }
    System.out.println(
        "RESULT from a change in "
            + node.name()
            + " to its first response, ms: "
            + millis.stream().skip(1).sorted().toList());
  }

  /** Starts a server that responds with its port. */
  private int startServer() throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    byte[] body = Integer.toString(server.getAddress().getPort()).getBytes(UTF_8);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    servers.add(server);
    return server.getAddress().getPort();
  }
}
