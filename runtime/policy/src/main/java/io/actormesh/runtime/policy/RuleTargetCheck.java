package io.actormesh.runtime.policy;

import io.actormesh.router.CallAttribute;
import io.actormesh.router.traffic.CallMatch;
import io.actormesh.router.traffic.FaultRule;
import io.actormesh.router.traffic.MirrorRule;
import io.actormesh.router.traffic.TrafficRule;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.NearestKey;
import io.actormesh.runtime.config.StrictConfig;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds rules that can never match because they refer to an operation, field or route that does not
 * exist.
 */
final class RuleTargetCheck {

  private final StrictConfig section;
  private final Set<String> operations;
  private final Predicate<String> fields;
  private final List<Finding> findings = new ArrayList<>();

  private RuleTargetCheck(StrictConfig section, Set<String> operations, Predicate<String> fields) {
    this.section = section;
    this.operations = operations;
    this.fields = fields;
  }

  /**
   * Checks the rules that a service's section defines. Rules inherited from {@code default} are
   * skipped because they do not have to match every service.
   *
   * @param operations the names of the contract's operations
   * @param fields tests whether a message of the contract has a value at a path
   * @param routes the routes through which this node's ingress exposes the service; empty if the
   *     service is not exposed
   */
  static List<Finding> check(
      StrictConfig section,
      ServicePolicy policy,
      Set<String> operations,
      Predicate<String> fields,
      Set<String> routes) {
    RuleTargetCheck checker = new RuleTargetCheck(section, operations, fields);
    TrafficPolicy traffic = policy.traffic();
    checker.checkRules(TrafficRules.KEY, traffic.routes().stream().map(TrafficRule::when).toList());
    checker.checkRules(FaultRules.KEY, traffic.faults().stream().map(FaultRule::when).toList());
    checker.checkRules(MirrorRules.KEY, traffic.mirrors().stream().map(MirrorRule::when).toList());
    checker.checkRules(
        PriorityRules.KEY, traffic.priorities().stream().map(PriorityRule::when).toList());
    List<QuotaRule> quotas = policy.throttle().quotas();
    checker.checkRules(QuotaRules.KEY, quotas.stream().map(QuotaRule::when).toList());
    for (int i = 0; section.has(QuotaRules.KEY) && i < quotas.size(); i++) {
      checker.checkFields(QuotaRules.KEY, i, "key", quotas.get(i).key().stream());
      checker.checkRoutes(QuotaRules.KEY, i, quotas.get(i).routes(), routes);
    }
    checker.checkLimits(policy.throttle().limits(), routes);
    if (section.has(TrafficRules.KEY)) {
      for (int i = 0; i < traffic.routes().size(); i++) {
        checker.checkFields(TrafficRules.KEY, i, "key", traffic.routes().get(i).key().stream());
      }
    }
    checker.checkAccessRules(policy.access().rules());
    if (section.has(BalanceKeys.KEY.path())) {
      checker.checkFields(BalanceKeys.KEY.path(), policy.balance().key().stream());
    }
    return checker.findings;
  }

  private void checkLimits(List<CallLimit> limits, Set<String> exposed) {
    checkRules(CallLimits.KEY, limits.stream().map(CallLimit::when).toList());
    for (int i = 0; section.has(CallLimits.KEY) && i < limits.size(); i++) {
      CallLimit limit = limits.get(i);
      checkFields(CallLimits.KEY, i, "key", limit.key().flatMap(CallLimit.Key::attribute).stream());
      checkRoutes(CallLimits.KEY, i, limit.routes(), exposed);
    }
  }

  private void checkRoutes(String key, int rule, Set<String> named, Set<String> exposed) {
    for (String route : exposed.isEmpty() ? Set.<String>of() : named) {
      if (!exposed.contains(route) && !route.equals(CallMatch.PRESENT) && !route.isEmpty()) {
        addError(
            key + "[" + rule + "].when",
            "the ingress has no route " + route + " for this service",
            NearestKey.of(route, exposed)
                .map(suggestion -> "Did you mean " + suggestion + "?")
                .orElse(
                    "Specify the method and path exactly as declared, for example "
                        + example(exposed)));
      }
    }
  }

  private static String example(Set<String> routes) {
    return routes.stream().min(Comparator.naturalOrder()).orElse("");
  }

  private void checkAccessRules(List<AccessRule> rules) {
    String key = AccessKeys.RULES.path();
    for (int i = 0; section.has(key) && i < rules.size(); i++) {
      for (String pattern : rules.get(i).operations()) {
        if (operations.stream().noneMatch(name -> CallerPattern.covers(pattern, name))
            && OperationNames.STORED_DATA.stream()
                .noneMatch(name -> OperationNames.namesStoredData(pattern, name))) {
          addError(
              key + "[" + i + "].operations",
              "the contract has no operation " + pattern,
              suggestOperation(pattern));
        }
      }
    }
  }

  private void checkRules(String key, List<CallMatch> rules) {
    for (int i = 0; section.has(key) && i < rules.size(); i++) {
      checkFields(key, i, "when", rules.get(i).values().keySet().stream());
      for (String operation : CallMatches.operations(rules.get(i))) {
        if (!operations.contains(operation) && !operation.equals(CallMatch.PRESENT)) {
          addError(
              key + "[" + i + "].when",
              "the contract has no operation " + operation,
              suggestOperation(operation));
        }
      }
    }
  }

  private void checkFields(String key, int rule, String part, Stream<CallAttribute> attributes) {
    checkFields(key + "[" + rule + "]." + part, attributes);
  }

  private void checkFields(String settingPath, Stream<CallAttribute> attributes) {
    attributes
        .filter(attribute -> attribute.kind() == CallAttribute.Kind.ARGUMENT)
        .filter(attribute -> !fields.test(attribute.name()))
        .forEach(
            attribute ->
                addError(
                    settingPath,
                    "no message in the contract has a single-valued field " + attribute.name(),
                    "Use the Java name of a field that is not a list or map, with dots for nested"
                        + " records"));
  }

  private String suggestOperation(String operation) {
    return NearestKey.of(operation, operations)
        .map(name -> "Did you mean " + name + "?")
        .orElseGet(() -> "Available operations: " + String.join(", ", operations));
  }

  private void addError(String settingPath, String problem, String fix) {
    findings.add(
        Finding.error(section.path(settingPath), section.originWithin(settingPath), problem, fix));
  }
}
