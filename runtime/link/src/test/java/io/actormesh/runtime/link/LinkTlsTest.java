package io.actormesh.runtime.link;

import static io.actormesh.runtime.link.LinkContract.awaitOutcome;
import static io.actormesh.runtime.link.LongAwait.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.tls.ReloadingCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests mutual TLS: only peers with a certificate from the trusted CA can connect. */
class LinkTlsTest {

  @TempDir static Path folder;

  private static Certificates clusterCerts;
  private static Certificates foreignCerts;

  @BeforeAll
  static void createCertificates() throws IOException, InterruptedException {
    clusterCerts = Certificates.create(Files.createDirectory(folder.resolve("ours")));
    foreignCerts = Certificates.create(Files.createDirectory(folder.resolve("theirs")));
  }

  @Test
  void nodesWithSameCaCanCommunicate() throws Exception {
    try (NettyNode server = node("server", 11, clusterCerts.tls());
        NettyNode client = node("client", 12, clusterCerts.tls())) {
      TestCall small = TestCall.echo("secret");
      TestCall large = TestCall.large(500_000);
      client.transport().to(server.peer()).send(small);
      client.transport().to(server.peer()).send(large);
      awaitOutcome(small, "reply secret");
      awaitOutcome(large, "reply 500000 bytes");
      assertThat(Arrays.equals(large.reply(), large.message())).isTrue();
    }
  }

  @Test
  void onlyCallsWithoutAnotherEndpointWaitForHandshakeWithDistantNode() throws Exception {
    LinkTls tls = clusterCerts.tls();
    UnaryOperator<LinkSettings> defaults = s -> s.withTls(tls).withTimes(LinkTimes.DEFAULT);
    try (NettyNode server = new NettyNode("server", 11, defaults, MembershipGate.allowAll());
        NettyNode client = new NettyNode("client", 12, defaults, MembershipGate.allowAll());
        TcpProxy ocean = new TcpProxy(server.peer().linkPort(), Duration.ofMillis(400))) {
      Link link = client.transport().to(server.peerAt(ocean.port()));
      TestCall leaving = TestCall.echo("leaving").withAnotherEndpoint();
      TestCall early = TestCall.echo("early");
      link.send(leaving);
      link.send(early);

      // TCP, TLS and HELLO take at least three round trips, which exceeds 1 s.
      awaitOutcome(leaving, "NOT_CONNECTED not started");
      TestCall late = TestCall.echo("late");
      link.send(late);

      awaitOutcome(early, "reply early");
      awaitOutcome(late, "reply late");
      assertThat(client.states)
          .startsWith("SILENT: the handshake has not completed yet", "UP: connected");
    }
  }

  @Test
  void callerWithDifferentCaCannotConnect() throws Exception {
    try (NettyNode server = node("server", 11, clusterCerts.tls());
        NettyNode client = node("client", 12, foreignCerts.tls())) {
      assertConnectionFails(server, client);
    }
  }

  @Test
  void serverRejectsUntrustedClientCertificate() throws Exception {
    try (NettyNode server = node("server", 11, clusterCerts.tls());
        NettyNode client = node("client", 12, foreignCerts.trusting(clusterCerts))) {
      assertConnectionFails(server, client);
      assertThat(server.handler.calls()).isEmpty();
    }
  }

  @Test
  void serverRejectsPlaintextCaller() throws Exception {
    try (NettyNode server = node("server", 11, clusterCerts.tls());
        NettyNode client = new NettyNode("client", 12)) {
      assertConnectionFails(server, client);
    }
  }

  @Test
  void tlsCallerCannotConnectToPlaintextServer() throws Exception {
    try (NettyNode server = new NettyNode("server", 11);
        NettyNode client = node("client", 12, clusterCerts.tls())) {
      assertConnectionFails(server, client);
    }
  }

  @Test
  void invalidCertificateFileIsReportedAndPreviousCertificateStaysInUse(@TempDir Path own)
      throws Exception {
    ReloadingCredentials credentials = clusterCerts.copyTo(own).load();
    try (NettyNode server = node("server", 11, Certificates.tls(credentials));
        NettyNode client = node("client", 12, clusterCerts.tls())) {
      Files.writeString(own.resolve("node.pem"), "not a certificate");
      reload(credentials);

      assertThat(credentials.warnings()).anyMatch(warning -> warning.contains("node.pem"));
      assertCallSucceeds(server, client);
    }
  }

  @Test
  void newConnectionsUseReloadedCertificateAndCa(@TempDir Path own) throws Exception {
    ReloadingCredentials credentials = clusterCerts.copyTo(own).load();
    try (NettyNode server = node("server", 11, Certificates.tls(credentials));
        NettyNode outdated = node("outdated", 12, clusterCerts.tls());
        NettyNode renewed = node("renewed", 13, foreignCerts.tls())) {
      foreignCerts.copyTo(own);
      reload(credentials);

      assertCallSucceeds(server, renewed);
      assertConnectionFails(server, outdated);
    }
  }

  @Test
  void openConnectionStartsNoCallAfterItsAuthorityIsRemoved(@TempDir Path own) throws Exception {
    ReloadingCredentials credentials = clusterCerts.copyTo(own).load();
    try (NettyNode server = node("server", 11, Certificates.tls(credentials));
        NettyNode outdated = node("outdated", 12, clusterCerts.tls())) {
      assertCallSucceeds(server, outdated);
      foreignCerts.copyTo(own);
      reload(credentials);
      server.transport().renew().toCompletableFuture().join();

      TestCall call = TestCall.echo("hello");
      outdated.transport().to(server.peer()).send(call);

      await().until(() -> !call.outcomes().isEmpty());
      assertThat(call.outcomes().get(0)).endsWith("not started");
    }
  }

  private static void reload(ReloadingCredentials credentials) {
    // Changed files are loaded only after two polls have seen the same content.
    credentials.refresh();
    credentials.refresh();
  }

  private static void assertCallSucceeds(NettyNode server, NettyNode client) {
    TestCall call = TestCall.echo("hello");
    client.transport().to(server.peer()).send(call);
    awaitOutcome(call, "reply hello");
  }

  private static void assertConnectionFails(NettyNode server, NettyNode client) {
    TestCall call = TestCall.echo("hello");
    client.transport().to(server.peer()).send(call);
    await().until(() -> !call.outcomes().isEmpty());
    assertThat(call.outcomes().get(0)).isEqualTo("NOT_CONNECTED not started");
  }

  private static NettyNode node(String name, long incarnation, LinkTls tls) {
    return new NettyNode(name, incarnation, s -> s.withTls(tls), MembershipGate.allowAll());
  }
}
