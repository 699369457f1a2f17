package io.actormesh.runtime.policy;

import io.actormesh.router.traffic.Groups;
import io.actormesh.router.traffic.MirrorRule;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.StrictConfig;
import io.actormesh.runtime.config.TextRule;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Reads and writes {@code mirror}: {@code { when { … }, share = 0.1, to = canary }}. */
final class MirrorRules {

  static final String KEY = "mirror";

  private static final String SHARE = "share";
  private static final String TO = "to";
  private static final String IGNORE = "ignore";
  private static final String VALUES = "values";
  private static final TextRule FIELD =
      TextRule.of("a field name, with dots for nested records", "[^\\p{Cntrl}\\s]{1,256}");

  private MirrorRules() {}

  static List<MirrorRule> read(StrictConfig section, String key) {
    return section.sections(key).stream().map(MirrorRules::read).toList();
  }

  private static MirrorRule read(StrictConfig rule) {
    List.of(SHARE, IGNORE, VALUES).forEach(rule::declare);
    return new MirrorRule(
        CallMatches.read(rule),
        rule.has(SHARE) ? rule.ratio(SHARE) : 1,
        rule.string(TO, TrafficGroups.GROUP),
        rule.has(IGNORE) ? Set.copyOf(rule.stringList(IGNORE, FIELD)) : Set.of(),
        !rule.has(VALUES) || rule.flag(VALUES));
  }

  /** Reports references to undefined groups. */
  static void checkGroups(StrictConfig section, SettingsLayer layer, Groups groups) {
    if (layer.has(TrafficKeys.MIRRORS) && section.isValid(KEY)) {
      List<StrictConfig> sections = section.sections(KEY);
      List<MirrorRule> rules = layer.get(TrafficKeys.MIRRORS);
      for (int i = 0; i < rules.size(); i++) {
        if (sections.get(i).isValid(TO) && groups.find(rules.get(i).to()).isEmpty()) {
          TrafficGroups.reportUnknown(sections.get(i), TO, rules.get(i).to(), groups);
        }
      }
    }
  }

  /**
   * Returns errors for rules that would mirror calls to non-idempotent operations. Requires the
   * operations of the contract.
   *
   * @param section the service's section, which contains the mirror rules
   */
  static List<Finding> findUnsafe(
      StrictConfig section, ServicePolicy policy, Set<String> operations) {
    List<Finding> unsafe = new ArrayList<>();
    for (int i = 0; i < policy.traffic().mirrors().size(); i++) {
      Set<String> named = CallMatches.operations(policy.traffic().mirrors().get(i).when());
      Set<String> nonIdempotent = new TreeSet<>(named.isEmpty() ? operations : named);
      nonIdempotent.removeIf(name -> policy.operation(name).idempotent());
      boolean noneIdempotent = named.isEmpty() && nonIdempotent.size() == operations.size();
      if (noneIdempotent || (!named.isEmpty() && !nonIdempotent.isEmpty())) {
        unsafe.add(
            Finding.error(
                section.path(KEY) + "[" + i + "]",
                section.originWithin(KEY + "[" + i + "]"),
                "mirroring would run non-idempotent operations twice: "
                    + String.join(", ", nonIdempotent),
                "Mirror only idempotent operations, or declare these operations idempotent if that"
                    + " is safe"));
      }
    }
    return unsafe;
  }

  /** Converts the rules to the configuration format that {@link #read} accepts. */
  static Object render(List<MirrorRule> rules) {
    List<Object> rendered = new ArrayList<>();
    for (MirrorRule rule : rules) {
      Map<String, Object> entry = new LinkedHashMap<>();
      CallMatches.render(rule.when(), entry);
      entry.put(SHARE, rule.share());
      entry.put(TO, rule.to());
      entry.put(IGNORE, new TreeSet<>(rule.ignore()));
      entry.put(VALUES, rule.values());
      rendered.add(entry);
    }
    return rendered;
  }
}
