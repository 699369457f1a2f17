package io.actormesh.runtime.node;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.cluster.ClusterTls;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.node.Greeter.Greet;
import io.actormesh.runtime.node.Greeter.Greeting;
import io.actormesh.runtime.tls.CredentialFiles;
import io.actormesh.runtime.tls.Credentials;
import io.actormesh.test.OpenSsl;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests nodes that authenticate each other with mutual TLS. */
@Tag("full")
class SecuredMeshTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir private static Path folder;
  private static OpenSsl openssl;

  private final List<MeshNode> nodes = new ArrayList<>();

  @BeforeAll
  static void createCertificates() throws Exception {
    openssl = OpenSsl.in(folder);
    openssl.authority("old");
    openssl.authority("new");
    openssl.signed("old", "first", "/CN=first", "subjectAltName=DNS:shop");
    openssl.signed("new", "second", "/CN=second", "subjectAltName=DNS:shop");
    openssl.run("cat old.pem new.pem > both.pem");
  }

  @AfterEach
  void kill() throws Exception {
    for (MeshNode node : nodes) {
      node.kill().toCompletableFuture().get(30, SECONDS);
    }
  }

  @Test
  void caRotationUnderLoadLosesNoCalls() throws Exception {
    installCertificate("first");
    openssl.replace("authorities.pem", "old.pem");
    MeshNode callee = start("callee", "");
    MeshNode caller = start("caller", "127.0.0.1:" + callee.clusterPort());
    ServiceClient<Greeter.Command> client = caller.asService().client(Greeter.CONTRACT);
    // Retry until a call succeeds, because the first TLS handshake in a JVM can take longer than
    // the call's deadline.
    await().atMost(TIMEOUT).ignoreExceptions().until(() -> greet(client).join() != null);
    Deque<CompletableFuture<Greeting>> calls = new ConcurrentLinkedDeque<>(List.of(greet(client)));
    ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();
    var unused =
        load.scheduleWithFixedDelay(
            () -> {
              // Only one call is in flight at a time, to avoid overloading a busy machine.
              if (calls.getLast().isDone()) {
                calls.add(greet(client));
              }
            },
            0,
            2,
            MILLISECONDS);

    openssl.replace("authorities.pem", "both.pem");
    awaitReloads(1);
    installCertificate("second");
    awaitReloads(2);
    openssl.replace("authorities.pem", "new.pem");
    awaitReloads(3);

    for (MeshNode node : nodes) {
      assertThat(certificateSubject(node.clusterPort())).isEqualTo("CN=second");
      assertThat(certificateSubject(node.linkPort())).isEqualTo("CN=second");
    }
    assertThat(readiness(caller)).contains("ready").doesNotContain("cluster-tls");
    load.shutdown();
    assertThat(load.awaitTermination(30, SECONDS)).isTrue();
    assertThat(calls).isNotEmpty().allSatisfy(SecuredMeshTest::assertSucceeds);
  }

  @Test
  void invalidCertificateFileFailsStartWithSettingAndReason() throws Exception {
    installCertificate("first");
    Files.writeString(openssl.file("own.pem"), "");
    openssl.replace("authorities.pem", "old.pem");

    assertThatThrownBy(() -> start("alone", ""))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining("actormesh.cluster.tls.certificate-file")
        .hasMessageContaining("own.pem is empty");
  }

  private static CompletableFuture<Greeting> greet(ServiceClient<Greeter.Command> client) {
    return client.ask(replyTo -> new Greet("Ann", replyTo));
  }

  private static void assertSucceeds(CompletionStage<Greeting> call) {
    assertThat(call).succeedsWithin(TIMEOUT).isEqualTo(new Greeting("Hello, Ann!"));
  }

  /**
   * Waits until both nodes have reloaded their credentials at least {@code times} times and are
   * using the current files.
   */
  private void awaitReloads(int times) {
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(10))
        .until(
            () ->
                nodes.stream()
                    .map(node -> ClusterTls.of(node.system().classicSystem()).credentials())
                    .allMatch(files -> files.reloads() >= times && !files.isStale()));
  }

  private static String readiness(MeshNode node) throws Exception {
    URI probe = URI.create("http://127.0.0.1:" + node.adminPort() + "/health/ready");
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(probe).build(), BodyHandlers.ofString())
        .body();
  }

  private static void installCertificate(String name) throws Exception {
    openssl.replace("own.key", name + ".key");
    openssl.replace("own.pem", name + ".pem");
  }

  /** Returns the subject of the certificate that a port presents to new connections. */
  private static String certificateSubject(int port) throws Exception {
    Credentials client =
        Credentials.read(
            CredentialFiles.ofNode(
                openssl.file("second.pem"), openssl.file("second.key"), openssl.file("both.pem")),
            Instant.now());
    try (SSLSocket socket =
        (SSLSocket) client.context().getSocketFactory().createSocket("127.0.0.1", port)) {
      socket.startHandshake();
      return ((X509Certificate) socket.getSession().getPeerCertificates()[0])
          .getSubjectX500Principal()
          .getName();
    }
  }

  private MeshNode start(String name, String seeds) {
    String tls =
        """
        actormesh.cluster.profile = fast
        actormesh.services.default.deadline = 20 s
        actormesh.cluster.tls {
          enabled = on, reload-interval = 100 ms, warn-before = 0 s
          key-file = "FOLDER/own.key", certificate-file = "FOLDER/own.pem"
          authority-file = "FOLDER/authorities.pem"
        }
        """
            .replace("FOLDER", folder.toString());
    MeshNodeBuilder builder =
        MeshNode.builder()
            .environment(
                Map.of(
                    "MESH_NODE", name,
                    "MESH_PORT", "0",
                    "MESH_HTTP_PORT", "",
                    "MESH_ADMIN_PORT", "0",
                    "MESH_SEEDS", seeds))
            .config(ConfigFactory.load(ConfigFactory.parseString(tls)));
    MeshNode node =
        (seeds.isEmpty() ? builder.host(Greeter.CONTRACT, Greeter::create) : builder).start();
    nodes.add(node);
    return node;
  }
}
