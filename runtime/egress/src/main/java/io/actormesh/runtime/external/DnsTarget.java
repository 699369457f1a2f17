package io.actormesh.runtime.external;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/**
 * An address record or an SRV record.
 *
 * @param host the host name without a trailing dot, which is empty for the SRV target "."
 * @param addresses the IP addresses of the host, or an empty list if they are unknown
 * @param resolvedSeparately whether the addresses come from a query of their own
 * @param port the port of an SRV record, or 0
 */
record DnsTarget(
    String host,
    List<String> addresses,
    boolean resolvedSeparately,
    int port,
    int priority,
    int weight) {

  static DnsTarget of(String host, String address) {
    return new DnsTarget(host, List.of(address), false, 0, 0, 0);
  }

  /** Returns the address of a name that needs no query: an IP address or {@code localhost}. */
  static Optional<String> literalAddress(String name) {
    if (name.equalsIgnoreCase("localhost")) {
      return Optional.of(NetUtil.toAddressString(InetAddress.getLoopbackAddress()));
    }
    return NetUtil.createByteArrayFromIpAddressString(name) == null
        ? Optional.empty()
        : Optional.of(name);
  }

  DnsTarget resolvedTo(List<String> resolved) {
    return new DnsTarget(host, resolved, true, port, priority, weight);
  }
}
