package io.actormesh.runtime.ingress.connection;

import io.actormesh.runtime.config.CidrRange;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds a client's address among the hops that trusted proxies report. Entries to the left of the
 * nearest untrusted hop are ignored, because they may be forged. Immutable.
 */
public final class ClientAddresses {

  private final Predicate<InetAddress> trusted;

  public ClientAddresses(List<String> trustedProxies) {
    this.trusted = CidrRange.anyOf(trustedProxies);
  }

  /**
   * A client's address.
   *
   * @param hop the index of the leftmost hop that a trusted proxy has written
   */
  record Client(InetAddress address, int hop) {}

  /** Returns a hash of the client's {@link #network}. */
  public static int hash(InetAddress address) {
    return network(address).hashCode();
  }

  /**
   * Returns the key that identifies a client: its IPv4 address, or the /64 prefix of its IPv6
   * address. The prefix is used because a single client can choose any address within it.
   */
  public static Object network(InetAddress address) {
    return address instanceof Inet6Address
        ? (Object) ByteBuffer.wrap(address.getAddress()).getLong()
        : address;
  }

  /**
   * Returns the rightmost hop that is not a trusted proxy. The search stops at an entry that is not
   * a valid IP address, in which case the last valid hop is returned.
   */
  Client nearestUntrusted(InetAddress peer, List<String> hops) {
    InetAddress nearest = peer;
    int index = hops.size();
    while (index > 0 && isTrusted(nearest)) {
      Optional<InetAddress> hop = ForwardedHop.address(hops.get(--index));
      if (hop.isEmpty()) {
        break;
      }
      nearest = hop.get();
    }
    return new Client(nearest, index);
  }

  /** Returns whether the address belongs to a proxy that is trusted to report client addresses. */
  public boolean isTrusted(InetAddress address) {
    return trusted.test(address);
  }
}
