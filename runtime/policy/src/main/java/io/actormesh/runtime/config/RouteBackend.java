package io.actormesh.runtime.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * One destination of a proxy route, with the filters of the route and its own.
 *
 * @param service the name of the external service, or empty if the ingress itself responds
 * @param status the status of that response, or 0 if there is a service
 * @param url the rewrite for a service, or the target of a redirect
 * @hidden
 */
@ApiStatus.Internal
public record RouteBackend(
    String service,
    int status,
    boolean redirect,
    UrlChange url,
    List<HeaderFilter> requestHeaders,
    List<HeaderFilter> responseHeaders,
    int weight) {

  private static final String SERVICE = "service";
  private static final String REDIRECT = "redirect";
  private static final String RESPOND = "respond";
  private static final String REWRITE = "rewrite";
  private static final String STRIP_PREFIX = "strip-prefix";
  private static final String REQUEST_HEADERS = "request-headers";
  private static final List<String> DESTINATIONS = List.of(SERVICE, REDIRECT, RESPOND);
  private static final Map<String, Integer> REDIRECT_STATUSES =
      Map.of("301", 301, "302", 302, "303", 303, "307", 307, "308", 308);

  /**
   * Reads the only destination of a route, or the elements of its {@code backends}.
   *
   * @param services the names of the declared external services
   */
  static List<RouteBackend> readAll(
      StrictConfig route, Set<RequestMatch.Kind> kinds, Set<String> services) {
    DESTINATIONS.forEach(route::declare);
    route.declare("backends");
    RouteBackend shared = filters(route, kinds);
    if (!route.has("backends")) {
      return List.of(shared.withDestination(route, kinds, services, 1));
    }
    DESTINATIONS.stream()
        .filter(route::has)
        .forEach(key -> route.reject(key, "the route also has backends", "Move it into the list"));
    List<RouteBackend> backends = new ArrayList<>();
    for (StrictConfig backend : route.sections("backends")) {
      int weight =
          OptionalKeys.read(backend, "weight", key -> backend.integer(key, 0, 1_000_000)).orElse(1);
      backends.add(
          filters(backend, kinds).after(shared).withDestination(backend, kinds, services, weight));
    }
    if (backends.stream().allMatch(backend -> backend.weight == 0)) {
      route.reject(
          "backends", "no backend has a weight above 0", "Add one, or set respond = 503 instead");
    }
    return List.copyOf(backends);
  }

  private static RouteBackend filters(StrictConfig section, Set<RequestMatch.Kind> kinds) {
    UrlChange url =
        OptionalKeys.read(
                section, REWRITE, key -> UrlChange.read(section.section(key), false, kinds))
            .orElse(UrlChange.NONE);
    if (OptionalKeys.read(section, STRIP_PREFIX, section::flag).orElse(false)) {
      if (kinds.contains(RequestMatch.Kind.GRPC)) {
        section.reject(STRIP_PREFIX, "the path of a gRPC call cannot be changed", "Remove it");
      } else if (kinds.contains(RequestMatch.Kind.EXACT)
          || url.path().isPresent()
          || url.prefix().isPresent()) {
        section.reject(
            STRIP_PREFIX, "the route has an exact path or rewrites the path", "Remove it");
      }
      url = url.or(UrlChange.ofPrefix(Optional.of("")));
    }
    return new RouteBackend(
        "",
        0,
        false,
        url,
        headers(section, REQUEST_HEADERS),
        headers(section, "response-headers"),
        0);
  }

  private static List<HeaderFilter> headers(StrictConfig section, String key) {
    return OptionalKeys.read(section, key, present -> HeaderFilter.read(section.section(key)))
        .stream()
        .toList();
  }

  private RouteBackend after(RouteBackend shared) {
    return new RouteBackend(
        service,
        status,
        redirect,
        url.or(shared.url),
        Stream.concat(shared.requestHeaders.stream(), requestHeaders.stream()).toList(),
        Stream.concat(shared.responseHeaders.stream(), responseHeaders.stream()).toList(),
        weight);
  }

  private RouteBackend withDestination(
      StrictConfig section, Set<RequestMatch.Kind> kinds, Set<String> services, int share) {
    DESTINATIONS.forEach(section::declare);
    List<String> given = DESTINATIONS.stream().filter(section::has).toList();
    String key = given.isEmpty() ? SERVICE : given.get(0);
    given.stream()
        .skip(1)
        .forEach(
            other ->
                section.reject(
                    other,
                    "the route also has " + key,
                    "Keep one of service, redirect and respond"));
    if (key.equals(SERVICE)) {
      return new RouteBackend(
          service(section, services), 0, false, url, requestHeaders, responseHeaders, share);
    }
    if (kinds.contains(RequestMatch.Kind.GRPC)) {
      section.reject(
          key, "a gRPC route requires a service", "To reject the calls, use an access rule");
    }
    Stream.of(REWRITE, STRIP_PREFIX, REQUEST_HEADERS)
        .filter(section::has)
        .forEach(
            filter -> section.reject(filter, "the key has no effect with " + key, "Remove it"));
    if (key.equals(RESPOND)) {
      return new RouteBackend(
          "",
          section.integer(key, 200, 599),
          false,
          UrlChange.NONE,
          List.of(),
          responseHeaders,
          share);
    }
    StrictConfig target = section.section(REDIRECT);
    UrlChange location = UrlChange.read(target, true, kinds);
    if (location.equals(UrlChange.NONE)) {
      section.reject(
          key, "the redirect leads to the same URL", "Set scheme, host, port, path or prefix");
    }
    int code =
        OptionalKeys.read(target, "status", name -> target.choice(name, REDIRECT_STATUSES))
            .orElse(302);
    return new RouteBackend("", code, true, location, List.of(), responseHeaders, share);
  }

  private static String service(StrictConfig section, Set<String> services) {
    String service = section.string(SERVICE, TextRule.NAME);
    if (section.isValid(SERVICE) && !services.contains(service)) {
      section.reject(
          SERVICE,
          "the external service '" + service + "' is not declared",
          NearestKey.of(service, services)
              .map(name -> "Did you mean " + name + "?")
              .orElse("Add the section actormesh.external." + ConfigSection.quoted(service)));
    }
    return service;
  }
}
