package io.actormesh.runtime.policy;

import io.actormesh.router.traffic.Groups;
import io.actormesh.runtime.config.StrictConfig;
import io.actormesh.runtime.config.TextRule;
import io.actormesh.runtime.policy.AccessPolicy.Otherwise;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The {@code access.*} settings, which configure access control. */
final class AccessKeys {

  static final PolicyKey<ServicePolicy, Otherwise> DEFAULT =
      PolicyKeyTypes.constant("access.default", p -> p.access().otherwise(), Otherwise.class);
  static final PolicyKey<ServicePolicy, Boolean> DRY_RUN =
      new PolicyKey<>("access.dry-run", StrictConfig::flag, p -> p.access().dryRun(), on -> on);
  static final PolicyKey<ServicePolicy, List<AccessRule>> RULES =
      new PolicyKey<>(
          "access.rules", AccessKeys::read, p -> p.access().rules(), AccessKeys::render);

  static final List<PolicyKey<ServicePolicy, ?>> ALL = List.of(DEFAULT, DRY_RUN, RULES);

  private static final String ALLOW = "allow";
  private static final String DENY = "deny";
  private static final String OPERATIONS = "operations";
  private static final TextRule OPERATION =
      TextRule.of("an operation name or a prefix followed by *", "[A-Za-z0-9._-]{1,128}\\*?|\\*");

  private AccessKeys() {}

  static AccessPolicy of(SettingsLayer layer) {
    return new AccessPolicy(layer.get(DEFAULT), layer.get(DRY_RUN), layer.get(RULES));
  }

  private static List<AccessRule> read(StrictConfig section, String key) {
    return section.sections(key).stream().map(AccessKeys::read).toList();
  }

  private static AccessRule read(StrictConfig rule) {
    List.of(ALLOW, DENY, OPERATIONS).forEach(rule::declare);
    boolean allow = rule.has(ALLOW);
    if (allow == rule.has(DENY)) {
      rule.reject(
          ALLOW, "a rule must have exactly one of allow and deny", "Set either allow or deny");
      return new AccessRule(false, List.of(), List.of());
    }
    String key = allow ? ALLOW : DENY;
    List<CallerPattern> callers =
        rule.stringList(key, CallerPattern.RULE).stream()
            .flatMap(text -> CallerPattern.parse(text).stream())
            .toList();
    if (callers.isEmpty() && rule.isValid(key)) {
      rule.reject(
          key,
          "the list of callers is empty, so the rule has no effect",
          "Add at least one caller, such as anyone");
    }
    return new AccessRule(
        allow, callers, rule.has(OPERATIONS) ? rule.stringList(OPERATIONS, OPERATION) : List.of());
  }

  /** Reports references to undefined groups. */
  static void checkGroups(StrictConfig section, SettingsLayer layer, Groups groups) {
    if (!layer.has(RULES) || !section.isValid(RULES.path())) {
      return;
    }
    List<StrictConfig> sections = section.sections(RULES.path());
    List<AccessRule> rules = layer.get(RULES);
    for (int i = 0; i < rules.size(); i++) {
      StrictConfig rule = sections.get(i);
      rules.get(i).callers().stream()
          .filter(caller -> caller.kind() == CallerPattern.Kind.GROUP)
          .map(CallerPattern::value)
          .filter(group -> groups.find(group).isEmpty())
          .forEach(
              group ->
                  TrafficGroups.reportUnknown(rule, rule.has(ALLOW) ? ALLOW : DENY, group, groups));
    }
  }

  /** Converts the rules to the configuration format that {@link #read} accepts. */
  private static Object render(List<AccessRule> rules) {
    List<Object> rendered = new ArrayList<>();
    for (AccessRule rule : rules) {
      Map<String, Object> entry = new LinkedHashMap<>();
      entry.put(
          rule.allow() ? ALLOW : DENY,
          rule.callers().stream().map(CallerPattern::toString).toList());
      if (!rule.operations().isEmpty()) {
        entry.put(OPERATIONS, rule.operations());
      }
      rendered.add(entry);
    }
    return rendered;
  }
}
