package io.actormesh.runtime.node;

import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.ingress.auth.RuleFindings;
import io.actormesh.runtime.policy.AccessPolicy.Otherwise;
import io.actormesh.runtime.policy.AccessRule;
import io.actormesh.runtime.policy.CallerPattern.Kind;
import io.actormesh.runtime.policy.ServicePolicy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Reports the requests that are exempt from a default or a rule that appears to cover them. The
 * result reflects the current policies.
 */
final class AccessExemptions {

  private final NodePlan plan;
  private final ServicePolicy defaults;
  private final Set<String> external;
  private final List<String> sentences = new ArrayList<>();

  private AccessExemptions(NodePlan plan) {
    this.plan = plan;
    this.defaults = plan.policies().defaults();
    this.external = plan.features().external().names();
  }

  /** Returns a description of each exemption, with the way to remove it. */
  static List<String> of(NodePlan plan) {
    AccessExemptions report = new AccessExemptions(plan);
    if (plan.settings().ingress().port().isPresent()) {
      report.checkIngress();
    }
    report.checkStoredData();
    report.checkExternalServices();
    return report.sentences;
  }

  private void checkIngress() {
    boolean applicationRoutes = plan.hasApplicationRoutes();
    Set<String> routed = new TreeSet<>();
    // A lambda here would load the ingress classes, which may not be on the class path.
    for (ExposedService<?> exposed : plan.exposed()) {
      routed.add(exposed.contract().name());
    }
    plan.settings().ingress().proxy().forEach(route -> routed.addAll(route.services()));
    report(
        applicationRoutes ? plan.policies().services() : routed,
        policy ->
            deniesByDefault(policy)
                && !decides(policy, Kind.INGRESS, rule -> rule.concerns("*"))
                && (!routed.contains(policy.service())
                    || policy.access().rules().stream().anyMatch(AccessRule::allow)),
        "The ingress is exempt from access.default, so its routes can call these services without"
            + " an allow rule",
        "End their access.rules with { deny = [ingress] }, or confirm the exemption with { allow ="
            + " [ingress] }.");
    sentences.addAll(
        new RuleFindings(
                plan.settings().ingress().security(),
                ExposedService.guardedRoutes(plan.exposed(), plan.http().guardedHandlers()),
                applicationRoutes)
            .exemptions(plan.remoteClusters().exported().keySet(), external, this::hasDenyRule));
  }

  private boolean hasDenyRule(String service) {
    return !plan.policies().current(service).access().rules().stream().allMatch(AccessRule::allow);
  }

  private void checkStoredData() {
    List<String> keyed =
        plan.hostings().stream()
            .filter(hosting -> hosting.keyed().isPresent())
            .map(hosting -> hosting.contract().name())
            .toList();
    report(
        plan.views().stream().map(view -> view.table().service()).distinct().toList(),
        policy ->
            !keyed.contains(policy.service())
                && policy.access().rules().isEmpty()
                && !policy.access().otherwise().denies(isProd()),
        "This node queries views without the access rules that other nodes may have configured for"
            + " their sources",
        "Configure the same access.rules on this node, or set them in a runtime policy.");
  }

  private void checkExternalServices() {
    report(
        external,
        policy -> hasLimits(defaults) && !hasLimits(policy),
        "The rates, quotas and limits in services.default do not apply to these external services",
        "Set them in the policy of each service.");
    boolean restricted =
        defaults.access().otherwise() == Otherwise.DENY
            || defaults.access().rules().stream().anyMatch(rule -> !rule.allow());
    report(
        external,
        policy -> restricted && policy.access().otherwise() == Otherwise.AUTO,
        "The access settings in services.default do not apply to these external services",
        "Set access.default and access.rules in the policy of each service.");
  }

  private static boolean hasLimits(ServicePolicy policy) {
    ServicePolicy.Throttle throttle = policy.throttle();
    return throttle.rate() > 0
        || throttle.byteRate() > 0
        || !throttle.quotas().isEmpty()
        || !throttle.limits().isEmpty();
  }

  private boolean deniesByDefault(ServicePolicy policy) {
    Otherwise own = policy.access().otherwise();
    return own.denies(isProd())
        || (own == Otherwise.AUTO && defaults.access().otherwise() == Otherwise.DENY);
  }

  private boolean isProd() {
    return plan.settings().profile() == NodeSettings.Profile.PROD;
  }

  /** Returns whether a rule decides for all callers of a kind, so that no default is needed. */
  private static boolean decides(ServicePolicy policy, Kind kind, Predicate<AccessRule> applies) {
    return policy.access().rules().stream()
        .filter(applies)
        .flatMap(rule -> rule.callers().stream())
        .anyMatch(caller -> caller.kind() == kind || caller.kind() == Kind.ANYONE);
  }

  private void report(
      Collection<String> services, Predicate<ServicePolicy> exempt, String problem, String fix) {
    List<String> names =
        services.stream()
            .filter(name -> exempt.test(plan.policies().current(name)))
            .sorted()
            .toList();
    if (!names.isEmpty()) {
      sentences.add(problem + ": " + String.join(", ", names) + ". " + fix);
    }
  }
}
