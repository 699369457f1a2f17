package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.contract.ContractException.Finding;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Collects the problems found in route declarations. */
public final class RouteFindings {

  private final List<Finding> findings = new ArrayList<>();
  private String currentRoute = "";

  /** Sets the route to which subsequently added findings refer. */
  public void setCurrentRoute(String route) {
    currentRoute = route;
  }

  public void add(String problem, String fix) {
    findings.add(new Finding(currentRoute, problem, fix));
  }

  public void checkDuplicates(List<String> parameters) {
    Set<String> seen = new HashSet<>();
    for (String parameter : parameters) {
      if (!seen.add(parameter)) {
        add("duplicate parameter '" + parameter + "'", "Use each parameter only once");
      }
    }
  }

  public int count() {
    return findings.size();
  }

  public List<Finding> list() {
    return List.copyOf(findings);
  }
}
