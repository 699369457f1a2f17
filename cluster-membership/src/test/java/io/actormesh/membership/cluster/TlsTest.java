package io.actormesh.membership.cluster;

import static io.actormesh.membership.cluster.TestNode.offering;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.membership.formation.settings.FormationMethod;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.runtime.tls.CredentialFiles;
import io.actormesh.runtime.tls.Credentials;
import io.actormesh.runtime.tls.NodeIdentities;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.OpenSsl;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
class TlsTest {

  @TempDir private static Path folder;
  private static OpenSsl openssl;

  /** Creates certificates issued by an old and a new CA, as during a CA rotation. */
  @BeforeAll
  static void createCertificates() throws Exception {
    openssl = OpenSsl.in(folder);
    openssl.authority("old");
    openssl.authority("new");
    openssl.signed("old", "rsa", OpenSsl.RSA, "/CN=mesh", "");
    openssl.signed("new", "middle", OpenSsl.EC, "/CN=middle", "basicConstraints=CA:true");
    openssl.signed("middle", "ec", OpenSsl.EC, "/CN=node-2", "subjectAltName=DNS:mesh");
    openssl.signed("new", "stranger", OpenSsl.EC, "/CN=elsewhere", "");
    openssl.run(
        """
        cat old.pem new.pem > authorities.pem
        cat middle.pem >> ec.pem
        openssl rsa -in rsa.key -traditional -out rsa.pkcs1
        mv rsa.pkcs1 rsa.key
        """);
  }

  @Test
  void nodesWithDifferentKeyTypesAndCasJoinButUntrustedNodesAreRejected() {
    try (CapturedLogs log = CapturedLogs.of(RefusedPeers.class).start();
        TestNode first = tlsNode("first", "rsa");
        TestNode second = tlsNode("second", "ec");
        TestNode plain = TestNode.create("plain");
        TestNode foreignNode = tlsNode("stranger", "stranger")) {
      FormationMethod seeds = FormationMethod.seeds(List.of(first.address));
      TestNode.join(first.start(seeds));
      Membership member = second.start(seeds);
      TestNode.join(member);
      assertThat(TestNode.await(member.registry().publish(offering("safe"))).confirmedBy())
          .containsExactlyInAnyOrder(first.id(), second.id());

      Duration joinTimeout = Duration.ofSeconds(2);
      for (var join :
          List.of(
              plain.start(seeds, joinTimeout).join(),
              foreignNode.start(seeds, joinTimeout).join())) {
        assertThat(join)
            .failsWithin(TestNode.TIMEOUT)
            .withThrowableThat()
            .withMessageContaining("no response from");
      }
      assertThat(log.messages())
          .anySatisfy(
              line ->
                  assertThat(line)
                      .contains(
                          "CN=mesh",
                          "none of its names [mesh]",
                          "this node's certificate [elsewhere]"));
    }
  }

  @Tag("full")
  @Test
  void renewedCertificateIsPresentedToNewConnections() throws Exception {
    openssl.replace("own.pem", "rsa.pem");
    openssl.replace("own.key", "rsa.key");
    try (TestNode node = tlsNode("renewed", "own")) {
      assertThat(presentedSubject(node.address)).isEqualTo("CN=mesh");

      openssl.replace("own.key", "ec.key");
      openssl.replace("own.pem", "ec.pem");

      await()
          .atMost(TestNode.TIMEOUT)
          .untilAsserted(() -> assertThat(presentedSubject(node.address)).isEqualTo("CN=node-2"));
    }
  }

  /** Returns the subject of the certificate that the node presents on its cluster port. */
  private static String presentedSubject(HostPort address) throws Exception {
    Credentials client =
        Credentials.read(
            CredentialFiles.ofNode(
                openssl.file("ec.pem"), openssl.file("ec.key"), openssl.file("authorities.pem")),
            Instant.now());
    try (SSLSocket socket =
        (SSLSocket)
            client.context().getSocketFactory().createSocket(address.host(), address.port())) {
      socket.startHandshake();
      return ((X509Certificate) socket.getSession().getPeerCertificates()[0])
          .getSubjectX500Principal()
          .getName();
    } catch (IOException closed) {
      throw new AssertionError(closed);
    }
  }

  private static TestNode tlsNode(String node, String name) {
    ClusterSettings defaults = ClusterSettings.forTests();
    var files =
        CredentialFiles.ofNode(
            openssl.file(name + ".pem"),
            openssl.file(name + ".key"),
            openssl.file("authorities.pem"));
    var settings =
        new ClusterSettings(
            defaults.address(),
            defaults.version(),
            defaults.splitBrain(),
            defaults.heartbeatInterval(),
            defaults.acceptablePause(),
            defaults.seedTimeout(),
            defaults.drainTimeout(),
            defaults.maxFrameBytes(),
            true,
            defaults.exitJvm(),
            defaults.profile());
    return TestNode.create(
        node,
        ClusterConfig.of(settings).root().render(),
        ActorSystemSetup.create(
            new TlsSetup(
                files, Duration.ofMillis(100), Duration.ofDays(1), new NodeIdentities(List.of()))));
  }
}
