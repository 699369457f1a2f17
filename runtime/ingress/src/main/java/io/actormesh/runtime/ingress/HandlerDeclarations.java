package io.actormesh.runtime.ingress;

import io.actormesh.runtime.contract.ContractFindings;
import io.actormesh.runtime.ingress.route.HandlerRoute;
import io.actormesh.runtime.ingress.route.Route;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * Validates the routes of plain handlers.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class HandlerDeclarations {
  private static final String SUBJECT = "a plain handler";

  private HandlerDeclarations() {}

  /**
   * Parses a method and a path template.
   *
   * @throws RouteException if the route is invalid
   */
  public static HandlerRoute parse(String route) {
    ContractFindings findings = new ContractFindings();
    HandlerRoute parsed = HandlerRoute.parse(route, findings);
    RouteException.throwIfAny(SUBJECT, findings);
    return parsed;
  }

  /**
   * Checks that each handler can receive requests.
   *
   * @throws RouteException if another route has the same method and matches the same paths
   */
  public static void checkConflicts(
      List<HandlerRoute> handlers, Collection<? extends ExposedService<?>> services) {
    Map<String, String> labels = new HashMap<>();
    for (ExposedService<?> service : services) {
      for (Route<?> route : service.routes()) {
        labels.put(
            route.method() + " " + route.template().shape(),
            route.label() + " of " + service.contract().name());
      }
    }
    ContractFindings findings = new ContractFindings();
    for (HandlerRoute handler : handlers) {
      String other = labels.putIfAbsent(handler.shape(), handler.label());
      if (other != null) {
        findings.setLocation(handler.label());
        findings.add(
            "the route conflicts with " + other,
            "Change the path or method of one of the routes, or remove one of them");
      }
    }
    RouteException.throwIfAny(SUBJECT, findings);
  }
}
