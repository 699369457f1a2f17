package io.actormesh.it;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.cluster.ClusterTls;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.tls.CredentialFiles;
import io.actormesh.runtime.tls.Credentials;
import io.actormesh.runtime.tls.ReloadingCredentials;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.cluster.typed.Cluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests nodes and meshctl that have nothing but the secret of their mesh. */
@Tag("extended")
class MeshSecretTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String OLD = PublicMesh.SECRET;
  private static final String NEW = new StringBuilder(OLD).reverse().toString();

  @TempDir Path folder;

  private final List<MeshNode> nodes = new ArrayList<>();

  @AfterEach
  void kill() throws Exception {
    for (MeshNode node : nodes) {
      node.kill().toCompletableFuture().get(30, SECONDS);
    }
  }

  @Test
  void processWithoutTheSecretCannotJoin() throws IOException {
    MeshNode member = start("member", OLD);

    for (MeshNodeBuilder stranger : List.of(builder("laptop", ""), builder("staging", NEW))) {
      stranger.config(ConfigFactory.parseString("actormesh.discovery.join-timeout = 3 s"));
      assertThatThrownBy(stranger::start).hasMessageContaining("MESH_SECRET");
    }

    assertThat(members(member)).isEqualTo(1);
  }

  @Test
  void rotationFailsNoCallAndExcludesANodeThatKeepsTheOldSecret() throws Exception {
    MeshNode host = start("host", OLD);
    MeshNode caller = start("caller", OLD);
    MeshNode leaked = start("leaked", OLD);
    AtomicBoolean calling = new AtomicBoolean(true);
    AtomicInteger calls = new AtomicInteger();
    var client = caller.asService().client(Probe.CONTRACT).withDeadline(TIMEOUT);
    CompletableFuture<Void> load =
        CompletableFuture.runAsync(
            () -> {
              while (calling.get()) {
                var unused = client.<Probe.Served>ask(replyTo -> new Probe.Work(2, replyTo)).join();
                calls.incrementAndGet();
              }
            });

    await().atMost(TIMEOUT).until(() -> calls.get() > 0);
    replace(List.of(OLD, NEW), host, caller, leaked);
    replace(List.of(NEW, OLD), host, caller);
    replace(List.of(NEW), host, caller);

    await().atMost(TIMEOUT).until(() -> members(host) == 2 && members(caller) == 2);
    calling.set(false);
    assertThat(load).succeedsWithin(TIMEOUT);
    assertThat(meshctl(host, NEW, "nodes").out()).contains("host", "caller");
    assertThat(meshctl(host, OLD, "nodes").err()).contains("TLS", "MESH_SECRET");
  }

  @Test
  void secretYieldsTheCertificateAndTheTokenOfTheAdminPort() throws Exception {
    MeshNode node = start("host", OLD);
    Path authority =
        Files.writeString(folder.resolve("ca.pem"), meshctl(node, OLD, "authority").out());
    String token = meshctl(node, OLD, "token").out().strip();
    HttpClient client =
        HttpClient.newBuilder()
            .sslContext(
                Credentials.read(CredentialFiles.ofClient(authority), Instant.now()).context())
            .build();
    var request =
        HttpRequest.newBuilder(URI.create(admin(node) + "/mesh/v1/policies/probe"))
            .PUT(HttpRequest.BodyPublishers.ofString("deadline = 7 s"));

    assertThat(client.send(request.build(), BodyHandlers.discarding()).statusCode()).isEqualTo(401);
    request.header("Authorization", "Bearer " + token);
    assertThat(client.send(request.build(), BodyHandlers.discarding()).statusCode()).isEqualTo(200);
    assertThat(token).doesNotContain(OLD);
    assertThat(meshctl(node, OLD, "check").out()).doesNotContain("CHECK-CERTIFICATE");
  }

  /** Replaces the files of the nodes, and waits until they use them. */
  private void replace(List<String> secrets, MeshNode... changed) throws IOException {
    for (MeshNode node : changed) {
      ReloadingCredentials credentials = ClusterTls.of(node.system().classicSystem()).credentials();
      long before = credentials.reloads();
      Files.move(
          Files.write(folder.resolve("next"), secrets),
          folder.resolve(node.name()),
          StandardCopyOption.ATOMIC_MOVE);
      await().atMost(TIMEOUT).until(() -> credentials.reloads() > before);
    }
  }

  private static int members(MeshNode node) {
    return Cluster.get(node.system()).state().members().size();
  }

  private static CommandRun meshctl(MeshNode node, String secret, String command) {
    return CommandRun.with(Map.of("MESH_SECRET", secret), command, "-a", admin(node));
  }

  private static String admin(MeshNode node) {
    return "https://localhost:" + node.adminPort();
  }

  private MeshNode start(String name, String secret) throws IOException {
    MeshNodeBuilder builder =
        builder(name, secret).config(ConfigFactory.parseString("actormesh.admin.tls = on"));
    if (nodes.isEmpty()) {
      // A singleton needs the lease, whose heartbeats cross the connections that a rotation closes.
      builder.host(Probe.CONTRACT, Placement.single(), () -> Probe.create(name));
    }
    MeshNode node = builder.start();
    nodes.add(node);
    return node;
  }

  private MeshNodeBuilder builder(String name, String secret) throws IOException {
    return MeshNode.builder()
        .config(ConfigFactory.parseString("actormesh.cluster.tls.reload-interval = 100 ms"))
        .environment(
            Map.of(
                "MESH_NODE",
                name,
                "MESH_PORT",
                "0",
                "MESH_HTTP_PORT",
                "",
                "MESH_ADMIN_PORT",
                "0",
                "MESH_SECRET_FILE",
                secret.isEmpty() ? "" : Files.writeString(folder.resolve(name), secret).toString(),
                "MESH_SEEDS",
                nodes.isEmpty() ? "" : "127.0.0.1:" + nodes.get(0).clusterPort()));
  }
}
