package io.actormesh.runtime.link;

import static io.actormesh.runtime.link.LongAwait.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.call.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Runs the link contract tests on the in-memory network, and tests the network's fault injection.
 */
class InMemoryLinkContractTest extends LinkContract {

  private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
  private final InMemoryLinkNetwork network = new InMemoryLinkNetwork(executor, Ticker.system());
  private final TestInboundHandler serverHandler = new TestInboundHandler();
  private final List<LinkState> states = new CopyOnWriteArrayList<>();
  private final LinkPeer server = new LinkPeer("server", "server:1", 11, "memory", 1);
  private final LinkPeer client = new LinkPeer("client", "client:1", 12, "memory", 2);
  private final LinkTransport serverTransport = join(server, serverHandler);
  private final LinkTransport clientTransport = join(client, call -> {});

  private LinkTransport join(LinkPeer self, InboundHandler handler) {
    LinkSettings settings =
        LinkSettings.of("test", () -> self, "memory").withTimes(NettyNode.TEST_TIMES);
    return network.join(
        settings,
        MembershipGate.allowAll(),
        handler,
        (peer, before, now, reason) -> states.add(now));
  }

  @AfterEach
  void close() {
    executor.shutdownNow();
  }

  @Override
  TestInboundHandler serverHandler() {
    return serverHandler;
  }

  @Override
  Link link() {
    return clientTransport.to(server);
  }

  @Override
  LinkTransport serverTransport() {
    return serverTransport;
  }

  @Override
  LinkTransport clientTransport() {
    return clientTransport;
  }

  @Override
  LinkPeer serverPeer() {
    return server;
  }

  @Override
  void breakConnections() {
    network.breakConnections("server:1");
  }

  @Test
  void silencedNodeIsMarkedSilentAndThenFailsInFlightCalls() {
    serverHandler.setBehavior(TestInboundHandler::hold);
    TestCall call = send(TestCall.echo("x"));
    await().until(() -> serverHandler.calls().size() == 1);
    network.silence("server:1", true);
    await().until(() -> states.contains(LinkState.SILENT));
    awaitOutcome(call, "SILENT may have run");
    network.silence("server:1", false);
    await().until(() -> link().state() == LinkState.UP);
  }

  @Test
  void killedNodeIsUnreachable() {
    warmUp();
    network.kill("server:1");
    await().until(() -> link().state() == LinkState.DOWN);
    awaitOutcome(send(TestCall.echo("x")), "NOT_CONNECTED not started");
  }

  @Test
  void delayAppliesInBothDirections() {
    warmUp();
    network.delay(Duration.ofMillis(100));
    long before = Ticker.system().nowNanos();
    awaitOutcome(send(TestCall.echo("x")), "reply x");
    assertThat(Duration.ofNanos(Ticker.system().nowNanos() - before))
        .isGreaterThanOrEqualTo(Duration.ofMillis(200));
  }
}
