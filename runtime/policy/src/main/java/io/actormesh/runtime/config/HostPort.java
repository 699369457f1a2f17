package io.actormesh.runtime.config;

import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * A host and a port, written as {@code host:port}.
 *
 * @param host a host name or an IP address; an IPv6 address has no brackets
 * @param port the port, from 1 to 65535
 * @hidden
 */
@ApiStatus.Internal
public record HostPort(String host, int port) {

  /** Parses {@code host:port} or {@code [ipv6]:port}. Returns empty if the text is invalid. */
  public static Optional<HostPort> parse(String text) {
    int colon = text.lastIndexOf(':');
    if (colon <= 0) {
      return Optional.empty();
    }
    String host = unbracketed(text.substring(0, colon));
    int port = port(text.substring(colon + 1));
    return HostNames.isHost(host) && port > 0
        ? Optional.of(new HostPort(host, port))
        : Optional.empty();
  }

  private static String unbracketed(String host) {
    boolean bracketed = host.startsWith("[") && host.endsWith("]");
    // Without brackets, the last group of an IPv6 address could be mistaken for the port.
    boolean ambiguous = !bracketed && host.indexOf(':') >= 0;
    return bracketed ? host.substring(1, host.length() - 1) : ambiguous ? "" : host;
  }

  private static int port(String digits) {
    if (digits.isEmpty() || digits.length() > 5 || !digits.chars().allMatch(HostPort::isDigit)) {
      return -1;
    }
    int port = Integer.parseInt(digits);
    return port <= 65_535 ? port : -1;
  }

  private static boolean isDigit(int character) {
    return character >= '0' && character <= '9';
  }

  /** Returns the host and port in the format that {@link #parse} accepts. */
  @Override
  public String toString() {
    return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
  }
}
