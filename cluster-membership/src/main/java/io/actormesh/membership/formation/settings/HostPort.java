package io.actormesh.membership.formation.settings;

import io.actormesh.membership.MembershipException;
import org.apache.pekko.actor.Address;

/**
 * A host and a port, written as {@code host:port}.
 *
 * @param host the host name or IP address, exactly as configured; an IPv6 address has no brackets
 * @param port the port, from 1 to 65535
 */
public record HostPort(String host, int port) {

  private static final int MAX_PORT = 65535;

  /**
   * Parses {@code host:port} or {@code [v6]:port}.
   *
   * @param source the origin of the text, such as {@code MESH_SEEDS}; used in error messages
   * @throws MembershipException if the text has neither form
   */
  public static HostPort parse(String source, String text) {
    int colon = text.lastIndexOf(':');
    String host = colon < 0 ? "" : unbracketed(text.substring(0, colon).strip());
    if (host.isEmpty() || host.chars().anyMatch(Character::isWhitespace)) {
      throw invalidAddress(source, text, "missing host or port");
    }
    return new HostPort(host, port(source, text, text.substring(colon + 1).strip()));
  }

  /** Returns the host and port of a Pekko address. */
  public static HostPort of(Address address) {
    String host = address.getHost().orElse("");
    return new HostPort(isBracketed(host) ? unbracketed(host) : host, address.getPort().orElse(0));
  }

  /**
   * Returns a Pekko address with this host and port, and with the protocol and system name of
   * {@code other}.
   */
  public Address addressLike(Address other) {
    return new Address(other.protocol(), other.system(), formattedHost(), port);
  }

  /** Returns {@code host:port}, with an IPv6 address in brackets. */
  @Override
  public String toString() {
    return formattedHost() + ":" + port;
  }

  private String formattedHost() {
    return host.indexOf(':') < 0 ? host : "[" + host + "]";
  }

  private static boolean isBracketed(String host) {
    return host.startsWith("[") && host.endsWith("]");
  }

  private static String unbracketed(String host) {
    if (!isBracketed(host)) {
      return host.indexOf(':') < 0 ? host : "";
    }
    return host.substring(1, host.length() - 1);
  }

  private static int port(String source, String text, String digits) {
    try {
      int port = Integer.parseInt(digits);
      if (port >= 1 && port <= MAX_PORT) {
        return port;
      }
    } catch (NumberFormatException e) {
      // Fall through to the exception below, which also covers out-of-range ports.
    }
    throw invalidAddress(source, text, "invalid port '" + digits + "' (expected: 1 to 65535)");
  }

  private static MembershipException invalidAddress(String source, String text, String problem) {
    return new MembershipException(
        source + ": invalid address '" + text + "': " + problem + ".",
        "Use the format host:port, for example 10.0.0.7:7355, or [fd00::7]:7355 for IPv6.");
  }
}
