package io.actormesh.runtime.config;

import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;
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

  private CidrRange(InetAddress address, int prefixLength) {
    this.rule = new IpSubnetFilterRule(address, prefixLength, IpFilterRuleType.ACCEPT);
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
