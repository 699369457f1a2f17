package io.actormesh.runtime.ingress.proxy;

import io.actormesh.runtime.config.UrlChange;
import io.actormesh.runtime.config.UrlPaths;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.util.PercentDecoding;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Computes the target of a proxied request. The path keeps the client's encoding, because
 * signatures and routers may depend on it. A path is rejected if any server could find a dot
 * segment in it, so it cannot leave the prefix or the path that the access rules have checked.
 */
final class ProxyPaths {

  /**
   * A dot segment, also with a backslash as separator or followed by path parameters or a query.
   */
  private static final Pattern DOT_SEGMENT =
      Pattern.compile("[/\\\\]\\s*+\\.{1,2}\\s*+(?:[/\\\\;?#\\x00]|\\z)");

  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  private ProxyPaths() {}

  /** Returns whether the path equals the prefix or continues it with another segment. */
  static boolean hasPrefix(String path, String prefix) {
    return path.startsWith(prefix)
        && (path.length() == prefix.length()
            ? !path.isEmpty()
            : path.charAt(prefix.length()) == '/');
  }

  /**
   * Returns the path to compare with the routes.
   *
   * @param parsed the path from Pekko's parser, which replaces bytes that are not valid UTF-8
   */
  static String matched(RequestExchange exchange, String parsed) {
    return parsed.contains("%EF%BF%BD")
        ? UrlPaths.normalize(target(exchange).split("\\?", 2)[0])
        : parsed;
  }

  /** Returns the path and query as the client sent them. */
  static String target(RequestExchange exchange) {
    String sent = exchange.client().target();
    return sent.startsWith("/") ? sent : exchange.request.getUri().toRelative().toString();
  }

  /**
   * Returns the target to send to the service, or of a redirect.
   *
   * @param target the path and query as the client sent them
   * @param matched the prefix that the route matches
   * @throws InvalidRequestException if the path is ambiguous
   */
  static String change(String target, String matched, UrlChange change) {
    int query = target.indexOf('?');
    int pathEnd = query < 0 ? target.length() : query;
    checkPath(target.substring(0, pathEnd));
    if (change.path().isPresent()) {
      return change.path().get() + escape(target.substring(pathEnd), "");
    }
    String strip = change.prefix().isPresent() ? matched : "";
    String replacement = change.prefix().orElse("");
    // Segments are counted, because the client may have percent-encoded the prefix.
    int start = 0;
    for (int i = strip.indexOf('/'); i >= 0; i = strip.indexOf('/', i + 1)) {
      int next = target.indexOf('/', start + 1);
      start = next < 0 || next > pathEnd ? pathEnd : next;
    }
    if (!replacement.isEmpty()) {
      return replacement + escape(target.substring(start), "");
    }
    // Parsers such as the URL class of Node.js read //a/b as the host a and the path /b.
    if (target.startsWith("//", start) || target.startsWith("/\\", start)) {
      throw ProxyProblems.invalid(
          "The path that the service would receive starts with two slashes, which some servers"
              + " read as a host name. Send the normalized path.");
    }
    return escape(start == pathEnd ? '/' + target.substring(start) : target.substring(start), "");
  }

  private static void checkPath(String path) {
    if (path.indexOf('%') < 0 && path.indexOf('.') < 0) {
      return;
    }
    String decoded = decode(path);
    // Some servers decode a path twice.
    if (decoded.indexOf(0) >= 0 || DOT_SEGMENT.matcher(decode(decoded)).find()) {
      throw ProxyProblems.invalid(
          "The path contains a dot segment (. or ..) or a NUL character, possibly percent-encoded."
              + " Send the normalized path.");
    }
  }

  private static String decode(String path) {
    return PercentDecoding.decodeOctets(path, octet -> false);
  }

  /**
   * Percent-encodes all bytes other than visible ASCII characters.
   *
   * @param bytes a string with one character per byte
   * @param reserved further characters to encode
   */
  static String escape(String bytes, String reserved) {
    StringBuilder escaped = null;
    for (int i = 0; i < bytes.length(); i++) {
      char c = bytes.charAt(i);
      if (c <= ' ' || c > '~' || reserved.indexOf(c) >= 0) {
        escaped = escaped == null ? new StringBuilder().append(bytes, 0, i) : escaped;
        escaped.append('%').append(HEX.toHexDigits((byte) c));
      } else if (escaped != null) {
        escaped.append(c);
      }
    }
    return escaped == null ? bytes : escaped.toString();
  }
}
