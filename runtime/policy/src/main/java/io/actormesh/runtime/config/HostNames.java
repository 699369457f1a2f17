package io.actormesh.runtime.config;

import io.actormesh.membership.MembershipException;
import io.actormesh.membership.formation.settings.HostPort;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Classifies host names and IP addresses, such as loopback or wildcard, without a DNS lookup. */
final class HostNames {

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9.])?");
  private static final Pattern IPV6 = Pattern.compile("[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*(%\\w+)?");

  private HostNames() {}

  static boolean isHost(String text) {
    return text.length() <= 253 && (NAME.matcher(text).matches() || IPV6.matcher(text).matches());
  }

  static boolean isLoopback(String host) {
    String lower = host.toLowerCase(Locale.ROOT);
    return lower.equals("localhost") || lower.equals("::1") || lower.matches("127(\\.\\d+){3}");
  }

  /**
   * Returns whether the host is {@code localhost}, {@code 127.0.0.1} or {@code ::1}. Other loopback
   * addresses, such as 127.0.0.2, are excluded because different nodes may listen on them.
   */
  static boolean isLocalhost(String host) {
    return host.equalsIgnoreCase("localhost") || host.equals("127.0.0.1") || host.equals("::1");
  }

  /** Returns whether the host is the wildcard address, which is valid only as a bind address. */
  static boolean isWildcard(String host) {
    return host.equals("0.0.0.0") || host.equals("::") || host.equals("0:0:0:0:0:0:0:0");
  }

  /** Parses {@code host:port} or {@code [ipv6]:port}. Returns empty if the text is invalid. */
  static Optional<HostPort> address(String text) {
    try {
      return Optional.of(HostPort.parse("address", text))
          .filter(address -> isHost(address.host()) && text.matches("\\S+:\\d{1,5}"));
    } catch (MembershipException invalid) {
      return Optional.empty();
    }
  }
}
