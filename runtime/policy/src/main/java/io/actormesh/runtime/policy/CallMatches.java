package io.actormesh.runtime.policy;

import io.actormesh.router.CallAttribute;
import io.actormesh.router.traffic.CallMatch;
import io.actormesh.runtime.config.StrictConfig;
import io.actormesh.runtime.config.TextRule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads and writes {@code when { "header:x-canary" = always, group = [test, "zone:eu-1"] }}. */
final class CallMatches {

  /** The syntax of a call attribute in a policy. */
  static final TextRule ATTRIBUTE =
      new TextRule(CallAttribute.EXPECTED, text -> CallAttribute.parse(text).isPresent());

  static final String WHEN = "when";

  private static final String GROUP = "group";

  /** The condition on the ingress route that received a call. */
  private static final String ROUTE = "route";

  private static final TextRule CONDITION =
      new TextRule(
          GROUP + ", " + ATTRIBUTE.expected(),
          text -> text.equals(GROUP) || ATTRIBUTE.accepts(text));
  private static final TextRule CONDITION_OR_ROUTE =
      new TextRule(
          ROUTE + ", " + CONDITION.expected(),
          text -> text.equals(ROUTE) || CONDITION.accepts(text));

  /** A value has no maximum length, because a header can be as long as the ingress allows. */
  private static final TextRule VALUE =
      new TextRule(
          "a single-line string", text -> text.chars().noneMatch(c -> c < ' ' || c == 0x7F));

  private CallMatches() {}

  /**
   * The conditions of a rule that can also match on the ingress route.
   *
   * @param routes the ingress routes; an empty set matches all calls
   */
  record Conditions(CallMatch match, Set<String> routes) {}

  /** Reads the {@code when} conditions of a rule. A rule without conditions matches all calls. */
  static CallMatch read(StrictConfig rule) {
    return match(rule, rule.stringListMap(WHEN, CONDITION, VALUE));
  }

  /** Reads the {@code when} conditions of a rule, including ingress routes. */
  static Conditions conditions(StrictConfig rule) {
    Map<String, List<String>> when = rule.stringListMap(WHEN, CONDITION_OR_ROUTE, VALUE);
    return new Conditions(match(rule, when), Set.copyOf(when.getOrDefault(ROUTE, List.of())));
  }

  private static CallMatch match(StrictConfig rule, Map<String, List<String>> when) {
    Map<CallAttribute, Set<String>> values = new HashMap<>();
    when.forEach(
        (name, accepted) ->
            CallAttribute.parse(name)
                .ifPresent(attribute -> values.put(attribute, Set.copyOf(accepted))));
    boolean emptyGroups = when.containsKey(GROUP) && when.getOrDefault(GROUP, List.of()).isEmpty();
    if (emptyGroups && rule.section(WHEN).isValid(GROUP)) {
      rule.reject(
          WHEN,
          "the group list is empty",
          "List at least one group, or remove the group condition");
    }
    return new CallMatch(values, Set.copyOf(when.getOrDefault(GROUP, List.of())));
  }

  /**
   * Returns whether a call matches a condition on the route. The condition covers all routes of the
   * operation, so that a client cannot evade a limit through another entrance of the ingress.
   *
   * @param route the route that received the call, or null if it did not arrive through an ingress
   * @param operationRoutes the routes of the call's operation
   */
  static boolean matchesRoute(
      @Nullable String route, List<String> operationRoutes, Set<String> routes) {
    if (routes.isEmpty()) {
      return true;
    }
    if (route == null) {
      return routes.contains("");
    }
    for (int i = 0; i < operationRoutes.size(); i++) {
      if (routes.contains(operationRoutes.get(i))) {
        return true;
      }
    }
    return routes.contains(route) || routes.contains(CallMatch.PRESENT);
  }

  /**
   * Returns the operations that a rule's conditions list, or an empty set if the rule applies to
   * all operations.
   */
  static Set<String> operations(CallMatch match) {
    return match.values().entrySet().stream()
        .filter(each -> each.getKey().kind() == CallAttribute.Kind.OPERATION)
        .findFirst()
        .map(Map.Entry::getValue)
        .orElse(Set.of());
  }

  /**
   * Adds the {@code when} conditions to a rule that is being converted to the configuration format.
   */
  static void render(CallMatch match, Map<String, Object> rule) {
    render(match, Set.of(), rule);
  }

  /**
   * Adds the {@code when} conditions, including ingress routes, to a rule that is being converted
   * to the configuration format.
   */
  static void render(CallMatch match, Set<String> routes, Map<String, Object> rule) {
    Map<String, Object> when = new TreeMap<>();
    match
        .values()
        .forEach((attribute, accepted) -> when.put(attribute.toString(), new TreeSet<>(accepted)));
    if (!match.groups().isEmpty()) {
      when.put(GROUP, new TreeSet<>(match.groups()));
    }
    if (!routes.isEmpty()) {
      when.put(ROUTE, new TreeSet<>(routes));
    }
    if (!when.isEmpty()) {
      rule.put(WHEN, when);
    }
  }
}
