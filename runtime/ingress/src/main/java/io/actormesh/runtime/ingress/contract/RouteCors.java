package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.ingress.ExposedRoutes;
import io.actormesh.runtime.ingress.request.IdempotencyKeyHeader;
import io.actormesh.runtime.ingress.route.HeaderParameter;
import io.actormesh.runtime.ingress.route.HeaderTemplate;
import io.actormesh.runtime.ingress.route.RouteMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Adds the headers that routes declare to the CORS settings. */
public final class RouteCors {

  private RouteCors() {}

  /**
   * Returns settings that also allow the bound request headers and expose the declared response
   * headers. The headers of all routes are combined, because a preflight request is not routed.
   */
  public static IngressSecurity.Cors withRouteHeaders(
      IngressSecurity.Cors settings, ExposedRoutes routes) {
    Stream<String> allowed =
        routes.all().stream()
            .flatMap(route -> route.request().headers().stream())
            .filter(header -> !header.cookie())
            .map(HeaderParameter::name);
    // Browsers never expose Set-Cookie to scripts, and Vary is intended for caches.
    Stream<String> exposed =
        routes.all().stream()
            .flatMap(route -> route.response().cases().stream())
            .flatMap(response -> response.headers().stream())
            .map(HeaderTemplate::name)
            .filter(name -> !name.equalsIgnoreCase("Set-Cookie") && !name.equalsIgnoreCase("Vary"));
    if (routes.all().stream()
        .anyMatch(
            route ->
                route.operation().acceptsIdempotencyKey() || route.method() != RouteMethod.GET)) {
      allowed = Stream.concat(allowed, Stream.of(IdempotencyKeyHeader.NAME));
      exposed = Stream.concat(exposed, Stream.of(IdempotencyKeyHeader.REPLAYED));
    }
    if (routes.all().stream().anyMatch(route -> route.ranges().enabled())) {
      allowed = Stream.concat(allowed, Stream.of("Range", "If-Range"));
      exposed = Stream.concat(exposed, Stream.of("Accept-Ranges", "Content-Range"));
    }
    return new IngressSecurity.Cors(
        settings.origins(),
        settings.methods(),
        union(settings.headers(), allowed),
        union(settings.exposedHeaders(), exposed),
        settings.credentials(),
        settings.maxAge());
  }

  private static List<String> union(List<String> configured, Stream<String> declared) {
    List<String> all = new ArrayList<>(configured);
    for (String name : declared.sorted().toList()) {
      if (all.stream().noneMatch(name::equalsIgnoreCase)) {
        all.add(name);
      }
    }
    return all;
  }
}
