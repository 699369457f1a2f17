package io.actormesh.runtime.config;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The conditions of a proxy route, all of which a request must meet.
 *
 * @param path an exact path; a prefix without a trailing slash, so it is empty for all paths; or a
 *     slash followed by the name of a gRPC service, which may end with {@code *}
 * @param method the HTTP method or the gRPC method, or empty for all methods
 * @param headers the required values, by lowercase name
 * @hidden
 */
@ApiStatus.Internal
public record RequestMatch(
    Kind kind, String path, String method, Map<String, String> headers, Map<String, String> query) {

  /**
   * The meaning of {@link #path}.
   *
   * @hidden
   */
  public enum Kind {
    PREFIX("prefix"),
    EXACT("path"),
    GRPC("grpc-service");

    final String key;

    Kind(String key) {
      this.key = key;
    }
  }

  static final List<String> KEYS =
      List.of("prefix", "path", "grpc-service", "method", "grpc-method", "headers", "query");

  private static final TextRule GRPC_SERVICE =
      TextRule.of(
          "the full name of a gRPC service, such as shop.v1.Cart, or a pattern such as \"shop.*\" or \"*\"",
          "(?=.{1,256}$)([A-Za-z_]\\w*\\.)*([A-Za-z_]\\w*|\\*)");
  private static final TextRule GRPC_METHOD =
      TextRule.of("the name of a gRPC method, such as AddItem", "\\w{1,128}");
  private static final TextRule HEADER =
      new TextRule(
          "a header name other than Host, which the key host matches",
          name -> TextRule.HEADER.accepts(name) && !name.equalsIgnoreCase("host"));

  public RequestMatch {
    headers = Map.copyOf(headers);
    query = Map.copyOf(query);
  }

  /** Returns whether the path is the only condition. */
  public boolean isUnconditional() {
    return method.isEmpty() && headers.isEmpty() && query.isEmpty();
  }

  static RequestMatch read(StrictConfig match) {
    KEYS.forEach(match::declare);
    List<Kind> kinds = Stream.of(Kind.values()).filter(kind -> match.has(kind.key)).toList();
    if (kinds.size() != 1) {
      match.reject(
          Kind.PREFIX.key,
          "a proxy route requires exactly one of prefix, path and grpc-service",
          "Set one of them. For all paths, set prefix = \"/\"");
      return new RequestMatch(Kind.PREFIX, "", "", Map.of(), Map.of());
    }
    Kind kind = kinds.get(0);
    boolean grpc = kind == Kind.GRPC;
    for (String key : grpc ? List.of("method", "query") : List.of("grpc-method")) {
      if (match.has(key)) {
        match.reject(key, "the key cannot be combined with " + kind.key, "Remove it");
      }
    }
    String path =
        switch (kind) {
          case PREFIX ->
              UrlPaths.normalize(match.string(kind.key, UrlPaths.RULE)).replaceFirst("/$", "");
          case EXACT -> UrlPaths.normalize(match.string(kind.key, UrlPaths.RULE));
          case GRPC -> '/' + match.string(kind.key, GRPC_SERVICE);
        };
    Map<String, String> headers = new HashMap<>();
    OptionalKeys.map(match, "headers", HEADER, HeaderFilter.VALUE)
        .forEach((name, value) -> headers.put(name.toLowerCase(Locale.ROOT), value));
    Optional<String> method =
        grpc
            ? OptionalKeys.string(match, "grpc-method", GRPC_METHOD)
            : OptionalKeys.string(match, "method", IngressSecurityReader.METHOD);
    return new RequestMatch(
        kind,
        path,
        method.orElse(""),
        headers,
        OptionalKeys.map(match, "query", TextRule.LINE, TextRule.LINE));
  }
}
