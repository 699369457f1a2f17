package io.actormesh.runtime.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.cluster.ClusterTls;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.tls.Credentials;
import io.actormesh.runtime.util.Sha256;
import io.actormesh.test.OpenSsl;
import io.actormesh.test.UnusedPorts;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Tests cluster formation through service discovery. Nodes contact each other on the admin port, or
 * on a separate contact port if the nodes or the admin port use TLS.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("extended")
class DiscoveredMeshTest {

  private final List<MeshNode> nodes = new ArrayList<>();

  @AfterEach
  void kill() throws Exception {
    for (MeshNode node : nodes) {
      node.kill().toCompletableFuture().get(30, SECONDS);
    }
  }

  @Test
  void discoveredNodesFormOneMesh(@TempDir Path folder) throws Exception {
    List<Integer> ports = Stream.generate(UnusedPorts::next).limit(3).toList();
    int contactPort = ports.get(0);
    List<CompletableFuture<MeshNode>> starting = new ArrayList<>();
    starting.add(
        start(ports, 0, httpsSettings(folder) + "discovery.contact-port = " + contactPort));
    starting.add(start(ports, ports.get(1), ""));
    starting.add(start(ports, ports.get(2), ""));
    for (CompletableFuture<MeshNode> node : starting) {
      nodes.add(node.get(60, SECONDS));
    }
    for (MeshNode node : nodes) {
      assertThat(node.services().lookup("greeter")).hasSize(3);
    }

    // The check must report the expiring certificate of the HTTPS admin port, even though that node
    // has no ingress.
    assertThat(body(nodes.get(1).adminPort(), "/mesh/v1/check"))
        .contains(
            "CHECK-CERTIFICATES",
            "node " + nodes.get(0).name(),
            "admin port certificate expires at",
            "in 3 days");
    assertThat(status(contactPort, "/bootstrap/seed-nodes")).isEqualTo(200);
    assertThat(status(contactPort, "/metrics")).isEqualTo(404);
    assertThatThrownBy(() -> status(nodes.get(0).adminPort(), "/health/live"))
        .isInstanceOf(IOException.class);
  }

  @Test
  void contactPortOfAMeshWithASecretServesOnlyItsNodes() throws Exception {
    List<Integer> ports = Stream.generate(UnusedPorts::next).limit(2).toList();
    String settings =
        "cluster.secret = \"" + Sha256.hex(new byte[0]) + "\"\n discovery.required-nodes = 2\n";
    List<CompletableFuture<MeshNode>> starting =
        ports.stream()
            .map(port -> start(ports, 0, settings + "discovery.contact-port = " + port))
            .toList();
    for (CompletableFuture<MeshNode> node : starting) {
      nodes.add(node.get(60, SECONDS));
    }
    await().until(() -> nodes.get(0).services().lookup("greeter").size() == 2);

    assertThatThrownBy(() -> status(ports.get(0), "/bootstrap/seed-nodes"))
        .isInstanceOf(IOException.class);
    Credentials mesh = ClusterTls.of(nodes.get(0).system().classicSystem()).credentials().current();
    assertThat(firstByte(ports.get(0), mesh)).isEqualTo('H');
    Credentials anonymous = new Credentials(Optional.empty(), mesh.authorities());
    assertThat(firstByte(ports.get(0), anonymous)).isEqualTo(-1);
  }

  /** Returns the first byte of a contact point's response, or -1 if it closes the connection. */
  private static int firstByte(int port, Credentials credentials) {
    try (Socket socket = credentials.context().getSocketFactory().createSocket("127.0.0.1", port)) {
      socket.setSoTimeout(30_000);
      socket
          .getOutputStream()
          .write("GET /bootstrap/seed-nodes HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(US_ASCII));
      return socket.getInputStream().read();
    } catch (IOException rejected) {
      return -1;
    }
  }

  @Tag("full")
  @Test
  void metricShowsASecondMeshAmongTheSeeds() throws Exception {
    MeshNode first = startWithSeeds("");
    MeshNode second = startWithSeeds("");
    assertThat(body(first.adminPort(), "/metrics")).contains("mesh_cluster_duplicate 0");

    MeshNode joined =
        startWithSeeds("127.0.0.1:" + first.clusterPort() + ",127.0.0.1:" + second.clusterPort());

    await()
        .atMost(90, SECONDS)
        .pollInterval(1, SECONDS)
        .untilAsserted(
            () ->
                assertThat(body(joined.adminPort(), "/metrics"))
                    .contains(
                        "mesh_cluster_duplicate 1", "mesh_node_warnings{check=\"cluster\"} 1"));
  }

  private MeshNode startWithSeeds(String seeds) {
    MeshNode node =
        MeshNode.builder()
            .environment(
                Map.of(
                    "MESH_PORT",
                    "0",
                    "MESH_HTTP_PORT",
                    "",
                    "MESH_ADMIN_PORT",
                    "0",
                    "MESH_SEEDS",
                    seeds))
            .start();
    nodes.add(node);
    return node;
  }

  @Tag("full")
  @Test
  void joinFailureNamesBothSystemsIfTheirNamesDiffer() {
    int port = UnusedPorts.next();
    String timing = "discovery { required-nodes = 1, lookup-interval = 1 s }\n";
    nodes.add(builder(List.of(port), port, timing).systemName("Shop").start());
    MeshNodeBuilder other = builder(List.of(port), 0, timing + "discovery.join-timeout = 5 s");

    assertThatThrownBy(other::start)
        .isInstanceOf(StartException.class)
        .hasMessageContainingAll("Actor system name mismatch", "'Shop'", "'actormesh'");
  }

  private static String httpsSettings(Path folder) throws Exception {
    OpenSsl openssl = OpenSsl.in(folder);
    openssl.authority("ca");
    openssl.nearlyExpired("ca", "node", "subjectAltName=IP:127.0.0.1,DNS:localhost");
    return "admin.tls = on\n ingress.tls { certificate-file = \""
        + openssl.file("node.pem")
        + "\", key-file = \""
        + openssl.file("node.key")
        + "\" }\n ";
  }

  private static int status(int port, String path) throws Exception {
    return get(port, path).statusCode();
  }

  private static String body(int port, String path) throws Exception {
    return get(port, path).body();
  }

  private static HttpResponse<String> get(int port, String path) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + port + path);
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
  }

  @Test
  void httpsAdminPortRequiresContactPort() {
    MeshNodeBuilder builder =
        MeshNode.builder()
            .environment(Map.of("MESH_PORT", "0"))
            .config(settings("actormesh { admin.tls = on, discovery.method = dns }"));
    assertThatThrownBy(builder::start)
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining("discovery.contact-port")
        .hasMessageContaining("7627");
  }

  @Tag("full")
  @Test
  void unconfiguredDiscoveryMethodIsRejectedWithItsKey() {
    MeshNodeBuilder builder =
        MeshNode.builder()
            .environment(Map.of("MESH_PORT", "0"))
            .config(settings("actormesh.discovery.method = my-catalogue"));
    assertThatThrownBy(builder::start)
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining("pekko.discovery.my-catalogue.class");
  }

  private static CompletableFuture<MeshNode> start(
      List<Integer> contactPorts, int adminPort, String extraSettings) {
    return builder(contactPorts, adminPort, extraSettings).startAsync().toCompletableFuture();
  }

  private static MeshNodeBuilder builder(
      List<Integer> contactPorts, int adminPort, String extraSettings) {
    String endpoints =
        contactPorts.stream()
            .map(port -> "{ host = \"127.0.0.1\", port = " + port + " }")
            .collect(Collectors.joining(", "));
    return MeshNode.builder()
        .environment(
            Map.of(
                "MESH_PORT",
                "0",
                "MESH_HTTP_PORT",
                "",
                "MESH_ADMIN_PORT",
                String.valueOf(adminPort)))
        .config(
            settings(
                "actormesh { discovery { method = config, name = shop, stable-margin = 1 s }\n"
                    + extraSettings
                    + "}\n"
                    + "pekko.discovery.config.services.shop.endpoints = ["
                    + endpoints
                    + "]"))
        .host(Greeter.CONTRACT, Greeter::create);
  }

  private static Config settings(String text) {
    return ConfigFactory.load(ConfigFactory.parseString(text));
  }
}
