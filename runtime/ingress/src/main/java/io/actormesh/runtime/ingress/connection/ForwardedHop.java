package io.actormesh.runtime.ingress.connection;

import io.actormesh.runtime.config.CidrRange;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Parses the hops in a {@code Forwarded} or {@code X-Forwarded-For} header. Malformed input never
 * causes an exception.
 */
final class ForwardedHop {

  private static final String FOR = "for=";

  private ForwardedHop() {}

  /**
   * Returns the {@code for} parameter of each element of a {@code Forwarded} header, from left to
   * right. An element without that parameter yields an empty string.
   */
  static List<String> parseForwarded(String header) {
    List<String> nodes = new ArrayList<>();
    for (String element : split(header, ',')) {
      String node = "";
      for (String pair : split(element, ';')) {
        String stripped = pair.strip();
        if (stripped.regionMatches(true, 0, FOR, 0, FOR.length())) {
          node = unquote(stripped.substring(FOR.length()));
        }
      }
      nodes.add(node);
    }
    return nodes;
  }

  /**
   * Parses the IP address of a hop in the form {@code 192.0.2.1}, {@code 192.0.2.1:443}, {@code
   * 2001:db8::1} or {@code [2001:db8::1]:443}. Returns empty for any other value, such as {@code
   * unknown}.
   */
  static Optional<InetAddress> address(String hop) {
    String text = unquote(hop.strip());
    if (text.startsWith("[")) {
      int end = text.indexOf(']');
      return end > 0 && isPort(text.substring(end + 1))
          ? CidrRange.parseAddress(text.substring(1, end)).filter(any -> text.indexOf(':') > 0)
          : Optional.empty();
    }
    int colon = text.indexOf(':');
    boolean withPort = colon > 0 && colon == text.lastIndexOf(':');
    if (withPort) {
      return isPort(text.substring(colon))
          ? CidrRange.parseAddress(text.substring(0, colon))
          : Optional.empty();
    }
    return CidrRange.parseAddress(text);
  }

  private static boolean isPort(String text) {
    return text.isEmpty() || text.matches(":[0-9]{1,5}");
  }

  private static String unquote(String text) {
    boolean quoted = text.length() >= 2 && text.startsWith("\"") && text.endsWith("\"");
    return quoted ? text.substring(1, text.length() - 1) : text;
  }

  /** Splits the text at each separator that is outside double quotes. */
  private static List<String> split(String text, char separator) {
    List<String> parts = new ArrayList<>();
    boolean quoted = false;
    int from = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"') {
        quoted = !quoted;
      } else if (c == separator && !quoted) {
        parts.add(text.substring(from, i));
        from = i + 1;
      }
    }
    parts.add(text.substring(from));
    return parts;
  }
}
