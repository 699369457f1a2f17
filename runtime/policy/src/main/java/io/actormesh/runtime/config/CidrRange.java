package io.actormesh.runtime.config;

import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/**
 * A range of IP addresses in CIDR notation, such as {@code 10.0.0.0/8}. An IPv4-mapped IPv6 address
 * ({@code ::ffff:10.0.0.1}) is treated as an IPv4 address.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class CidrRange {

  private final IpSubnetFilterRule rule;
  private final int prefixLength;
  private final InetAddress address;

  private CidrRange(InetAddress address, int prefixLength) {
    this.rule = new IpSubnetFilterRule(address, prefixLength, IpFilterRuleType.ACCEPT);
    this.prefixLength = prefixLength;
    this.address = address;
  }

  /**
   * Returns a predicate that tests with a binary search whether any of the ranges contains an
   * address. Invalid ranges are ignored.
   */
  public static Predicate<InetAddress> anyOf(List<String> ranges) {
    NavigableMap<byte[], CidrRange> disjoint =
        new TreeMap<>(
            Comparator.<byte[]>comparingInt(bytes -> bytes.length)
                .thenComparing(Arrays::compareUnsigned));
    // Two ranges are either disjoint or nested, so a range is redundant if a wider one contains its
    // address.
    ranges.stream()
        .map(CidrRange::parse)
        .flatMap(Optional::stream)
        .sorted(Comparator.comparingInt(range -> range.prefixLength))
        .forEachOrdered(
            range -> {
              if (!contains(disjoint, range.address)) {
                disjoint.put(range.firstAddress(), range);
              }
            });
    return address -> !disjoint.isEmpty() && contains(disjoint, address);
  }

  private static boolean contains(NavigableMap<byte[], CidrRange> disjoint, InetAddress address) {
    Map.Entry<byte[], CidrRange> nearest = disjoint.floorEntry(address.getAddress());
    return nearest != null && nearest.getValue().contains(address);
  }

  private byte[] firstAddress() {
    byte[] first = address.getAddress();
    for (int bit = prefixLength; bit < first.length * 8; bit++) {
      first[bit / 8] &= (byte) ~(0x80 >> (bit % 8));
    }
    return first;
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
    int bits = address.get().getAddress().length * 8;
    String prefixLength = slash < 0 ? Integer.toString(bits) : text.substring(slash + 1);
    if (!prefixLength.matches("[0-9]{1,3}") || Integer.parseInt(prefixLength) > bits) {
      return Optional.empty();
    }
    return Optional.of(new CidrRange(address.get(), Integer.parseInt(prefixLength)));
  }

  /**
   * Parses an IP address without a port. Returns empty if the text is invalid. Never performs a DNS
   * lookup.
   */
  public static Optional<InetAddress> parseAddress(String text) {
    if (text.indexOf(':') < 0) {
      return Optional.ofNullable(NetUtil.createInetAddressFromIpAddressString(text));
    }
    // Netty misreads IPv6 addresses that end in dotted decimal. In brackets, the JDK accepts only a
    // literal. A zone has no meaning on another machine.
    try {
      return text.contains("%")
          ? Optional.empty()
          : Optional.of(InetAddress.getByName('[' + text + ']'));
    } catch (UnknownHostException invalid) {
      return Optional.empty();
    }
  }

  /** Returns whether this range contains the given address. */
  public boolean contains(InetAddress candidate) {
    return rule.matches(new InetSocketAddress(candidate, 0));
  }
}
