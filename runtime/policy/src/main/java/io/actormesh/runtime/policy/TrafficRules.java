package io.actormesh.runtime.policy;

import io.actormesh.router.CallAttribute;
import io.actormesh.router.traffic.CallMatch;
import io.actormesh.router.traffic.ClusterTarget;
import io.actormesh.router.traffic.Groups;
import io.actormesh.router.traffic.TrafficRule;
import io.actormesh.router.traffic.TrafficRule.Fallback;
import io.actormesh.runtime.config.StrictConfig;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads and writes {@code routes}: {@code { when { … }, split { … }, key = …, fallback = … }}. */
final class TrafficRules {

  static final String KEY = "routes";

  private static final String TO = "to";
  private static final String SPLIT = "split";
  private static final String ATTRIBUTE = "key";
  private static final String FALLBACK = "fallback";
  private static final int MAX_WEIGHT = 1_000_000;

  private TrafficRules() {}

  static List<TrafficRule> read(StrictConfig section, String key) {
    List<TrafficRule> rules = new ArrayList<>();
    for (StrictConfig rule : section.sections(key)) {
      CallMatch when = CallMatches.read(rule);
      Map<String, Integer> split = readSplit(rule);
      Optional<CallAttribute> attribute =
          hasOptional(rule, ATTRIBUTE)
              ? CallAttribute.parse(rule.string(ATTRIBUTE, CallMatches.ATTRIBUTE))
              : Optional.empty();
      Fallback fallback =
          hasOptional(rule, FALLBACK) ? rule.choice(FALLBACK, Fallback.class) : Fallback.SPLIT;
      if (!split.isEmpty()) {
        rules.add(new TrafficRule(when, split, attribute, fallback));
      }
    }
    return rules;
  }

  /**
   * Reads the groups of a rule and their weights. If they are invalid, reports a finding and
   * returns an empty map.
   */
  private static Map<String, Integer> readSplit(StrictConfig rule) {
    boolean singleTarget = hasOptional(rule, TO);
    if (singleTarget == rule.has(SPLIT)) {
      rule.declare(SPLIT);
      rule.reject(
          TO,
          "a rule must have exactly one of the settings 'to' and 'split'",
          "Set either 'to' or 'split'");
      return Map.of();
    }
    if (singleTarget) {
      String group = rule.string(TO, TrafficGroups.GROUP);
      return group.isEmpty() ? Map.of() : Map.of(group, 1);
    }
    Map<String, Integer> split = rule.integerMap(SPLIT, TrafficGroups.GROUP, 0, MAX_WEIGHT);
    if (split.size() < rule.section(SPLIT).names().size()) {
      return Map.of();
    }
    if (split.size() > TrafficRule.MAX_GROUPS) {
      rule.reject(SPLIT, "exceeds the limit of " + TrafficRule.MAX_GROUPS + " groups", "");
      return Map.of();
    }
    if (split.values().stream().noneMatch(weight -> weight > 0)) {
      rule.reject(
          SPLIT, "no group has a positive weight", "Give at least one group a weight above 0");
      return Map.of();
    }
    return split;
  }

  private static boolean hasOptional(StrictConfig rule, String key) {
    rule.declare(key);
    return rule.has(key);
  }

  /** Reports references to undefined groups. */
  static void checkGroups(StrictConfig section, SettingsLayer layer, Groups groups) {
    if (!layer.has(TrafficKeys.ROUTES) || !section.isValid(KEY)) {
      return;
    }
    List<TrafficRule> rules = layer.get(TrafficKeys.ROUTES);
    List<StrictConfig> sections = section.sections(KEY);
    // The check is skipped if invalid rules were dropped during reading, because the indexes of
    // rules and sections would not match.
    for (int i = 0; rules.size() == sections.size() && i < rules.size(); i++) {
      StrictConfig rule = sections.get(i);
      rules.get(i).split().keySet().stream()
          .filter(name -> !ClusterTarget.isCluster(name) && groups.find(name).isEmpty())
          .forEach(
              name -> TrafficGroups.reportUnknown(rule, rule.has(TO) ? TO : SPLIT, name, groups));
    }
  }

  /** Converts the rules to the configuration format that {@link #read} accepts. */
  static Object render(List<TrafficRule> rules) {
    return rules.stream().map(TrafficRules::render).toList();
  }

  private static Map<String, Object> render(TrafficRule rule) {
    Map<String, Object> rendered = new LinkedHashMap<>();
    CallMatches.render(rule.when(), rendered);
    rendered.put(SPLIT, rule.split());
    rule.key().ifPresent(key -> rendered.put(ATTRIBUTE, key.toString()));
    rendered.put(FALLBACK, ConstantNames.of(rule.fallback()));
    return rendered;
  }
}
