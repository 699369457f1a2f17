package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.ingress.ExposedRoutes;
import io.actormesh.runtime.ingress.observe.IngressObserver;
import io.actormesh.runtime.ingress.observe.IngressObserver.RouteObserver;
import io.actormesh.runtime.ingress.route.Route;
import java.util.IdentityHashMap;

/** Holds the metrics observer of each route. */
public final class RouteCounters {

  private final IdentityHashMap<Route<?>, RouteObserver> byRoute = new IdentityHashMap<>();

  public RouteCounters(ExposedRoutes routes, IngressObserver observer) {
    routes.all().forEach(route -> byRoute.put(route, observer.route(route.label())));
  }

  public RouteObserver of(Route<?> route) {
    return byRoute.getOrDefault(route, RouteObserver.NONE);
  }
}
