package io.actormesh.runtime.policy;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.config.StrictConfig;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads and writes {@code priorities}: {@code { when { … }, priority = sheddable }}. */
final class PriorityRules {

  static final String KEY = "priorities";

  private static final String PRIORITY = "priority";

  private PriorityRules() {}

  static List<PriorityRule> read(StrictConfig section, String key) {
    return section.sections(key).stream()
        .map(
            rule -> new PriorityRule(CallMatches.read(rule), rule.choice(PRIORITY, Priority.class)))
        .toList();
  }

  /** Converts the rules to the configuration format that {@link #read} accepts. */
  static Object render(List<PriorityRule> rules) {
    List<Object> rendered = new ArrayList<>();
    for (PriorityRule rule : rules) {
      Map<String, Object> entry = new LinkedHashMap<>();
      CallMatches.render(rule.when(), entry);
      entry.put(PRIORITY, ConstantNames.of(rule.priority()));
      rendered.add(entry);
    }
    return rendered;
  }
}
