package io.actormesh.runtime.config;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Reads {@code actormesh.ingress.proxy}. An element yields a route for each host and match. */
final class ProxyRouteReader {

  /** The value of a timeout that is {@code off}. */
  private static final Duration OFF = Duration.ofDays(36_500);

  private static final TextRule HOST =
      TextRule.of(
          "a host name without a scheme or port, such as api.example.com or \"*.example.com\"",
          "(?=.{1,253}$)(\\*\\.)?[\\w-]+(\\.[\\w-]+)*");

  private final Set<String> services;
  private final IngressSecurity.Cors cors;
  private final List<ProxyRouteSettings> routes = new ArrayList<>();
  private final Map<Map.Entry<String, RequestMatch>, String> keys = new HashMap<>();

  private ProxyRouteReader(Set<String> services, IngressSecurity.Cors cors) {
    this.services = new TreeSet<>(services);
    this.services.remove("default");
    this.cors = cors;
  }

  /**
   * Reads the routes from the {@code ingress} section.
   *
   * @param services the names of the sections in {@code actormesh.external}
   * @param cors the defaults for the CORS settings of a route
   */
  static List<ProxyRouteSettings> read(
      StrictConfig ingress, Set<String> services, IngressSecurity.Cors cors) {
    ProxyRouteReader reader = new ProxyRouteReader(services, cors);
    ingress.sections("proxy").forEach(reader::add);
    return reader.routes;
  }

  private void add(StrictConfig route) {
    List<StrictConfig> sections = matchSections(route);
    List<RequestMatch> matches = sections.stream().map(RequestMatch::read).toList();
    List<RouteBackend> backends =
        RouteBackend.readAll(
            route, matches.stream().map(RequestMatch::kind).collect(Collectors.toSet()), services);
    Optional<String> name = OptionalKeys.string(route, "name", TextRule.NAME);
    boolean preserveHost = OptionalKeys.read(route, "preserve-host", route::flag).orElse(false);
    boolean verify = OptionalKeys.read(route, "verify-authorization", route::flag).orElse(true);
    Optional<Duration> timeout = timeout(route, "timeout");
    Optional<Duration> idleTimeout = timeout(route, "idle-timeout");
    long maxBody =
        OptionalKeys.read(route, "max-body", key -> route.bytes(key, 0, 1L << 40))
            .orElse(Long.MAX_VALUE);
    Optional<IngressSecurity.Cors> ownCors =
        OptionalKeys.read(
            route, "cors", key -> IngressSecurityReader.cors(route.section(key), cors));
    List<String> clients =
        nonEmptyList(route, "clients", IngressSecurityReader.NETWORK).orElse(List.of());
    for (String host : hosts(route)) {
      for (int i = 0; i < matches.size(); i++) {
        RequestMatch match = matches.get(i);
        StrictConfig section = sections.get(i);
        String label = host + match.path() + (match.kind() == RequestMatch.Kind.EXACT ? "" : "/*");
        if (section.isValid(match.kind().key) && route.isValid("host", "hosts")) {
          rejectDuplicate(section, host, match);
          routes.add(
              new ProxyRouteSettings(
                  section.path(match.kind().key),
                  name.orElse(label),
                  host,
                  match,
                  backends,
                  preserveHost,
                  verify,
                  timeout,
                  idleTimeout,
                  maxBody,
                  ownCors,
                  clients));
        }
      }
    }
  }

  private void rejectDuplicate(StrictConfig section, String host, RequestMatch match) {
    String key = match.kind().key;
    String earlier = keys.putIfAbsent(Map.entry(host, match), section.path(key));
    if (earlier != null) {
      section.reject(key, "the route duplicates " + earlier, "Remove one of the two routes");
    }
  }

  private static List<StrictConfig> matchSections(StrictConfig route) {
    route.declare("matches");
    if (!route.has("matches")) {
      return List.of(route);
    }
    RequestMatch.KEYS.forEach(route::declare);
    RequestMatch.KEYS.stream()
        .filter(route::has)
        .forEach(
            key ->
                route.reject(
                    key, "the route also has matches", "Move it into each element of the list"));
    List<StrictConfig> sections = route.sections("matches");
    if (sections.isEmpty() && route.isValid("matches")) {
      route.reject("matches", "the list is empty", "For all paths, set prefix = \"/\" instead");
    }
    return sections;
  }

  private static List<String> hosts(StrictConfig route) {
    Optional<String> one = OptionalKeys.string(route, "host", HOST);
    Optional<List<String>> several = nonEmptyList(route, "hosts", HOST);
    if (one.isPresent() && several.isPresent()) {
      route.reject("host", "host and hosts are both set", "Move the name into the list");
    }
    return several.orElseGet(() -> List.of(one.orElse(""))).stream()
        .map(host -> host.toLowerCase(Locale.ROOT))
        .distinct()
        .toList();
  }

  /** Reads a list of alternatives. An empty list could mean all of them or none. */
  private static Optional<List<String>> nonEmptyList(
      StrictConfig route, String key, TextRule rule) {
    Optional<List<String>> list = OptionalKeys.list(route, key, rule);
    if (list.isPresent() && list.get().isEmpty() && route.isValid(key)) {
      route.reject(
          key, "the list is empty", "Add an element, or remove the key to accept all " + key);
    }
    return list;
  }

  private static Optional<Duration> timeout(StrictConfig route, String key) {
    return OptionalKeys.read(
        route,
        key,
        present -> route.durationOr(key, Duration.ofMillis(10), Duration.ofDays(1), "off", OFF));
  }
}
