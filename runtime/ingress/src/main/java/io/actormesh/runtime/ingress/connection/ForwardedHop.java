package io.actormesh.runtime.ingress.connection;

import io.actormesh.runtime.config.CidrRange;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An element of a {@code Forwarded} header (RFC 7239). An absent parameter is an empty string.
 * Malformed input never causes an exception.
 *
 * @param node the {@code for} parameter
 */
record ForwardedHop(String node, String host, String proto) {

  private static final Pattern HOST = Pattern.compile("[\\w.:\\[\\]-]+");

  /** Returns the elements of a {@code Forwarded} header, from left to right. */
  static List<ForwardedHop> parseForwarded(String header) {
    List<ForwardedHop> hops = new ArrayList<>();
    for (String element : split(header, ',')) {
      List<String> pairs = split(element, ';');
      String host = parameter(pairs, "host=");
      String proto = parameter(pairs, "proto=").toLowerCase(Locale.ROOT);
      hops.add(
          new ForwardedHop(
              parameter(pairs, "for="),
              HOST.matcher(host).matches() ? host : "",
              proto.equals("http") || proto.equals("https") ? proto : ""));
    }
    return hops;
  }

  private static String parameter(List<String> pairs, String prefix) {
    for (String pair : pairs) {
      String stripped = pair.strip();
      if (stripped.regionMatches(true, 0, prefix, 0, prefix.length())) {
        return unquote(stripped.substring(prefix.length()));
      }
    }
    return "";
  }

  /** Returns this element as the value of a header. */
  String format() {
    return "for="
        + quoteIfNeeded(node)
        + (host.isEmpty() ? "" : ";host=" + quoteIfNeeded(host))
        + (proto.isEmpty() ? "" : ";proto=" + proto);
  }

  private static String quoteIfNeeded(String value) {
    return value.indexOf(':') < 0 ? value : '"' + value + '"';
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

  /**
   * Splits the text at each separator that is outside double quotes. The scan starts at the end, so
   * that a client's unbalanced quote cannot hide the element that a proxy has appended.
   */
  private static List<String> split(String text, char separator) {
    List<String> parts = new ArrayList<>();
    boolean quoted = false;
    int end = text.length();
    for (int i = end - 1; i >= 0; i--) {
      char c = text.charAt(i);
      if (c == '"' && !(quoted && i > 0 && text.charAt(i - 1) == '\\')) {
        quoted = !quoted;
      } else if (c == separator && !quoted) {
        parts.add(text.substring(i + 1, end));
        end = i;
      }
    }
    parts.add(text.substring(0, end));
    Collections.reverse(parts);
    return parts;
  }
}
