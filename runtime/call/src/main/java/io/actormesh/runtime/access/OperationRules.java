package io.actormesh.runtime.access;

import io.actormesh.runtime.call.MeshCaller;
import io.actormesh.runtime.policy.AccessPolicy;
import io.actormesh.runtime.policy.AccessPolicy.Otherwise;
import io.actormesh.runtime.policy.AccessRule;
import io.actormesh.runtime.policy.CallerPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;

/** The rules of a policy that select one operation, and the outcome if none of them matches. */
final class OperationRules {

  /**
   * A rule with the callers that it matches for this operation.
   *
   * @param number the rule's position in the policy, starting at 1
   */
  record Rule(int number, boolean allow, List<CallerPattern> callers) {}

  private final AccessTarget target;
  private final AccessPolicy policy;
  private final boolean secured;
  private final List<Rule> rules = new ArrayList<>();

  OperationRules(AccessTarget target, AccessPolicy policy, boolean secured) {
    this.target = target;
    this.policy = policy;
    this.secured = secured;
    int narrowestAllow =
        policy.rules().stream()
            .filter(AccessRule::allow)
            .flatMapToInt(rule -> target.specificity(rule).stream())
            .max()
            .orElse(0);
    for (int i = 0; i < policy.rules().size(); i++) {
      AccessRule rule = policy.rules().get(i);
      OptionalInt specificity = target.specificity(rule);
      if (specificity.isPresent()) {
        // A broad rule for everybody must not reopen an operation that a narrower rule restricts.
        boolean overridden = rule.allow() && specificity.getAsInt() < narrowestAllow;
        List<CallerPattern> callers =
            rule.callers().stream().filter(caller -> !overridden || !caller.isGeneric()).toList();
        rules.add(new Rule(i + 1, rule.allow(), callers));
      }
    }
  }

  /** Returns the rules in evaluation order. */
  List<Rule> rules() {
    return rules;
  }

  /** Returns whether an allow rule selects the operation, and so excludes all other callers. */
  boolean isExclusive() {
    return rules.stream().anyMatch(Rule::allow);
  }

  /**
   * Returns the reason why a caller that matches no rule is denied, or empty if it is allowed. A
   * service may call itself, for example to deliver reminders, and the original of a mirrored call
   * was already admitted.
   */
  Optional<String> unmatchedDenial(String caller) {
    if (caller.equals(target.service()) || MeshCaller.isMirror(caller)) {
      return Optional.empty();
    }
    if (isExclusive()) {
      return Optional.of("the service's access.rules allow this operation only to other callers");
    }
    if (target.kind() == AccessTarget.Kind.STORED_DATA) {
      boolean open = !secured && policy.otherwise() != Otherwise.DENY && !policy.hasAllowRule();
      return open
          ? Optional.empty()
          : Optional.of("only an allow rule that names this operation grants stored data");
    }
    String noRule = "no rule in the service's access.rules allows the call, and access.default is ";
    if (policy.otherwise() == Otherwise.DENY) {
      return Optional.of(noRule + "deny");
    }
    // Exposing a service declares that the ingress may call it.
    return policy.otherwise().denies(secured) && !MeshCaller.isIngress(caller)
        ? Optional.of(
            noRule + "auto, which denies calls in the prod profile and in a mesh beyond loopback")
        : Optional.empty();
  }

  /**
   * Returns whether any call of a caller can be allowed, if only some of its properties are known.
   *
   * @param certain tests whether a pattern matches all of the caller's calls
   * @param unknown tests whether a pattern depends on a property that is not known
   */
  boolean mayAllow(
      String caller, Predicate<CallerPattern> certain, Predicate<CallerPattern> unknown) {
    for (Rule rule : rules) {
      if (rule.callers().stream().anyMatch(rule.allow() ? certain.or(unknown) : certain)) {
        return rule.allow() || policy.dryRun();
      }
    }
    return policy.dryRun() || unmatchedDenial(caller).isEmpty();
  }
}
