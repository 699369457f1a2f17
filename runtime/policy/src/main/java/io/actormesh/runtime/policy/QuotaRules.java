package io.actormesh.runtime.policy;

import static io.actormesh.runtime.policy.PolicyKeyTypes.MAX_CALLS;

import io.actormesh.router.CallAttribute;
import io.actormesh.runtime.config.StrictConfig;
import io.actormesh.runtime.config.TextRule;
import io.actormesh.throttle.Rate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads and writes {@code throttle.quota}: {@code { name = …, when { … }, key = …, rate = … }}. */
final class QuotaRules {

  static final String KEY = "throttle.quota";

  static final String NAME = "name";
  private static final String ATTRIBUTE = "key";
  private static final String RATE = "rate";
  private static final String BURST = "burst";
  static final TextRule NAME_RULE =
      TextRule.of(
          "a name that consists of lowercase letters, digits and hyphens",
          "[a-z0-9][a-z0-9-]{0,62}");

  /**
   * The syntax of a quota's key. The value {@code client} is valid only in {@code throttle.limits},
   * but it passes this rule so that it can be rejected with a more specific message.
   */
  private static final TextRule ATTRIBUTE_OR_CLIENT =
      new TextRule(CallMatches.ATTRIBUTE.expected(), CallLimits.KEY_RULE::accepts);

  private QuotaRules() {}

  static List<QuotaRule> read(StrictConfig section, String key) {
    Set<String> names = new HashSet<>();
    List<QuotaRule> rules = new ArrayList<>();
    for (StrictConfig rule : section.sections(key)) {
      QuotaRule read = read(rule);
      rules.add(read);
      if (!names.add(read.name()) && rule.isValid(NAME)) {
        rule.reject(NAME, "duplicate quota name", "Give each quota of the service a unique name");
      }
    }
    return List.copyOf(rules);
  }

  private static QuotaRule read(StrictConfig rule) {
    List.of(ATTRIBUTE, BURST).forEach(rule::declare);
    int rate = rule.integer(RATE, 1, MAX_CALLS);
    Optional<CallAttribute> attribute = rule.has(ATTRIBUTE) ? attribute(rule) : Optional.empty();
    CallMatches.Conditions when = CallMatches.conditions(rule);
    return new QuotaRule(
        rule.string(NAME, NAME_RULE),
        when.match(),
        when.routes(),
        attribute,
        Rate.perSecond(rate).withBurst(rule.has(BURST) ? rule.integer(BURST, 1, MAX_CALLS) : rate));
  }

  private static Optional<CallAttribute> attribute(StrictConfig rule) {
    String text = rule.string(ATTRIBUTE, ATTRIBUTE_OR_CLIENT);
    if (text.equals(CallLimit.Key.CLIENT)) {
      rule.reject(
          ATTRIBUTE,
          "a quota cannot use key = client, because only the ingress that a client connects to can"
              + " identify that client",
          "Set key = identity, or move the rule to " + CallLimits.KEY);
    }
    return CallAttribute.parse(text);
  }

  /** Converts the rules to the configuration format that {@link #read} accepts. */
  static Object render(List<QuotaRule> rules) {
    return rules.stream().map(QuotaRules::render).toList();
  }

  private static Map<String, Object> render(QuotaRule rule) {
    Map<String, Object> rendered = new LinkedHashMap<>();
    rendered.put(NAME, rule.name());
    CallMatches.render(rule.when(), rule.routes(), rendered);
    rule.key().ifPresent(key -> rendered.put(ATTRIBUTE, key.toString()));
    rendered.put(RATE, rule.rate().permits());
    rendered.put(BURST, rule.rate().burst());
    return rendered;
  }
}
