package io.actormesh.runtime.node.feature;

import io.actormesh.runtime.access.AccessGate;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.ingress.route.Route;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.policy.AccessPolicy;
import io.actormesh.runtime.policy.AccessRule;
import java.util.List;
import java.util.stream.Stream;

/** The startup checks of the services' configured access policies. */
final class AccessFindings {

  private AccessFindings() {}

  static void check(NodePlan plan, Findings findings) {
    for (String service : plan.declaredNames()) {
      checkShadowedDenials(service, plan.policies().current(service).access(), findings);
    }
    if (plan.settings().ingress().port().isPresent()) {
      checkExposed(plan, findings);
      checkProxied(plan, findings);
    }
  }

  /** Rejects deny rules that never apply. */
  static void checkShadowedDenials(String service, AccessPolicy access, Findings findings) {
    List<AccessRule> rules = access.rules();
    for (int i = 0; i < rules.size(); i++) {
      AccessRule later = rules.get(i);
      if (!later.allow()
          && rules.subList(0, i).stream()
              .filter(earlier -> access.shadows(earlier, later))
              .limit(1)
              .anyMatch(AccessRule::allow)) {
        findings.add(
            Finding.error(
                rulesOf(service) + "[" + i + "]",
                "",
                "this deny rule never applies, because an earlier allow rule matches all of its"
                    + " calls",
                "Move it before the allow rule, or remove it"));
      }
    }
  }

  private static void checkExposed(NodePlan plan, Findings findings) {
    // A lambda here would load the ingress classes, which may not be on the class path.
    for (ExposedService<?> exposed : plan.exposed()) {
      String service = exposed.contract().name();
      AccessPolicy access = plan.policies().current(service).access();
      boolean denied = !exposed.routes().isEmpty();
      for (Route<?> route : exposed.routes()) {
        denied &= !AccessGate.OPEN.of(service, route.operation().name()).mayAllowIngress(access);
      }
      if (denied) {
        findings.add(ingressDenied(service));
      }
    }
  }

  /** Checks the operations that the rules name, because an external service has no contract. */
  private static void checkProxied(NodePlan plan, Findings findings) {
    List<String> services =
        plan.settings().ingress().proxy().stream()
            .flatMap(route -> route.services().stream())
            .distinct()
            .toList();
    for (String service : services) {
      AccessPolicy access = plan.policies().current(service).access();
      Stream<String> named = access.rules().stream().flatMap(rule -> rule.operations().stream());
      if (Stream.concat(named, Stream.of(""))
          .noneMatch(name -> AccessGate.OPEN.ofExternal(service, name).mayAllowIngress(access))) {
        findings.add(ingressDenied(service));
      }
    }
  }

  private static Finding ingressDenied(String service) {
    return Finding.warning(
        rulesOf(service),
        "",
        "this node's ingress has routes to the service, but the access policy denies the ingress all"
            + " of their operations, so every request fails with 403",
        "Add { allow = [ingress] } before any deny rule, or remove the routes");
  }

  private static String rulesOf(String service) {
    return "actormesh.services." + service + ".access.rules";
  }
}
