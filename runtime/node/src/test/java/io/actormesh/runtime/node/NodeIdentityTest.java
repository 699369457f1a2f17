package io.actormesh.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.node.Greeter.Greet;
import io.actormesh.runtime.node.Greeter.Greeting;
import io.actormesh.test.OpenSsl;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests certificate-based node authorization while the certificates are being replaced. */
@Tag("full")
class NodeIdentityTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /**
   * The setting that maps certificates to the services that they authorize. A node without this
   * setting can still join the cluster, but the other nodes apply the mapping to its certificate.
   */
  private static final String IDENTITIES =
      """
      actormesh.cluster.tls.identities = [
        { certificate = "spiffe://shop/greeter", services = ["greeter*"] }
        { certificate = "spiffe://shop/desk", services = ["desk*"] }
        { certificate = shop }
      ]
      """;

  @TempDir private Path folder;
  private final List<MeshNode> nodes = new ArrayList<>();
  private OpenSsl openssl;

  @BeforeEach
  void createCertificates() throws Exception {
    openssl = OpenSsl.in(folder);
    openssl.authority("authority");
    for (String service : List.of("greeter", "desk")) {
      String names = "subjectAltName=DNS:shop,URI:spiffe://shop/" + service;
      openssl.signed("authority", service, "/CN=node", names);
    }
    openssl.signed("authority", "plain", "/CN=node", "subjectAltName=DNS:shop");
  }

  @AfterEach
  void kill() throws Exception {
    for (MeshNode node : nodes) {
      node.kill().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }
  }

  @Test
  void hostingAndCallingPermissionsFollowReloadedCertificate() throws Exception {
    start("greeter-1", "greeter", IDENTITIES, true);
    // This node lacks the IDENTITIES setting, so it can start and advertise a service that its
    // certificate does not authorize.
    start("greeter-2", "plain", "", true);
    MeshNode desk = start("desk-1", "desk", IDENTITIES, false);
    ServiceClient<Greeter.Command> client = desk.asService().client(Greeter.CONTRACT);
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> {
              // The link to greeter-2 is opened by the first call that is routed there.
              var unused = callOutcome(client);
              assertThat(readiness(desk))
                  .contains(
                      "cluster-tls",
                      "greeter-2",
                      "is not allowed to host greeter: its certificate");
            });
    for (int i = 0; i < 50; i++) {
      assertThat(callOutcome(client)).isEqualTo("greeter-1");
    }

    installCertificate("greeter-2", "greeter");
    await().atMost(TIMEOUT).until(() -> callOutcome(client).equals("greeter-2"));
    await().atMost(TIMEOUT).until(() -> !readiness(desk).contains("greeter-2"));

    // After the caller switches to a certificate that authorizes no service, every node with the
    // IDENTITIES setting rejects its calls.
    installCertificate("desk-1", "plain");
    await().atMost(TIMEOUT).until(() -> callOutcome(client).contains("MESH-FORBIDDEN"));
    assertThat(firstRejection(client))
        .contains(
            "node desk-1 is not allowed to call greeter/greet",
            "[node, shop] is authorized for no service");

    installCertificate("desk-1", "desk");
    await().atMost(TIMEOUT).until(() -> callOutcome(client).equals("greeter-1"));
  }

  /** Makes a call and returns the name of the node that replied, or the failure as a string. */
  private static String callOutcome(ServiceClient<Greeter.Command> client) {
    CompletableFuture<Greeting> call = client.ask(replyTo -> new Greet("Ann", replyTo));
    return call.handle((greeting, failure) -> failure == null ? greeting.text() : "" + failure)
        .join();
  }

  /**
   * Sends calls until one is rejected, and returns that failure. Several calls may be needed,
   * because only greeter-1 rejects unauthorized callers.
   */
  private static String firstRejection(ServiceClient<Greeter.Command> client) {
    return Stream.generate(() -> callOutcome(client))
        .limit(1000)
        .filter(outcome -> !outcome.startsWith("greeter"))
        .findFirst()
        .orElse("");
  }

  private static String readiness(MeshNode node) throws Exception {
    URI probe = URI.create("http://127.0.0.1:" + node.adminPort() + "/health/ready");
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(probe).build(), BodyHandlers.ofString())
        .body();
  }

  /** Replaces the certificate files of a node, which may be running. */
  private void installCertificate(String node, String certificate) throws Exception {
    openssl.replace(node + ".node.key", certificate + ".key");
    openssl.replace(node + ".node.pem", certificate + ".pem");
  }

  private MeshNode start(String name, String certificate, String identities, boolean hostsGreeter)
      throws Exception {
    installCertificate(name, certificate);
    String settings =
        """
        actormesh.cluster.profile = fast
        actormesh.services.default { deadline = 20 s, max-attempts = 1 }
        actormesh.cluster.tls {
          enabled = on, reload-interval = 100 ms, warn-before = 0 s
          key-file = "FOLDER/NODE.node.key", certificate-file = "FOLDER/NODE.node.pem"
          authority-file = "FOLDER/authority.pem"
        }
        """
            .replace("FOLDER", folder.toString())
            .replace("NODE", name);
    MeshNodeBuilder builder =
        MeshNode.builder()
            .environment(
                Map.of(
                    "MESH_NODE", name,
                    "MESH_PORT", "0",
                    "MESH_HTTP_PORT", "",
                    "MESH_ADMIN_PORT", "0",
                    "MESH_SEEDS", nodes.isEmpty() ? "" : "127.0.0.1:" + nodes.get(0).clusterPort()))
            .config(ConfigFactory.load(ConfigFactory.parseString(settings + identities)));
    MeshNode node =
        (hostsGreeter ? builder.host(Greeter.CONTRACT, () -> replyWithNodeName(name)) : builder)
            .start();
    nodes.add(node);
    return node;
  }

  /** Returns a behavior that replies with the name of its node. */
  private static Behavior<Greeter.Command> replyWithNodeName(String node) {
    return Behaviors.receive(Greeter.Command.class)
        .onMessage(
            Greet.class,
            greet -> {
              greet.replyTo().tell(new Greeting(node));
              return Behaviors.same();
            })
        .build();
  }
}
