package io.actormesh.runtime.policy;

import com.typesafe.config.Config;
import io.actormesh.router.traffic.CallMatch;
import io.actormesh.router.traffic.FaultRule;
import io.actormesh.router.traffic.Groups;
import io.actormesh.router.traffic.MirrorRule;
import io.actormesh.router.traffic.Selector;
import io.actormesh.router.traffic.TrafficRule;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.NearestKey;
import io.actormesh.runtime.config.StrictConfig;
import io.actormesh.runtime.config.TextRule;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Reads {@code actormesh.groups}, the named label selectors for endpoints. */
final class TrafficGroups {

  /** The syntax of a reference to a group. */
  static final TextRule GROUP =
      TextRule.of(
          "a group name or a label:value pair such as \"version:2\"",
          "[A-Za-z0-9][A-Za-z0-9._/-]{0,316}(:[^\\p{Cntrl}]{0,256})?");

  private TrafficGroups() {}

  static Groups read(Config config, Findings findings) {
    StrictConfig root = StrictConfig.of(config, "actormesh.groups", findings);
    Map<String, Selector> groups = new TreeMap<>();
    for (String name : root.names()) {
      if (!TextRule.NAME.accepts(name)) {
        root.reject(name, "the group name is not " + TextRule.NAME.expected(), "");
      }
      Map<String, Set<String>> values = new TreeMap<>();
      root.stringListMap(name, TextRule.LABEL, TextRule.LABEL_VALUE)
          .forEach((label, accepted) -> values.put(label, Set.copyOf(accepted)));
      groups.put(name, new Selector(values));
    }
    return new Groups(groups);
  }

  /** Reports references to undefined groups in all rules of a section. */
  static void check(StrictConfig section, SettingsLayer layer, Groups groups) {
    TrafficRules.checkGroups(section, layer, groups);
    MirrorRules.checkGroups(section, layer, groups);
    BalanceKeys.checkGroups(section, layer, groups);
    AccessKeys.checkGroups(section, layer, groups);
    checkCallers(section, layer, TrafficKeys.ROUTES, TrafficRule::when, groups);
    checkCallers(section, layer, TrafficKeys.FAULTS, FaultRule::when, groups);
    checkCallers(section, layer, TrafficKeys.MIRRORS, MirrorRule::when, groups);
    checkCallers(section, layer, TrafficKeys.PRIORITIES, PriorityRule::when, groups);
    checkCallers(section, layer, ThrottleKeys.QUOTAS, QuotaRule::when, groups);
    checkCallers(section, layer, ThrottleKeys.LIMITS, CallLimit::when, groups);
  }

  private static <R> void checkCallers(
      StrictConfig section,
      SettingsLayer layer,
      PolicyKey<ServicePolicy, List<R>> key,
      Function<R, CallMatch> when,
      Groups groups) {
    if (!layer.has(key) || !section.isValid(key.path())) {
      return;
    }
    List<R> rules = layer.get(key);
    List<StrictConfig> sections = section.sections(key.path());
    // The check is skipped if invalid rules were dropped during reading, because the indexes of
    // rules and sections would not match.
    for (int i = 0; rules.size() == sections.size() && i < rules.size(); i++) {
      StrictConfig rule = sections.get(i);
      when.apply(rules.get(i)).groups().stream()
          .filter(name -> groups.find(name).isEmpty())
          .forEach(name -> reportUnknown(rule, CallMatches.WHEN, name, groups));
    }
  }

  /** Reports a reference to an undefined group. */
  static void reportUnknown(StrictConfig rule, String key, String name, Groups groups) {
    String fix =
        NearestKey.of(name, groups.names())
            .map(suggestion -> "Did you mean " + suggestion + "?")
            .orElse("Define the group in actormesh.groups, or use a label such as \"version:2\"");
    rule.reject(key, "unknown group " + name, fix);
  }
}
