package io.actormesh.runtime.ingress.proxy;

import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/** The headers that apply to one connection, which a proxy must not forward (RFC 9110, 7.6.1). */
final class HopByHop {

  private HopByHop() {}

  /** Returns whether the header is always specific to a connection. */
  static boolean contains(String lowercaseName) {
    return switch (lowercaseName) {
      case "connection",
          "keep-alive",
          "te",
          "transfer-encoding",
          "upgrade",
          "http2-settings",
          "proxy-connection",
          "proxy-authenticate",
          "proxy-authorization" ->
          true;
      default -> false;
    };
  }

  /** Returns the given names plus the lowercase names that a {@code Connection} header lists. */
  static Set<String> addListed(Set<String> names, String connection) {
    if (connection.equalsIgnoreCase("keep-alive") || connection.equalsIgnoreCase("close")) {
      return names;
    }
    Set<String> all = new HashSet<>(names);
    for (String name : connection.split(",", -1)) {
      all.add(name.strip().toLowerCase(Locale.ROOT));
    }
    return all;
  }
}
