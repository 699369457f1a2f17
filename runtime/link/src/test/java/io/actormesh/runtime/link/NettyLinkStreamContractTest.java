package io.actormesh.runtime.link;

import org.junit.jupiter.api.AfterEach;

/** Runs the stream contract tests over TCP, through a proxy that can break connections. */
class NettyLinkStreamContractTest extends LinkStreamContract {

  private final NettyNode server = node("server", 11);
  private final NettyNode client = node("client", 12);
  private final TcpProxy proxy = new TcpProxy(server.transport().boundPort());

  private static NettyNode node(String name, long incarnation) {
    return new NettyNode(
        name,
        incarnation,
        settings -> settings.withStreams(LinkStreamContract.TEST_LIMITS),
        MembershipGate.allowAll());
  }

  @AfterEach
  void close() {
    client.close();
    proxy.close();
    server.close();
  }

  @Override
  TestInboundHandler serverHandler() {
    return server.handler;
  }

  @Override
  Link link() {
    return client.transport().to(server.peerAt(proxy.port()));
  }

  @Override
  LinkTransport serverTransport() {
    return server.transport();
  }

  @Override
  void breakConnections() {
    proxy.breakConnections();
  }
}
