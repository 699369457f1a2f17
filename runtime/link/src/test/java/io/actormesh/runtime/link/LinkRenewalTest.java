package io.actormesh.runtime.link;

import static io.actormesh.runtime.link.LinkContract.awaitOutcome;
import static io.actormesh.runtime.link.LongAwait.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.link.frame.CloseReason;
import io.actormesh.runtime.link.frame.FrameType;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that connections are renewed without losing calls. */
class LinkRenewalTest {

  private final NettyNode server = new NettyNode("server", 11);
  private final NettyNode client =
      new NettyNode(
          "client", 12, LinkRenewalTest::withLongSilenceTimeouts, MembershipGate.allowAll());

  @AfterEach
  void close() {
    client.close();
    server.close();
  }

  @Test
  void inFlightCallsCompleteOnOldConnectionAndNewCallsUseNewConnection() {
    List<InboundCall> receivedCalls = new CopyOnWriteArrayList<>();
    server.handler.setBehavior(
        call -> {
          TestInboundHandler.hold(call);
          receivedCalls.add(call);
        });
    Link link = client.transport().to(server.peer());
    TestCall oldCall = TestCall.echo("old");
    link.send(oldCall);
    await().until(() -> receivedCalls.size() == 1);
    CallingNode old = receivedCalls.get(0).node();

    assertThat(server.transport().renew()).succeedsWithin(Duration.ofSeconds(10));
    server.handler.setBehavior(
        call -> {
          receivedCalls.add(call);
          TestInboundHandler.echo(call);
        });
    await()
        .untilAsserted(
            () -> {
              awaitOutcome(send(link, "new"), "reply new");
              assertThat(receivedCalls.get(receivedCalls.size() - 1).node()).isNotSameAs(old);
            });

    assertThat(oldCall.outcomes()).isEmpty();
    TestInboundHandler.reply(receivedCalls.get(0), "old, answered");
    awaitOutcome(oldCall, "reply old, answered");
    await().until(() -> server.disconnectReasons.size() == 1);
    assertThat(client.states).hasSize(1).allMatch(state -> state.startsWith("UP"));
  }

  @Test
  void renewalUnderLoadLosesNoCalls() {
    Link link = client.transport().to(server.peer());
    List<TestCall> calls = new ArrayList<>();
    awaitOutcome(send(link, "c"), "reply c");
    for (int round = 0; round < 10; round++) {
      var unusedOfCaller = client.transport().renew();
      var unusedOfServer = server.transport().renew();
      int disconnects = server.disconnectReasons.size();
      await()
          .until(
              () -> {
                calls.add(send(link, "c"));
                return server.disconnectReasons.size() > disconnects;
              });
    }
    await().until(() -> LinkContract.allCompleted(calls));
    assertThat(calls).allMatch(call -> call.outcomes().equals(List.of("reply c")));
  }

  @Test
  void linkCarriesMoreCallerNamesThanOneConnectionCanDefine() {
    server.handler.setBehavior(call -> TestInboundHandler.reply(call, call.caller()));
    Link link = client.transport().to(server.peer());
    for (int first = 0; first < 21_000; first += 500) {
      List<TestCall> calls = new ArrayList<>();
      for (int i = first; i < first + 500; i++) {
        calls.add(TestCall.echo("c").from("cluster@east/node-" + i));
        link.send(calls.get(i - first));
      }
      await().pollInterval(Duration.ofMillis(5)).until(() -> LinkContract.allCompleted(calls));
      assertThat(calls).allMatch(call -> call.outcomes().equals(List.of("reply " + call.caller())));
    }
    assertThat(client.states).hasSize(1).allMatch(state -> state.startsWith("UP"));
  }

  @Test
  void failedRenewalKeepsConnectionAndReportsWarning() throws IOException {
    try (ServerSocket serverSocket = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      LinkPeer peer = server.peerAt(serverSocket.getLocalPort());
      Link link = client.transport().to(peer);
      try (RawPeer first = RawPeer.server(serverSocket)) {
        var unused = client.transport().renew();
        try (RawPeer second = RawPeer.accept(serverSocket)) {
          second.send(
              (writer, out) -> writer.close(out, CloseReason.WRONG_CLUSTER, "rejected by test"));
        }
        await().until(() -> !client.transport().warnings().isEmpty());
        assertThat(client.transport().warnings().get(0))
            .contains("server", "old certificates", "rejected by test");
        assertThat(link.state()).isEqualTo(LinkState.UP);
        TestCall call = send(link, "still here");
        long id = first.expect(FrameType.CALL).readLong();
        first.send(
            (writer, out) ->
                writer.refuse(
                    out, id, LoadReport.NONE, 0, 0, Refusal.of(RefusalReason.FAILED, "threw")));
        awaitOutcome(call, "refused FAILED");
      }
    }
  }

  /** Increases the silence timeouts, because a {@link RawPeer} does not respond to PING frames. */
  private static LinkSettings withLongSilenceTimeouts(LinkSettings settings) {
    return settings.withTimes(NettyNode.PATIENT_TIMES);
  }

  private static TestCall send(Link link, String text) {
    TestCall call = TestCall.echo(text);
    link.send(call);
    return call;
  }
}
