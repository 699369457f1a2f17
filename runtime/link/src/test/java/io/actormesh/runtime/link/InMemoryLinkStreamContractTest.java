package io.actormesh.runtime.link;

import io.actormesh.runtime.call.Ticker;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;

/** Runs the stream contract tests on the in-memory network. */
class InMemoryLinkStreamContractTest extends LinkStreamContract {

  private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
  private final InMemoryLinkNetwork network = new InMemoryLinkNetwork(executor, Ticker.system());
  private final TestInboundHandler serverHandler = new TestInboundHandler();
  private final LinkPeer server = new LinkPeer("server", "server:1", 11, "memory", 1);
  private final LinkPeer client = new LinkPeer("client", "client:1", 12, "memory", 2);
  private final LinkTransport serverTransport = join(server, serverHandler);
  private final LinkTransport clientTransport = join(client, call -> {});

  private LinkTransport join(LinkPeer self, InboundHandler handler) {
    LinkSettings settings =
        LinkSettings.of("test", () -> self, "memory")
            .withTimes(NettyNode.TEST_TIMES)
            .withStreams(LinkStreamContract.TEST_LIMITS);
    return network.join(
        settings, MembershipGate.allowAll(), handler, (peer, before, now, reason) -> {});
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
  void breakConnections() {
    network.breakConnections("server:1");
  }
}
