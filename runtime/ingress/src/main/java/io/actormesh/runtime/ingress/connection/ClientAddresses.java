package io.actormesh.runtime.ingress.connection;

import io.actormesh.runtime.config.CidrRange;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RemoteAddress;

/**
 * Determines a client's address from the {@code Forwarded} (RFC 7239) or {@code X-Forwarded-For}
 * header of a trusted proxy. Entries to the left of the nearest untrusted hop are ignored, because
 * they may be forged. For the same reason, both headers are ignored if the connected peer is not a
 * trusted proxy. Immutable.
 */
public final class ClientAddresses {

  private final List<CidrRange> trusted;

  public ClientAddresses(List<String> trustedProxies) {
    this.trusted = trustedProxies.stream().map(CidrRange::parse).flatMap(Optional::stream).toList();
  }

  /** Returns the client's IP address, or empty if the connection has no remote address. */
  public Optional<InetAddress> of(HttpRequest request) {
    Optional<InetAddress> peer =
        request.getAttribute(AttributeKeys.remoteAddress).flatMap(RemoteAddress::getAddress);
    return peer.isEmpty() || !isTrusted(peer.get())
        ? peer
        : Optional.of(nearestUntrusted(peer.get(), hops(request)));
  }

  /** Returns whether the connected peer is a trusted proxy. */
  public boolean isFromTrustedProxy(HttpRequest request) {
    return request
        .getAttribute(AttributeKeys.remoteAddress)
        .flatMap(RemoteAddress::getAddress)
        .filter(this::isTrusted)
        .isPresent();
  }

  /**
   * Returns the address of the connected peer if the peer sent forwarding headers but is not a
   * trusted proxy.
   */
  public Optional<InetAddress> untrustedProxy(HttpRequest request) {
    return hops(request).isEmpty()
        ? Optional.empty()
        : request
            .getAttribute(AttributeKeys.remoteAddress)
            .flatMap(RemoteAddress::getAddress)
            .filter(peer -> !isTrusted(peer));
  }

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
  InetAddress nearestUntrusted(InetAddress peer, List<String> hops) {
    InetAddress nearest = peer;
    for (int i = hops.size() - 1; i >= 0 && isTrusted(nearest); i--) {
      Optional<InetAddress> hop = ForwardedHop.address(hops.get(i));
      if (hop.isEmpty()) {
        return nearest;
      }
      nearest = hop.get();
    }
    return nearest;
  }

  /** Returns whether the address belongs to a proxy that is trusted to report client addresses. */
  public boolean isTrusted(InetAddress address) {
    for (CidrRange network : trusted) {
      if (network.contains(address)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the forwarding hops from left to right. {@code X-Forwarded-For} is ignored if {@code
   * Forwarded} is present.
   */
  private static List<String> hops(HttpRequest request) {
    List<String> forwarded = new ArrayList<>();
    List<String> forwardedFor = new ArrayList<>();
    for (HttpHeader header : request.getHeaders()) {
      switch (header.lowercaseName()) {
        case "forwarded" -> forwarded.addAll(ForwardedHop.parseForwarded(header.value()));
        case "x-forwarded-for" -> forwardedFor.addAll(List.of(header.value().split(",", -1)));
        default -> {
          // Other headers do not identify the client.
        }
      }
    }
    return forwarded.isEmpty() ? forwardedFor : forwarded;
  }
}
