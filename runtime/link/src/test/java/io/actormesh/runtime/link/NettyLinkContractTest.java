package io.actormesh.runtime.link;

import org.junit.jupiter.api.AfterEach;

/** Runs the link contract tests over TCP, through a proxy that can break connections. */
class NettyLinkContractTest extends LinkContract {

  private final NettyNode server = new NettyNode("server", 11);
  private final NettyNode client = new NettyNode("client", 12);
  private final TcpProxy proxy = new TcpProxy(server.transport().boundPort());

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
    return clientTransport().to(serverPeer());
  }

  @Override
  LinkTransport serverTransport() {
    return server.transport();
  }

  @Override
  LinkTransport clientTransport() {
    return client.transport();
  }

  @Override
  LinkPeer serverPeer() {
    return server.peerAt(proxy.port());
  }

  @Override
  void breakConnections() {
    proxy.breakConnections();
  }
}
