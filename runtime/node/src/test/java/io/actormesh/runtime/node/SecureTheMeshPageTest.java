package io.actormesh.runtime.node;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.Greeter.Greet;
import io.actormesh.runtime.node.Greeter.Greeting;
import io.actormesh.test.OpenSsl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands and settings of {@code docs/how-to/secure-the-mesh.md} verbatim. */
@Tag("full")
class SecureTheMeshPageTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final ServiceContract<Greeter.Command> LEDGER =
      ServiceContract.of("ledger", Greeter.Command.class);

  @TempDir private Path folder;
  private final List<MeshNode> nodes = new ArrayList<>();
  private OpenSsl openssl;

  @BeforeEach
  void createCertificates() throws Exception {
    openssl = OpenSsl.in(folder);
    openssl.run(blocks("bash").get(0));
  }

  @AfterEach
  void kill() throws Exception {
    for (MeshNode node : nodes) {
      node.kill().toCompletableFuture().get(30, SECONDS);
    }
  }

  @Test
  void rejectsUnauthenticatedPeersAndEnforcesCertificateIdentities() throws Exception {
    String settings = blocks("hocon").get(0);
    String identities = blocks("hocon").get(1);
    MeshNode greeter = start("greeter-1", "", settings + identities, Greeter.CONTRACT);
    String unauthenticatedProbe = blocks("bash").get(1);
    for (int port : List.of(greeter.clusterPort(), greeter.linkPort())) {
      // The command is retried because the first handshake can exceed its timeout on a busy
      // machine.
      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () -> openssl.run(unauthenticatedProbe.replace("7355", String.valueOf(port))));
    }

    // This node is configured without the identities setting. Its certificate authorizes neither
    // its node name nor the service that it hosts.
    String desk = settings.replace("greeter", "desk");
    MeshNode unauthorized = start("billing", "127.0.0.1:" + greeter.clusterPort(), desk, LEDGER);
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () ->
                assertThat(failure(unauthorized.asService().client(Greeter.CONTRACT)))
                    .contains("MESH-FORBIDDEN", "billing is not allowed to call greeter/greet")
                    .contains("spiffe://shop/desk", "authorized for [desk*] and an ingress"));
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () ->
                assertThat(failure(greeter.asService().client(LEDGER)))
                    .contains("MESH-NO-ROUTE", "is not allowed to host ledger: its certificate"));

    assertThatThrownBy(() -> start("desk-1", "", desk + identities, LEDGER))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining("this node hosts ledger, but its certificate");
  }

  private static String failure(ServiceClient<Greeter.Command> client) {
    CompletableFuture<Greeting> call = client.ask(replyTo -> new Greet("Ann", replyTo));
    return call.handle((greeting, failure) -> String.valueOf(failure)).join();
  }

  private MeshNode start(
      String name, String seeds, String settings, ServiceContract<Greeter.Command> hosted) {
    String text =
        settings.replace("/etc/mesh", folder.toString()) + "\nactormesh.cluster.profile = fast\n";
    MeshNode node =
        MeshNode.builder()
            .environment(
                Map.of(
                    "MESH_NODE", name,
                    "MESH_PORT", "0",
                    "MESH_HTTP_PORT", "",
                    "MESH_ADMIN_PORT", "0",
                    "MESH_SEEDS", seeds))
            .config(ConfigFactory.load(ConfigFactory.parseString(text)))
            .host(hosted, Greeter::create)
            .start();
    nodes.add(node);
    return node;
  }

  private static List<String> blocks(String language) throws IOException {
    Path page = Path.of("docs", "how-to", "secure-the-mesh.md");
    String text = Files.readString(Files.exists(page) ? page : Path.of("../..").resolve(page));
    Matcher blocks = Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL).matcher(text);
    return blocks.results().map(block -> block.group(1)).toList();
  }
}
