package io.actormesh.runtime.link;

import static io.actormesh.runtime.link.LinkContract.awaitOutcome;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the calls to a peer that stops responding, with the default timeouts. */
class StalledLinkTest {

  private final NettyNode server = node("server", 11);
  private final NettyNode client = node("client", 12);
  private final TcpProxy proxy = new TcpProxy(server.transport().boundPort());
  private final Link link = client.transport().to(server.peerAt(proxy.port()));
  private final List<String> received = new CopyOnWriteArrayList<>();
  private final TestCall started = TestCall.echo("started");

  private static NettyNode node(String name, long incarnation) {
    return new NettyNode(
        name, incarnation, s -> s.withTimes(LinkTimes.DEFAULT), MembershipGate.allowAll());
  }

  @BeforeEach
  void startCall() {
    server.handler.setBehavior(call -> received.add(TestInboundHandler.text(call)));
    await().until(() -> link.state() == LinkState.UP);
    link.send(started);
    await().until(() -> received.size() == 1);
  }

  @AfterEach
  void close() {
    proxy.close();
    client.close();
    server.close();
  }

  @Test
  void callsSurvivePauseAndKeepTheirOrder() {
    stall();
    link.send(TestCall.echo("first"));
    link.send(TestCall.echo("second"));

    proxy.blackHole(false);
    TestInboundHandler.reply(server.handler.calls().get(0), "late");

    awaitOutcome(started, "reply late");
    await().untilAsserted(() -> assertThat(received).endsWith("first", "second"));
    assertThat(client.disconnectReasons).isEmpty();
  }

  @Test
  void unreachablePeerFailsSentCallsAndLeavesNewCallsUnstarted() {
    stall();
    // The deadline precedes the link's own timeout, which therefore cannot make this test pass.
    TestCall held = TestCall.echo("held", Duration.ofSeconds(5));
    link.send(held);

    link.setPeerUnreachable(true);

    awaitOutcome(started, "SILENT may have run");
    awaitOutcome(held, "NOT_CONNECTED not started");
  }

  @Test
  void heldCallExpiresAsUnstarted() {
    stall();
    TestCall held = TestCall.echo("held", Duration.ofMillis(100));
    link.send(held);

    awaitOutcome(held, "DEADLINE not started");
  }

  @Test
  void unreachablePeerThatStillRespondsKeepsItsCalls() {
    link.setPeerUnreachable(true);
    await().during(Duration.ofMillis(300)).until(() -> started.outcomes().isEmpty());

    TestInboundHandler.reply(server.handler.calls().get(0), "done");
    awaitOutcome(started, "reply done");
  }

  /** Holds back all data until the link has abandoned a call that can fail over. */
  private void stall() {
    TestCall repeatable = TestCall.echo("repeatable").withAnotherEndpoint();
    link.send(repeatable);
    await().until(() -> received.size() == 2);
    proxy.blackHole(true);
    awaitOutcome(repeatable, "SILENT may have run");
    assertThat(started.outcomes()).isEmpty();
  }
}
