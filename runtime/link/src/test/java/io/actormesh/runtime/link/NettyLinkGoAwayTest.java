package io.actormesh.runtime.link;

import static io.actormesh.runtime.link.LinkContract.awaitOutcome;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.link.frame.CloseReason;
import io.actormesh.runtime.link.frame.FrameType;
import io.actormesh.test.UnusedPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that a node shuts down gracefully without losing calls. */
class NettyLinkGoAwayTest {

  private final NettyNode server = new NettyNode("server", 11);
  private final NettyNode client = new NettyNode("client", 12);

  @AfterEach
  void close() {
    client.close();
    server.close();
  }

  @Test
  void callsAboveTheLastAcceptedIdAreNotStarted() throws IOException {
    try (ServerSocket serverSocket = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      LinkPeer peer = server.peerAt(serverSocket.getLocalPort());
      List<TestCall> calls = IntStream.range(0, 3).mapToObj(i -> TestCall.echo("x")).toList();
      calls.forEach(call -> client.transport().to(peer).send(call));
      try (RawPeer leaving = RawPeer.server(serverSocket)) {
        long first = leaving.expect(FrameType.CALL).readLong();
        leaving.send((writer, out) -> writer.goAway(out, first, CloseReason.DRAINING));
        awaitOutcome(calls.get(1), "CLOSED not started");
        awaitOutcome(calls.get(2), "CLOSED not started");
        assertThat(calls.get(0).outcomes()).isEmpty();
        assertThat(client.transport().to(peer).state()).isEqualTo(LinkState.DRAINING);
        leaving.send(
            (writer, out) ->
                writer.refuse(
                    out, first, LoadReport.NONE, 0, 0, Refusal.of(RefusalReason.FAILED, "threw")));
        awaitOutcome(calls.get(0), "refused FAILED");
        leaving.expect(FrameType.CLOSE);
      }
    }
  }

  @Test
  void drainingNodeRejectsNewConnections() {
    assertThat(server.transport().drain()).succeedsWithin(Duration.ofSeconds(10));
    TestCall call = TestCall.echo("x");
    client.transport().to(server.peer()).send(call);
    awaitOutcome(call, "NOT_CONNECTED not started");
    assertThat(client.states).anyMatch(state -> state.contains("DRAINING"));
  }

  @Test
  void closeReleasesPortImmediately() throws IOException {
    for (int i = 0; i < 20; i++) {
      int port = UnusedPorts.next();
      try (NettyNode leaving =
          new NettyNode(
              "leaving", 13, settings -> settings.withPort(port), MembershipGate.allowAll())) {
        assertThat(leaving.transport().close(Duration.ZERO)).succeedsWithin(Duration.ofSeconds(10));
        try (ServerSocket next = new ServerSocket(port, 5, InetAddress.getLoopbackAddress())) {
          assertThat(next.getLocalPort()).isEqualTo(port);
        }
      }
    }
  }
}
