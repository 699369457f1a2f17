package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the admin port of a node with the production profile when the port is reachable from other
 * machines.
 */
@JvmMeshTest(value = ProbeNode.class, seeds = 1)
@Tag("extended")
@StartsJvms
class AdminPortSecurityTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir Path folder;

  @Test
  void usesHttpsAndEnforcesRoles(JvmMesh mesh) throws Exception {
    Manifests.generateSecrets(folder);
    Map<String, String> tokens =
        Files.readAllLines(folder.resolve("tokens")).stream()
            .map(line -> line.split(" ", -1))
            .collect(Collectors.toMap(fields -> fields[1], fields -> fields[2]));
    Path certificate = folder.resolve("tls.crt");
    JvmNodeBuilder builder = singleNode(mesh);
    builder
        .jvm("-Dactormesh.admin.certificate-file=" + certificate)
        .jvm("-Dactormesh.admin.key-file=" + folder.resolve("tls.key"))
        .jvm("-Dactormesh.admin.token-file=" + folder.resolve("tokens"))
        .launch();
    String address = "https://127.0.0.1:" + builder.adminPort();
    HttpClient client = HttpClient.newBuilder().sslContext(trusting(certificate)).build();

    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .until(() -> send(client, "GET", address + "/health/ready", "").statusCode() == 200);
    for (String probePath : List.of("/health/startup", "/health/live", "/metrics")) {
      assertThat(send(client, "GET", address + probePath, "").statusCode())
          .as(probePath)
          .isEqualTo(200);
    }

    for (String path : List.of("/mesh/v1/nodes", "//mesh/v1/nodes", "/cluster/members")) {
      assertProblem(send(client, "GET", address + path, ""), 401, "MESH-UNAUTHENTICATED");
    }
    assertProblem(
        send(client, "GET", address + "/mesh/v1/nodes", "not-one-of-the-tokens"),
        401,
        "MESH-BAD-CREDENTIALS");
    assertProblem(
        send(client, "DELETE", address + "/mesh/v1/policies/probe", tokens.get("operate")),
        403,
        "MESH-FORBIDDEN");
    assertThat(send(client, "GET", address + "/mesh/v1/nodes", tokens.get("read")).statusCode())
        .isEqualTo(200);
    CommandRun nodes =
        CommandRun.of(
            address, "--ca", certificate.toString(), "--token", tokens.get("read"), "nodes");
    assertThat(nodes.out()).as(nodes.err()).contains("READY");
    String plainAddress = "127.0.0.1:" + builder.adminPort();
    assertThat(CommandRun.of(plainAddress, "nodes").err())
        .contains("--address https://" + plainAddress);
  }

  @Test
  void nodeWithoutCertificateAndTokensExitsAndNamesMissingSettings(JvmMesh mesh) throws Exception {
    JvmNode node =
        singleNode(mesh).env("MESH_SECRET", "").env("MESH_ENCRYPTED_NETWORK", "on").launch();

    assertThat(node.awaitEnd(TIMEOUT)).isEqualTo(1);
    assertThat(node.log())
        .contains("Invalid configuration (2 problems)")
        .contains("actormesh.admin.certificate-file", "actormesh.admin.tls = off")
        .contains("actormesh.admin.token-file", "actormesh.admin.read = open");
  }

  private JvmNodeBuilder singleNode(JvmMesh mesh) throws Exception {
    String seed = "one.test" + mesh.seeds().substring(mesh.seeds().indexOf(':'));
    return ProdProfile.create(mesh, folder, "one").node("one", seed);
  }

  private static void assertProblem(HttpResponse<String> response, int status, String code)
      throws Exception {
    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.headers().firstValue("Content-Type")).contains("application/problem+json");
    JsonNode problem = new ObjectMapper().readTree(response.body());
    assertThat(problem.path("code").asText()).isEqualTo(code);
    assertThat(problem.path("detail").asText()).isNotEmpty();
  }

  private static HttpResponse<String> send(
      HttpClient client, String method, String address, String token) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(address)).method(method, BodyPublishers.noBody());
    if (!token.isEmpty()) {
      request.header("Authorization", "Bearer " + token);
    }
    return client.send(request.build(), BodyHandlers.ofString());
  }

  private static SSLContext trusting(Path certificate) throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    try (InputStream in = Files.newInputStream(certificate)) {
      store.setCertificateEntry(
          "node", CertificateFactory.getInstance("X.509").generateCertificate(in));
    }
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }
}
