package io.actormesh.runtime.config;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * A range of IP addresses in CIDR notation, such as {@code 10.0.0.0/8}. An IPv4-mapped IPv6 address
 * ({@code ::ffff:10.0.0.1}) is treated as an IPv4 address.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class CidrRange {

  // Matches only IP literals, so that parsing a setting or a header never triggers a DNS lookup.
  private static final Pattern IP_LITERAL =
      Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}|[0-9A-Fa-f:]*:[0-9A-Fa-f:.]*");

  private final byte[] address;
  private final int prefixLength;

  private CidrRange(byte[] address, int prefixLength) {
    this.address = address;
    this.prefixLength = prefixLength;
  }

  /**
   * Parses {@code address/prefixLength} or {@code address}. Returns empty if the text is invalid.
   */
  public static Optional<CidrRange> parse(String text) {
    int slash = text.indexOf('/');
    Optional<InetAddress> address = parseAddress(slash < 0 ? text : text.substring(0, slash));
    if (address.isEmpty()) {
      return Optional.empty();
    }
    byte[] bytes = address.get().getAddress();
    String prefixLength =
        slash < 0 ? Integer.toString(bytes.length * 8) : text.substring(slash + 1);
    if (!prefixLength.matches("[0-9]{1,3}") || Integer.parseInt(prefixLength) > bytes.length * 8) {
      return Optional.empty();
    }
    return Optional.of(new CidrRange(bytes, Integer.parseInt(prefixLength)));
  }

  /**
   * Parses an IP address without a port. Returns empty if the text is invalid. Never performs a DNS
   * lookup.
   */
  public static Optional<InetAddress> parseAddress(String text) {
    if (text.length() > 45 || !IP_LITERAL.matcher(text).matches()) {
      return Optional.empty();
    }
    try {
      return Optional.of(InetAddress.getByName(text));
    } catch (UnknownHostException invalid) {
      return Optional.empty();
    }
  }

  /** Returns whether this range contains the given address. */
  public boolean contains(InetAddress candidate) {
    byte[] other = candidate.getAddress();
    if (other.length != address.length) {
      return false;
    }
    int fullBytes = prefixLength / 8;
    for (int i = 0; i < fullBytes; i++) {
      if (other[i] != address[i]) {
        return false;
      }
    }
    int remainingBits = prefixLength % 8;
    return remainingBits == 0
        || ((other[fullBytes] ^ address[fullBytes]) & 0xff) >> (8 - remainingBits) == 0;
  }
}
