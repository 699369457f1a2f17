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
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rules that may match a call, in their order and without visiting the others. Each rule
 * is indexed by the values of one condition, so the caller must still test a candidate. Immutable.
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
    List<List<Condition>> all =
        rules.stream().map(rule -> conditions(when.apply(rule), routes.apply(rule))).toList();
    Map<Condition, Integer> uses = new HashMap<>();
    all.forEach(conditions -> conditions.forEach(each -> uses.merge(each, 1, Integer::sum)));
    Map<CallAttribute, Map<String, List<Integer>>> byAttribute = new HashMap<>();
    for (int position = 0; position < all.size(); position++) {
      if (all.get(position).isEmpty()) {
        unindexed.add(position);
        continue;
      }
      Condition rarest =
          Collections.min(
              all.get(position), Comparator.comparingInt(each -> uses.getOrDefault(each, 0)));
      Map<String, List<Integer>> positions =
          rarest
              .attribute()
              .map(attribute -> byAttribute.computeIfAbsent(attribute, any -> new HashMap<>()))
              .orElse(byRoute);
      for (String value : rarest.values()) {
        positions.computeIfAbsent(value, any -> new ArrayList<>(1)).add(position);
      }
    }
    columns =
        byAttribute.entrySet().stream()
            .map(entry -> new Column(entry.getKey(), entry.getValue()))
            .toArray(Column[]::new);
  }

  private static List<Condition> conditions(CallMatch when, Set<String> routes) {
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
    return conditions;
  }

  /**
   * Returns the position of the first candidate at or after {@code from}, or {@link #END}.
   *
   * @param route the ingress route that received the call, or null
   * @param operationRoutes the ingress routes of the call's operation
   */
  public int next(int from, RoutedCall call, @Nullable String route, List<String> operationRoutes) {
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
