package io.actormesh.runtime.config;

import java.util.Optional;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * The parts of a URL that a rewrite or a redirect replaces. All other parts are kept.
 *
 * @param path the replacement of the whole path
 * @param prefix the replacement of the matched prefix, without a trailing slash
 * @hidden
 */
@ApiStatus.Internal
public record UrlChange(
    Optional<String> scheme,
    Optional<String> host,
    Optional<Integer> port,
    Optional<String> path,
    Optional<String> prefix) {

  public static final UrlChange NONE = ofPrefix(Optional.empty());

  private static final TextRule HOST =
      TextRule.of(
          "a host name without a scheme or port, such as example.com",
          "(?=.{1,253}$)[\\w-]+(\\.[\\w-]+)*");
  private static final TextRule SCHEME = TextRule.of("http or https", "https?");
  private static final TextRule PREFIX =
      new TextRule(UrlPaths.RULE.expected(), text -> text.isEmpty() || UrlPaths.RULE.accepts(text));

  static UrlChange ofPrefix(Optional<String> prefix) {
    return new UrlChange(
        Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), prefix);
  }

  /**
   * Reads a {@code rewrite} or a {@code redirect} section. Only a redirect has a scheme and a port.
   *
   * @param kinds the kinds of the route's matches
   */
  static UrlChange read(StrictConfig change, boolean redirect, Set<RequestMatch.Kind> kinds) {
    Optional<String> path =
        OptionalKeys.string(change, "path", UrlPaths.RULE).map(UrlPaths::toAscii);
    Optional<String> prefix = OptionalKeys.string(change, "prefix", PREFIX).map(UrlPaths::toAscii);
    if (path.isPresent() && prefix.isPresent()) {
      change.reject("prefix", "path and prefix are both set", "Remove one of them");
    } else if (path.isPresent() && kinds.contains(RequestMatch.Kind.GRPC)) {
      change.reject("path", "the path of a gRPC call cannot be changed", "Remove it");
    } else if (prefix.isPresent() && !kinds.equals(Set.of(RequestMatch.Kind.PREFIX))) {
      change.reject(
          "prefix", "the route does not match by prefix", "Use path to replace the whole path");
    }
    return new UrlChange(
        redirect ? OptionalKeys.string(change, "scheme", SCHEME) : Optional.empty(),
        OptionalKeys.string(change, "host", HOST),
        redirect
            ? OptionalKeys.read(change, "port", key -> change.integer(key, 1, 65_535))
            : Optional.empty(),
        path,
        prefix.map(text -> text.replaceFirst("/$", "")));
  }

  /** Returns this change with the parts that only another one has. */
  UrlChange or(UrlChange other) {
    boolean ownPath = path.isPresent() || prefix.isPresent();
    return new UrlChange(
        scheme,
        host.or(other::host),
        port,
        ownPath ? path : other.path,
        ownPath ? prefix : other.prefix);
  }
}
