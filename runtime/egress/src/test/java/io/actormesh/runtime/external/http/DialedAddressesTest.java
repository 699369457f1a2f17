package io.actormesh.runtime.external.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class DialedAddressesTest {

  private static final InetAddress BLUE = NetUtil.createInetAddressFromIpAddressString("192.0.2.1");
  private static final InetAddress GREEN =
      NetUtil.createInetAddressFromIpAddressString("192.0.2.2");

  private CompletableFuture<List<InetAddress>> answer =
      CompletableFuture.failedFuture(new UnknownHostException());

  @Test
  void retiresOnlyTheConnectionsToAnAddressThatTheNameHasLost() {
    DialedAddresses addresses = new DialedAddresses(host -> answer, Runnable::run);
    List<PooledConnection> connections = List.of(new Idle(), new Idle());
    addresses.add(connections.get(0), new DialedAddresses.Dialed("shop.test", BLUE));
    addresses.add(connections.get(1), new DialedAddresses.Dialed("shop.test", GREEN));

    addresses.verify();
    assertThat(connections).allMatch(PooledConnection::isAvailable);

    answer = CompletableFuture.completedFuture(List.of(GREEN));
    addresses.verify();
    assertThat(connections).map(PooledConnection::isAvailable).containsExactly(false, true);
  }

  private static final class Idle implements PooledConnection {
    private boolean retired;

    @Override
    public boolean isAvailable() {
      return !retired;
    }

    @Override
    public void start(ClientExchange exchange) {}

    @Override
    public void retire() {
      retired = true;
    }

    @Override
    public boolean isExpired(long nowNanos) {
      return false;
    }
  }
}
