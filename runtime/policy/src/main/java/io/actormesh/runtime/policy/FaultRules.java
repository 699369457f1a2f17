package io.actormesh.runtime.policy;

import io.actormesh.router.traffic.FaultRule;
import io.actormesh.runtime.config.StrictConfig;
import io.actormesh.runtime.config.UnitFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads and writes {@code faults}: {@code { when { … }, share = 0.1, delay = 200 ms }}. */
final class FaultRules {

  static final String KEY = "faults";

  private static final String SHARE = "share";
  private static final String DELAY = "delay";
  private static final String REFUSE = "refuse";

  private FaultRules() {}

  static List<FaultRule> read(StrictConfig section, String key) {
    return section.sections(key).stream().map(FaultRules::read).toList();
  }

  private static FaultRule read(StrictConfig rule) {
    List.of(SHARE, DELAY, REFUSE).forEach(rule::declare);
    FaultRule read =
        new FaultRule(
            CallMatches.read(rule),
            rule.has(SHARE) ? rule.ratio(SHARE) : 1,
            rule.has(DELAY)
                ? rule.duration(DELAY, Duration.ZERO, Duration.ofHours(1))
                : Duration.ZERO,
            rule.has(REFUSE) && rule.flag(REFUSE));
    if (!rule.has(DELAY) && !read.refuse() && rule.isValid(REFUSE)) {
      rule.reject(DELAY, "the rule injects no fault", "Set delay, refuse = on, or both");
    }
    return read;
  }

  /** Converts the rules to the configuration format that {@link #read} accepts. */
  static Object render(List<FaultRule> rules) {
    List<Object> rendered = new ArrayList<>();
    for (FaultRule rule : rules) {
      Map<String, Object> entry = new LinkedHashMap<>();
      CallMatches.render(rule.when(), entry);
      entry.put(SHARE, rule.share());
      entry.put(DELAY, UnitFormat.format(rule.delay()));
      entry.put(REFUSE, rule.refuse());
      rendered.add(entry);
    }
    return rendered;
  }
}
