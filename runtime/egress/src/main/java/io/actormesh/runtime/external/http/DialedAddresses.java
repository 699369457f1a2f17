package io.actormesh.runtime.external.http;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Retires the connections of a pool whose host name no longer resolves to their address. Used only
 * on the pool's event loop.
 */
final class DialedAddresses {

  /**
   * The host name of a connection's server or proxy, and the address that it had when it was
   * dialed.
   */
  record Dialed(String host, InetAddress address) {}

  private final Map<PooledConnection, Dialed> connections = new HashMap<>();
  private final Set<String> resolving = new HashSet<>();
  private final Function<String, CompletableFuture<List<InetAddress>>> resolver;
  private final Executor loop;

  DialedAddresses(Function<String, CompletableFuture<List<InetAddress>>> resolver, Executor loop) {
    this.resolver = resolver;
    this.loop = loop;
  }

  void add(PooledConnection connection, Dialed dialed) {
    if (NetUtil.createByteArrayFromIpAddressString(dialed.host()) == null) {
      connections.put(connection, dialed);
    }
  }

  void remove(PooledConnection connection) {
    connections.remove(connection);
  }

  /** Resolves each name again, usually from the JVM's cache. A failed lookup changes nothing. */
  void verify() {
    for (String host :
        connections.values().stream().map(Dialed::host).filter(resolving::add).toList()) {
      var unused =
          resolver
              .apply(host)
              .whenCompleteAsync(
                  (addresses, failure) -> {
                    resolving.remove(host);
                    if (failure == null) {
                      retireOthers(host, addresses);
                    }
                  },
                  loop);
    }
  }

  private void retireOthers(String host, List<InetAddress> addresses) {
    connections.entrySet().stream()
        .filter(
            each ->
                each.getValue().host().equals(host)
                    && !addresses.contains(each.getValue().address()))
        .map(Map.Entry::getKey)
        .toList()
        .forEach(PooledConnection::retire);
  }
}
