package io.actormesh.runtime.policy;

import static io.actormesh.runtime.policy.PolicyKeyTypes.MAX_CALLS;

import io.actormesh.router.CallAttribute;
import io.actormesh.router.CallAttribute.Kind;
import io.actormesh.runtime.config.StrictConfig;
import io.actormesh.runtime.config.TextRule;
import io.actormesh.runtime.policy.CallLimit.At;
import io.actormesh.runtime.policy.CallLimit.Most;
import io.actormesh.throttle.Rate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads and writes {@code throttle.limits}: {@code { name = …, when { … }, key = …, rate = … }} or
 * {@code in-flight = …}.
 */
final class CallLimits {

  static final String KEY = "throttle.limits";

  private static final String AT = "at";
  private static final String ATTRIBUTE = "key";
  private static final String RATE = "rate";
  private static final String BURST = "burst";
  private static final String IN_FLIGHT = "in-flight";
  private static final String SHADOW = "shadow";
  static final TextRule KEY_RULE =
      new TextRule(
          CallLimit.Key.CLIENT + ", " + CallMatches.ATTRIBUTE.expected(),
          text -> text.equals(CallLimit.Key.CLIENT) || CallMatches.ATTRIBUTE.accepts(text));

  private CallLimits() {}

  static List<CallLimit> read(StrictConfig section, String key) {
    Set<String> names = new HashSet<>();
    List<CallLimit> limits = new ArrayList<>();
    for (StrictConfig rule : section.sections(key)) {
      CallLimit read = read(rule);
      limits.add(read);
      if (!names.add(read.name()) && rule.isValid(QuotaRules.NAME)) {
        rule.reject(
            QuotaRules.NAME,
            "duplicate limit name",
            "Give each limit of the service a unique name");
      }
    }
    return List.copyOf(limits);
  }

  private static CallLimit read(StrictConfig rule) {
    List.of(AT, ATTRIBUTE, RATE, BURST, IN_FLIGHT, SHADOW).forEach(rule::declare);
    CallMatches.Conditions when = CallMatches.conditions(rule);
    CallLimit limit =
        new CallLimit(
            rule.string(QuotaRules.NAME, QuotaRules.NAME_RULE),
            rule.has(AT) ? rule.choice(AT, At.class) : At.CALLER,
            when.match(),
            when.routes(),
            rule.has(ATTRIBUTE)
                ? Optional.of(key(rule.string(ATTRIBUTE, KEY_RULE)))
                : Optional.empty(),
            readMaximum(rule),
            rule.has(SHADOW) && rule.flag(SHADOW));
    if (limit.at() == At.SERVICE) {
      checkServiceSideLimit(rule, limit);
    }
    return limit;
  }

  /** Rejects conditions that the serving node cannot evaluate when a call arrives. */
  private static void checkServiceSideLimit(StrictConfig rule, CallLimit limit) {
    if (!limit.routes().isEmpty()) {
      rule.reject(
          AT,
          "at = service cannot be combined with a route condition, because the serving node does"
              + " not receive the ingress route",
          "Remove the at setting so that the ingress enforces the limit");
    } else if (limit.attributes().anyMatch(attribute -> attribute.kind() == Kind.ARGUMENT)) {
      rule.reject(
          AT,
          "at = service cannot be combined with an argument attribute, because the serving node"
              + " decodes arguments only after admission",
          "Remove the at setting so that the calling node enforces the limit");
    } else if (limit.attributes().anyMatch(attribute -> attribute.kind() == Kind.ENTITY_KEY)) {
      rule.reject(
          AT,
          "at = service cannot be combined with entity-key, because the serving node determines"
              + " the key only after admission",
          "Remove the at setting so that the calling node enforces the limit");
    }
  }

  private static CallLimit.Key key(String text) {
    return new CallLimit.Key(CallAttribute.parse(text));
  }

  private static Most readMaximum(StrictConfig rule) {
    if (!rule.has(RATE) && !rule.has(IN_FLIGHT)) {
      rule.reject(
          RATE,
          "a limit requires rate or in-flight",
          "Set rate (calls per second) or in-flight (concurrent calls)");
      return new Most.InFlight(1);
    }
    if (rule.has(RATE) && rule.has(IN_FLIGHT)) {
      rule.reject(
          IN_FLIGHT,
          "rate and in-flight cannot be set in the same limit",
          "Define two separate limits");
      return new Most.InFlight(1);
    }
    if (rule.has(IN_FLIGHT)) {
      if (rule.has(BURST)) {
        rule.reject(
            BURST,
            "burst does not apply to an in-flight limit",
            "Remove burst, or set rate instead of in-flight");
      }
      return new Most.InFlight(rule.integer(IN_FLIGHT, 1, MAX_CALLS));
    }
    int rate = rule.integer(RATE, 1, MAX_CALLS);
    int burst = rule.has(BURST) ? rule.integer(BURST, 1, MAX_CALLS) : rate;
    return new Most.Calls(Rate.perSecond(rate).withBurst(burst));
  }

  /** Converts the limits to the configuration format that {@link #read} accepts. */
  static Object render(List<CallLimit> limits) {
    return limits.stream().map(CallLimits::render).toList();
  }

  private static Map<String, Object> render(CallLimit limit) {
    Map<String, Object> rendered = new LinkedHashMap<>();
    rendered.put(QuotaRules.NAME, limit.name());
    if (limit.at() != At.CALLER) {
      rendered.put(AT, ConstantNames.of(limit.at()));
    }
    CallMatches.render(limit.when(), limit.routes(), rendered);
    limit.key().ifPresent(key -> rendered.put(ATTRIBUTE, key.toString()));
    if (limit.most() instanceof Most.Calls calls) {
      rendered.put(RATE, calls.rate().permits());
      rendered.put(BURST, calls.rate().burst());
    } else if (limit.most() instanceof Most.InFlight inFlight) {
      rendered.put(IN_FLIGHT, inFlight.calls());
    }
    if (limit.shadow()) {
      rendered.put(SHADOW, true);
    }
    return rendered;
  }
}
