package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.contract.ContractFindings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Detects conflicting routes, which have the same method and match the same paths. */
public final class RouteConflicts {

  private final ContractFindings findings;
  private final Map<String, Route<?>> seen = new HashMap<>();
  private final Map<String, Route<?>> byId = new HashMap<>();

  public RouteConflicts(ContractFindings findings) {
    this.findings = findings;
  }

  public void check(List<? extends Route<?>> routes) {
    for (Route<?> route : routes) {
      Route<?> other = seen.putIfAbsent(route.method() + " " + route.template().shape(), route);
      Route<?> sameId = route.operationId().map(id -> byId.putIfAbsent(id, route)).orElse(null);
      if (sameId != null) {
        findings.setLocation(route.label());
        findings.add(
            "the route has the same operation ID as " + sameId, "Give each route its own ID");
      }
      if (other != null) {
        findings.setLocation(route.label());
        findings.add(
            "the route conflicts with " + other + " of " + target(other),
            "Change the path or method of one of the routes, or remove one of them");
      }
    }
  }

  private static String target(Route<?> route) {
    return route.contract().name() + "/" + route.operation().name();
  }
}
