package io.actormesh.router.traffic;

import io.actormesh.router.CallAttribute;
import io.actormesh.router.RoutedCall;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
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

  /** The number of tested headers above which a search starts from the headers of the call. */
  private static final int FEW_HEADERS = 8;

  private static final int MAX_NODE_INDEXES = 1024;

  /** The ascending positions of the rules that accept each value of an attribute, or any value. */
  private record Column(CallAttribute attribute, Map<String, List<Integer>> positions) {
    int first(RoutedCall call, int from) {
      String value = CallMatch.stringValue(attribute.of(call));
      int exact = CallMatchIndex.first(positions.get(value), from);
      return value.isEmpty()
          ? exact
          : Math.min(exact, CallMatchIndex.first(positions.get(CallMatch.PRESENT), from));
    }

    boolean requiresHeader() {
      return attribute.kind() == CallAttribute.Kind.HEADER && !positions.containsKey("");
    }
  }

  /** A condition that lists its values. Without an attribute, it concerns the ingress route. */
  private record Condition(Optional<CallAttribute> attribute, Set<String> values) {}

  private record Rule(int position, List<Condition> conditions, Set<String> groups) {
    boolean accepts(Predicate<String> node) {
      return groups.isEmpty() || groups.stream().anyMatch(node);
    }
  }

  private final List<Rule> rules;
  private final boolean dependsOnGroups;

  /** The indexes of the rules that accept the groups of each calling node. */
  private final Map<Predicate<String>, CallMatchIndex> byNode = new ConcurrentHashMap<>();

  private final List<Integer> unindexed = new ArrayList<>();
  private final Map<String, List<Integer>> byRoute = new HashMap<>();
  private final Map<String, Column> byHeader = new HashMap<>();
  private final Column[] headerColumns;
  private final Column[] otherColumns;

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
              rule.conditions(),
              Comparator.<Condition>comparingInt(each -> uses.getOrDefault(each, 0))
                  .thenComparing(each -> each.values().contains(CallMatch.PRESENT)));
      Map<String, List<Integer>> positions =
          rarest
              .attribute()
              .map(attribute -> byAttribute.computeIfAbsent(attribute, any -> new HashMap<>()))
              .orElse(byRoute);
      for (String value : rarest.values()) {
        positions.computeIfAbsent(value, any -> new ArrayList<>(1)).add(rule.position());
      }
    }
    List<Column> others = new ArrayList<>();
    byAttribute.forEach(
        (attribute, positions) -> {
          Column column = new Column(attribute, positions);
          if (column.requiresHeader()) {
            byHeader.put(attribute.name(), column);
          } else {
            others.add(column);
          }
        });
    headerColumns = byHeader.values().toArray(Column[]::new);
    otherColumns = others.toArray(Column[]::new);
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
    CallMatchIndex index = byNode.get(groups);
    if (index == null) {
      if (byNode.size() >= MAX_NODE_INDEXES) {
        byNode.clear();
      }
      index = new CallMatchIndex(rules.stream().filter(rule -> rule.accepts(groups)).toList());
      byNode.put(groups, index);
    }
    return index;
  }

  private int search(
      int from, RoutedCall call, @Nullable String route, List<String> operationRoutes) {
    int next = Math.min(first(unindexed, from), first(otherColumns, call, from));
    Collection<String> headers = headerColumns.length > FEW_HEADERS ? call.headerNames() : null;
    if (headers == null) {
      next = Math.min(next, first(headerColumns, call, from));
    } else {
      for (String name : headers) {
        Column column = byHeader.get(name);
        next = column == null ? next : Math.min(next, column.first(call, from));
      }
    }
    if (!byRoute.isEmpty()) {
      next = Math.min(next, first(byRoute.get(route == null ? "" : route), from));
      next = route == null ? next : Math.min(next, first(byRoute.get(CallMatch.PRESENT), from));
      for (int i = 0; i < operationRoutes.size(); i++) {
        next = Math.min(next, first(byRoute.get(operationRoutes.get(i)), from));
      }
    }
    return next;
  }

  private static int first(Column[] columns, RoutedCall call, int from) {
    int next = END;
    for (Column column : columns) {
      next = Math.min(next, column.first(call, from));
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
