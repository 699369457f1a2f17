package io.actormesh.router.traffic;

import io.actormesh.router.CallAttribute;
import io.actormesh.router.RoutedCall;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rules that may match a call, in their order and without visiting the others. Each rule
 * is indexed by the values of one condition, so the caller must still test a candidate.
 * Thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class CallMatchIndex {

  /** The result of a search that finds no further candidate. */
  public static final int END = Integer.MAX_VALUE;

  /** The ascending positions of the rules that accept each value of an attribute. */
  private record Column(CallAttribute attribute, Map<String, List<Integer>> positions) {}

  /** A condition that lists its values. Without an attribute, it concerns the ingress route. */
  private record Condition(Optional<CallAttribute> attribute, Set<String> values) {}

  /** The index of the rules that accept a node with the given groups. */
  private record NodeIndex(Predicate<String> groups, CallMatchIndex index) {}

  private record Rule(int position, List<Condition> conditions, Set<String> groups) {
    boolean accepts(Predicate<String> node) {
      return groups.isEmpty() || groups.stream().anyMatch(node);
    }
  }

  private final List<Rule> rules;
  private final boolean dependsOnGroups;
  private volatile @Nullable NodeIndex ofNode;
  private final List<Integer> unindexed = new ArrayList<>();
  private final Map<String, List<Integer>> byRoute = new HashMap<>();
  private final Column[] columns;

  /**
   * Indexes each rule by the condition that the fewest other rules share.
   *
   * @param routes returns the ingress routes that a rule requires, or an empty set
   */
  public <T> CallMatchIndex(
      List<T> rules, Function<T, CallMatch> when, Function<T, Set<String>> routes) {
    this(
        IntStream.range(0, rules.size())
            .mapToObj(i -> rule(i, when.apply(rules.get(i)), routes.apply(rules.get(i))))
            .toList());
  }

  private CallMatchIndex(List<Rule> rules) {
    this.rules = rules;
    this.dependsOnGroups = rules.stream().anyMatch(rule -> !rule.groups().isEmpty());
    Map<Condition, Integer> uses = new HashMap<>();
    rules.forEach(rule -> rule.conditions().forEach(each -> uses.merge(each, 1, Integer::sum)));
    Map<CallAttribute, Map<String, List<Integer>>> byAttribute = new HashMap<>();
    for (Rule rule : rules) {
      if (rule.conditions().isEmpty()) {
        unindexed.add(rule.position());
        continue;
      }
      Condition rarest =
          Collections.min(
              rule.conditions(), Comparator.comparingInt(each -> uses.getOrDefault(each, 0)));
      Map<String, List<Integer>> positions =
          rarest
              .attribute()
              .map(attribute -> byAttribute.computeIfAbsent(attribute, any -> new HashMap<>()))
              .orElse(byRoute);
      for (String value : rarest.values()) {
        positions.computeIfAbsent(value, any -> new ArrayList<>(1)).add(rule.position());
      }
    }
    columns =
        byAttribute.entrySet().stream()
            .map(entry -> new Column(entry.getKey(), entry.getValue()))
            .toArray(Column[]::new);
  }

  private static Rule rule(int position, CallMatch when, Set<String> routes) {
    List<Condition> conditions = new ArrayList<>();
    if (!routes.isEmpty()) {
      conditions.add(new Condition(Optional.empty(), routes));
    }
    when.values()
        .forEach(
            (attribute, values) ->
                conditions.add(
                    new Condition(Optional.of(attribute), CallMatch.forms(attribute, values))));
    conditions.removeIf(condition -> condition.values().contains(CallMatch.PRESENT));
    return new Rule(position, conditions, when.groups());
  }

  /**
   * Returns the position of the first candidate at or after {@code from}, or {@link #END}.
   *
   * @param route the ingress route that received the call, or null
   * @param operationRoutes the ingress routes of the call's operation
   */
  public int next(int from, RoutedCall call, @Nullable String route, List<String> operationRoutes) {
    Predicate<String> groups = dependsOnGroups ? call.fixedGroups() : null;
    return (groups == null ? this : forNode(groups)).search(from, call, route, operationRoutes);
  }

  private CallMatchIndex forNode(Predicate<String> groups) {
    NodeIndex current = ofNode;
    if (current == null || !current.groups().equals(groups)) {
      current =
          new NodeIndex(
              groups,
              new CallMatchIndex(rules.stream().filter(rule -> rule.accepts(groups)).toList()));
      ofNode = current;
    }
    return current.index();
  }

  private int search(
      int from, RoutedCall call, @Nullable String route, List<String> operationRoutes) {
    int next = first(unindexed, from);
    for (Column column : columns) {
      String value = CallMatch.stringValue(column.attribute().of(call));
      next = Math.min(next, first(column.positions().get(value), from));
    }
    if (!byRoute.isEmpty()) {
      next = Math.min(next, first(byRoute.get(route == null ? "" : route), from));
      for (int i = 0; i < operationRoutes.size(); i++) {
        next = Math.min(next, first(byRoute.get(operationRoutes.get(i)), from));
      }
    }
    return next;
  }

  private static int first(@Nullable List<Integer> positions, int from) {
    if (positions == null) {
      return END;
    }
    // Collections.binarySearch would box the key.
    int low = 0;
    int high = positions.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (positions.get(middle) < from) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low < positions.size() ? positions.get(low) : END;
  }
}
