package io.actormesh.runtime.link;

import static io.actormesh.runtime.link.LinkContract.awaitOutcome;
import static io.actormesh.runtime.link.LongAwait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.link.frame.CloseReason;
import io.actormesh.runtime.link.frame.FrameType;
import io.actormesh.runtime.link.frame.Hello;
import io.actormesh.runtime.link.frame.Welcome;
import io.actormesh.test.UnusedPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests which connections the handshake accepts or rejects, and the reported reasons. */
class NettyLinkHandshakeTest {

  private final AtomicReference<MembershipGate.CallerStatus> callerStatus =
      new AtomicReference<>(MembershipGate.CallerStatus.KNOWN);
  private final NettyNode server =
      new NettyNode("server", 11, s -> s, (address, incarnation) -> callerStatus());
  private NettyNode client = new NettyNode("client", 12);

  @AfterEach
  void close() {
    client.close();
    server.close();
  }

  @Test
  void rejectsCallerFromDifferentCluster() {
    client.close();
    client =
        new NettyNode(
            "client",
            12,
            s -> LinkSettings.of("other", s.self(), "127.0.0.1").withTimes(NettyNode.TEST_TIMES),
            MembershipGate.allowAll());
    assertRejected(
        server.peer(), "WRONG_CLUSTER", "server is in cluster test", "caller is in cluster other");
  }

  @Test
  void rejectsCallerWithoutCommonVersion() {
    client.close();
    client = new NettyNode("client", 12, s -> s.withVersions(2, 3), MembershipGate.allowAll());
    assertRejected(
        server.peer(), "VERSION_MISMATCH", "server supports 1 to 1", "caller supports 2 to 3");
  }

  @Test
  void negotiatesNewestCommonVersion() throws IOException {
    try (NettyNode node =
        new NettyNode("newer", 13, s -> s.withVersions(1, 5), MembershipGate.allowAll())) {
      assertThat(negotiatedVersion(node, 9)).isEqualTo(5);
      assertThat(negotiatedVersion(node, 3)).isEqualTo(3);
    }
  }

  @Test
  void newerCallerCanCallOlderServer() {
    client.close();
    client = new NettyNode("client", 12, s -> s.withVersions(1, 9), MembershipGate.allowAll());
    awaitOutcome(sendCall(server.peer()), "reply hi");
  }

  @Test
  void rejectsCallerThatExpectsDifferentIncarnation() {
    LinkPeer earlier =
        new LinkPeer("server", "server:1", 10, "127.0.0.1", server.transport().boundPort());
    assertRejected(earlier, "WRONG_INCARNATION", "server is server:1 incarnation 11");
  }

  @Test
  void rejectsStaleIncarnationOfCaller() {
    callerStatus.set(MembershipGate.CallerStatus.WRONG_INCARNATION);
    assertRejected(server.peer(), "WRONG_INCARNATION", "client:1 incarnation 12");
  }

  @Test
  void acceptsCallerOnceItAppearsInMembershipView() {
    callerStatus.set(MembershipGate.CallerStatus.NOT_YET);
    TestCall call = sendCall(server.peer());
    await().until(() -> server.disconnectReasons.size() >= 2);
    assertThat(call.outcomes()).isEmpty();
    assertThat(client.transport().to(server.peer()).state()).isEqualTo(LinkState.CONNECTING);
    callerStatus.set(MembershipGate.CallerStatus.KNOWN);
    awaitOutcome(call, "reply hi");
  }

  @Test
  void callerMissingFromViewFailsAfterConnectTimeout() {
    client.close();
    client = clientWithShortConnectTimeout();
    callerStatus.set(MembershipGate.CallerStatus.NOT_YET);
    awaitOutcome(sendCall(server.peer()), "NOT_CONNECTED not started");
    await().until(() -> client.transport().to(server.peer()).state() == LinkState.DOWN);
  }

  @Test
  void handshakeTimesOutIfServerDoesNotRespond() throws IOException {
    client.close();
    client = clientWithShortConnectTimeout();
    try (ServerSocket unresponsiveServer =
        new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      awaitOutcome(
          sendCall(server.peerAt(unresponsiveServer.getLocalPort())), "NOT_CONNECTED not started");
    }
  }

  @Test
  void callsToClosedPortFailAsNotConnected() throws IOException {
    int unusedPort = UnusedPorts.next();
    awaitOutcome(sendCall(server.peerAt(unusedPort)), "NOT_CONNECTED not started");
    await().until(() -> client.transport().to(server.peerAt(unusedPort)).state() == LinkState.DOWN);
    awaitOutcome(sendCall(server.peerAt(unusedPort)), "NOT_CONNECTED not started");
  }

  @Test
  void connectsToNodeThatStartsLater() {
    int port = server.transport().boundPort();
    server.close();
    LinkPeer peer = server.peerAt(port);
    awaitOutcome(sendCall(peer), "NOT_CONNECTED not started");
    NettyNode restarted =
        new NettyNode("server", 11, s -> s.withPort(port), MembershipGate.allowAll());
    try {
      await().until(() -> client.transport().to(peer).state() == LinkState.UP);
      awaitOutcome(sendCall(peer), "reply hi");
    } finally {
      restarted.close();
    }
  }

  @Test
  void bindFailureNamesAddress() {
    int boundPort = server.transport().boundPort();
    assertThatThrownBy(
            () ->
                new NettyNode("second", 13, s -> s.withPort(boundPort), MembershipGate.allowAll()))
        .isInstanceOf(UncheckedIOException.class)
        .hasMessageContaining("127.0.0.1:" + boundPort);
  }

  @Test
  void rejectsHttpRequestAsProtocolError() throws IOException {
    try (RawPeer peer = RawPeer.dial(server.transport().boundPort())) {
      peer.send(
          (writer, out) ->
              out.writeBytes(
                  "GET / HTTP/1.1\r\n\r\n".getBytes(java.nio.charset.StandardCharsets.US_ASCII)));
      assertThat(peer.expectClose()).isEqualTo(CloseReason.PROTOCOL_ERROR);
    }
  }

  @Test
  void frameBeforeHandshakeIsProtocolError() throws IOException {
    try (RawPeer peer = RawPeer.dial(server.transport().boundPort())) {
      peer.define(0);
      assertThat(peer.expectClose()).isEqualTo(CloseReason.PROTOCOL_ERROR);
    }
  }

  /** Offers the versions 1 to {@code newest} and returns the version that the node selects. */
  private static int negotiatedVersion(NettyNode node, int newest) throws IOException {
    LinkPeer called = node.peer();
    Hello hello =
        new Hello(
            1, newest, "test", "raw", "raw:1", 99, called.nodeAddress(), called.incarnation());
    try (RawPeer peer = RawPeer.dial(node.transport().boundPort())) {
      peer.send((writer, out) -> writer.hello(out, hello));
      return Welcome.read(peer.expect(FrameType.HELLO)).version();
    }
  }

  private MembershipGate.CallerStatus callerStatus() {
    return java.util.Objects.requireNonNull(callerStatus.get());
  }

  private static NettyNode clientWithShortConnectTimeout() {
    return new NettyNode(
        "client",
        12,
        s -> s.withTimes(NettyNode.TEST_TIMES.withConnectTimeout(Duration.ofMillis(300))),
        MembershipGate.allowAll());
  }

  private void assertRejected(LinkPeer peer, String... expectedDetails) {
    awaitOutcome(sendCall(peer), "NOT_CONNECTED not started");
    await().until(() -> client.transport().to(peer).state() == LinkState.DOWN);
    assertThat(client.states).anySatisfy(state -> assertThat(state).contains(expectedDetails));
  }

  private TestCall sendCall(LinkPeer peer) {
    TestCall call = TestCall.echo("hi");
    client.transport().to(peer).send(call);
    return call;
  }
}
