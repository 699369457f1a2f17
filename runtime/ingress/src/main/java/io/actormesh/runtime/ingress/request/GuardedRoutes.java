package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.auth.GuardedCall;
import io.actormesh.runtime.auth.GuardedRoute;
import io.actormesh.runtime.auth.PathParameter;
import io.actormesh.runtime.codec.json.CanonicalText;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.ingress.route.Route;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Describes the routes of a node as its access rules see them. */
public final class GuardedRoutes {

  private GuardedRoutes() {}

  /** Returns the routes of the services and the plain handlers, with their path parameters. */
  public static Map<GuardedRoute, List<PathParameter>> of(
      Collection<? extends ExposedService<?>> services, List<GuardedRoute> handlers) {
    Map<GuardedRoute, List<PathParameter>> routes = new LinkedHashMap<>();
    for (ExposedService<?> service : services) {
      for (Route<?> route : service.routes()) {
        routes.put(
            route.guarded(),
            route.parameters().stream().map(name -> parameter(route, name)).toList());
      }
    }
    handlers.forEach(handler -> routes.put(handler, List.of()));
    return routes;
  }

  private static PathParameter parameter(Route<?> route, String name) {
    if (route.request().isKeyOnly(name, route.operation().message())) {
      return new EntityKey();
    }
    Component component = route.component(name);
    return new ComponentValue<>(
        route,
        route.operation().message().components().indexOf(component),
        new CanonicalText(component.shape()),
        route.request().entityKey().equals(Optional.of(name)));
  }

  /** A key that is not converted, because each spelling names another entity. */
  private record EntityKey() implements PathParameter {

    @Override
    public String canonical(String text) {
      return text;
    }

    @Override
    public String valueOf(GuardedCall call) {
      return Objects.requireNonNullElse(call.entityKey(), "");
    }

    @Override
    public boolean isComparable() {
      return true;
    }
  }

  private record ComponentValue<C>(Route<C> route, int position, CanonicalText text, boolean isKey)
      implements PathParameter {

    @Override
    public @Nullable String canonical(String spelling) {
      return text.ofText(spelling);
    }

    @Override
    public String valueOf(GuardedCall call) {
      String key = call.entityKey();
      if (isKey && key != null) {
        return Objects.requireNonNullElse(text.ofText(key), key);
      }
      C message = route.operation().messageType().cast(call.message());
      return text.ofValue(route.operation().value(message, position));
    }

    @Override
    public boolean isComparable() {
      return text.canFormat();
    }
  }
}
