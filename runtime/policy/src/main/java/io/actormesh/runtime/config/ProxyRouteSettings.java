package io.actormesh.runtime.config;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jetbrains.annotations.ApiStatus;

/**
 * An element of {@code actormesh.ingress.proxy}, which routes requests to an external service.
 *
 * @param key the configuration path of the route's prefix or gRPC service; used in messages
 * @param host the lowercase host name, which may start with {@code *.}, or empty for all hosts
 * @param prefix the path prefix without a trailing slash, so it is empty for all paths. For a gRPC
 *     route, it is a slash followed by the name of the gRPC service, which may end with {@code *}
 * @param grpc whether the route matches gRPC requests instead of other HTTP requests
 * @param service the name of the external service
 * @param stripPrefix whether the prefix is removed from the forwarded path
 * @param preserveHost whether the client's {@code Host} header is forwarded
 * @param verifyAuthorization whether the ingress authenticates the {@code Authorization} header
 * @param timeout the maximum time from the end of the request to the response headers, if
 *     configured
 * @param idleTimeout the maximum time for which a stream may transfer no data, if configured
 * @hidden
 */
@ApiStatus.Internal
public record ProxyRouteSettings(
    String key,
    String host,
    String prefix,
    boolean grpc,
    String service,
    boolean stripPrefix,
    boolean preserveHost,
    boolean verifyAuthorization,
    Optional<Duration> timeout,
    Optional<Duration> idleTimeout) {

  /** The value of a timeout that is {@code off}. */
  private static final Duration OFF = Duration.ofDays(36_500);

  private static final String HOST = "host";
  private static final String PREFIX = "prefix";
  private static final String GRPC_SERVICE = "grpc-service";
  private static final String STRIP_PREFIX = "strip-prefix";
  private static final String VERIFY_AUTHORIZATION = "verify-authorization";

  private static final TextRule PATH_PREFIX =
      TextRule.of(
          "a path such as /billing or /, with letters, digits, '.', '_', '~' and '-', and without"
              + " wildcards or dot segments",
          "(?=/.{0,255}$)(/(?!\\.{1,2}(/|$))[A-Za-z0-9._~-]+)*/?");
  private static final TextRule GRPC_NAME =
      TextRule.of(
          "the full name of a gRPC service, such as shop.v1.Cart, or a pattern such as \"shop.*\" or \"*\"",
          "(?=.{1,256}$)([A-Za-z_]\\w*\\.)*([A-Za-z_]\\w*|\\*)");
  private static final TextRule HOST_NAME =
      TextRule.of(
          "a host name without a scheme or port, such as api.example.com or \"*.example.com\"",
          "(?=.{1,253}$)(\\*\\.)?[\\w-]+(\\.[\\w-]+)*");

  /** Returns the route's name in metrics and logs, such as {@code /billing/*}. */
  public String label() {
    return host + prefix + "/*";
  }

  /** Returns whether the route matches several gRPC services. */
  public boolean isGrpcPattern() {
    return prefix.endsWith("*");
  }

  /**
   * Reads the routes from the {@code ingress} section.
   *
   * @param services the names of the sections in {@code actormesh.external}
   */
  static List<ProxyRouteSettings> readAll(StrictConfig ingress, Set<String> services) {
    Set<String> declared = new TreeSet<>(services);
    declared.remove("default");
    List<ProxyRouteSettings> routes = new ArrayList<>();
    for (StrictConfig section : ingress.sections("proxy")) {
      ProxyRouteSettings route = read(section, declared);
      String key = route.grpc ? GRPC_SERVICE : PREFIX;
      if (section.isValid(key) && section.isValid(HOST)) {
        routes.stream()
            .filter(earlier -> earlier.grpc == route.grpc && earlier.label().equals(route.label()))
            .findFirst()
            .ifPresent(
                earlier ->
                    section.reject(
                        key,
                        "the route duplicates " + earlier.key,
                        "Remove one of the two routes"));
        routes.add(route);
      }
    }
    return routes;
  }

  private static ProxyRouteSettings read(StrictConfig route, Set<String> services) {
    List.of(HOST, PREFIX, GRPC_SERVICE, STRIP_PREFIX, "preserve-host", VERIFY_AUTHORIZATION)
        .forEach(route::declare);
    boolean grpc = !route.has(PREFIX) && route.has(GRPC_SERVICE);
    String prefix = "";
    if (route.has(PREFIX) == route.has(GRPC_SERVICE)) {
      route.reject(
          PREFIX,
          "a proxy route requires exactly one of prefix and grpc-service",
          "Set either prefix or grpc-service. For all paths, set prefix = \"/\"");
    } else {
      prefix =
          grpc
              ? '/' + route.string(GRPC_SERVICE, GRPC_NAME)
              : route.string(PREFIX, PATH_PREFIX).replaceFirst("/$", "");
    }
    boolean strip = route.has(STRIP_PREFIX) && route.flag(STRIP_PREFIX);
    if (strip && grpc) {
      route.reject(STRIP_PREFIX, "the path of a gRPC call cannot be changed", "Remove it");
    }
    return new ProxyRouteSettings(
        route.path(grpc ? GRPC_SERVICE : PREFIX),
        route.has(HOST) ? route.string(HOST, HOST_NAME).toLowerCase(Locale.ROOT) : "",
        prefix,
        grpc,
        service(route, services),
        strip,
        route.has("preserve-host") && route.flag("preserve-host"),
        !route.has(VERIFY_AUTHORIZATION) || route.flag(VERIFY_AUTHORIZATION),
        readTimeout(route, "timeout"),
        readTimeout(route, "idle-timeout"));
  }

  private static Optional<Duration> readTimeout(StrictConfig route, String key) {
    route.declare(key);
    return route.has(key)
        ? Optional.of(route.durationOr(key, Duration.ofMillis(10), Duration.ofDays(1), "off", OFF))
        : Optional.empty();
  }

  private static String service(StrictConfig route, Set<String> services) {
    String service = route.string("service", TextRule.NAME);
    if (route.isValid("service") && !services.contains(service)) {
      route.reject(
          "service",
          "the external service '" + service + "' is not declared",
          NearestKey.of(service, services)
              .map(name -> "Did you mean " + name + "?")
              .orElse("Add the section actormesh.external." + ConfigSection.quoted(service)));
    }
    return service;
  }
}
