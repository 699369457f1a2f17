package io.actormesh.runtime.ingress.proxy;

import io.actormesh.runtime.config.ProxyRouteSettings;
import java.util.Comparator;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Matches host names and gRPC paths with proxy routes. */
final class ProxyMatching {

  /** The order in which routes are tried: by the most specific host, and then by path. */
  static final Comparator<ProxyRouteSettings> PRECEDENCE =
      Comparator.<ProxyRouteSettings>comparingInt(route -> -specificity(route.host()))
          .thenComparingInt(route -> -specificity(route.prefix()));

  private static final Pattern GRPC_PATH = Pattern.compile("(/\\w[\\w.]{0,255})/(\\w{1,128})");

  private ProxyMatching() {}

  /** Ranks a longer pattern above a shorter one, and a literal above a pattern of its length. */
  private static int specificity(String pattern) {
    return 2 * pattern.length() - (pattern.contains("*") ? 1 : 0);
  }

  /** Returns whether a request's host matches a name or a pattern such as {@code *.example.com}. */
  static boolean matchesHost(String pattern, String host) {
    String name = host.toLowerCase(Locale.ROOT);
    if (name.endsWith(".")) {
      name = name.substring(0, name.length() - 1);
    }
    return pattern.startsWith("*")
        ? name.length() >= pattern.length() && name.endsWith(pattern.substring(1))
        : name.equals(pattern);
  }

  /**
   * Returns the method of a gRPC call, or null if its service does not match.
   *
   * @param service a slash, followed by a service name or by a pattern that ends with {@code *}
   */
  static @Nullable String grpcMethod(String service, String path) {
    boolean isPattern = service.endsWith("*");
    if (!path.regionMatches(0, service, 0, service.length() - (isPattern ? 1 : 0))) {
      return null;
    }
    Matcher parts = GRPC_PATH.matcher(path);
    return parts.matches() && (isPattern || parts.end(1) == service.length())
        ? parts.group(2)
        : null;
  }
}
