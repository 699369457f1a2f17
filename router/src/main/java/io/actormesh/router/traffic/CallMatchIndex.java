package io.actormesh.router.traffic;

import io.actormesh.router.CallAttribute;
import io.actormesh.router.RoutedCall;
import java.lang.ref.SoftReference;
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
 * is indexed by the values of one condition, and the rules that share a value are indexed again by
 * their remaining conditions. That ends at a single rule, so the caller must still test a
 * candidate. Thread-safe.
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

  /** The rules that accept each value of an attribute, or any value. */
  private record Column(CallAttribute attribute, Map<String, Bucket> buckets) {
    int first(int from, RoutedCall call, @Nullable String route, List<String> routes) {
      String value = CallMatch.stringValue(attribute.of(call));
      int exact = Bucket.first(buckets.get(value), from, call, route, routes);
      return value.isEmpty()
          ? exact
          : Math.min(
              exact, Bucket.first(buckets.get(CallMatch.PRESENT), from, call, route, routes));
    }

    boolean requiresHeader() {
      return attribute.kind() == CallAttribute.Kind.HEADER && !buckets.containsKey("");
    }
  }

  /** The rules that accept one value of a condition, each without that condition. */
  private static final class Bucket {
    final List<Rule> rules = new ArrayList<>(1);

    /**
     * The index of the rules. It is built on first use and can be collected, because the number of
     * indexes is the product of the numbers of values in a rule's conditions.
     */
    private volatile @Nullable SoftReference<CallMatchIndex> index;

    static int first(
        @Nullable Bucket bucket,
        int from,
        RoutedCall call,
        @Nullable String route,
        List<String> routes) {
      if (bucket == null) {
        return END;
      }
      return bucket.rules.size() == 1
          ? firstOf(bucket.rules, from)
          : bucket.index().search(from, call, route, routes);
    }

    private CallMatchIndex index() {
      SoftReference<CallMatchIndex> reference = index;
      CallMatchIndex current = reference == null ? null : reference.get();
      if (current == null) {
        current = new CallMatchIndex(rules);
        index = new SoftReference<>(current);
      }
      return current;
    }
  }

  /** A condition that lists its values. Without an attribute, it concerns the ingress route. */
  private record Condition(Optional<CallAttribute> attribute, Set<String> values) {}

  private record Rule(int position, List<Condition> conditions, Set<String> groups) {
    boolean accepts(Predicate<String> node) {
      return groups.isEmpty() || groups.stream().anyMatch(node);
    }

    Rule without(Condition indexed) {
      return new Rule(
          position, conditions.stream().filter(each -> !each.equals(indexed)).toList(), groups);
    }
  }

  private final List<Rule> rules;
  private final boolean dependsOnGroups;

  /** The indexes of the rules that accept the groups of each calling node. */
  private final Map<Predicate<String>, CallMatchIndex> byNode = new ConcurrentHashMap<>();

  private final List<Rule> unconditional = new ArrayList<>();
  private final Map<String, Bucket> byRoute = new HashMap<>();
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
    Map<CallAttribute, Map<String, Bucket>> byAttribute = new HashMap<>();
    for (Rule rule : rules) {
      if (rule.conditions().isEmpty()) {
        unconditional.add(rule);
        continue;
      }
      Condition rarest =
          Collections.min(
              rule.conditions(),
              Comparator.<Condition>comparingInt(each -> uses.getOrDefault(each, 0))
                  .thenComparing(each -> each.values().contains(CallMatch.PRESENT)));
      Map<String, Bucket> buckets =
          rarest
              .attribute()
              .map(attribute -> byAttribute.computeIfAbsent(attribute, any -> new HashMap<>()))
              .orElse(byRoute);
      Rule rest = rule.without(rarest);
      for (String value : rarest.values()) {
        buckets.computeIfAbsent(value, any -> new Bucket()).rules.add(rest);
      }
    }
    List<Column> others = new ArrayList<>();
    byAttribute.forEach(
        (attribute, buckets) -> {
          Column column = new Column(attribute, buckets);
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

  private int search(int from, RoutedCall call, @Nullable String route, List<String> routes) {
    int next = firstOf(unconditional, from);
    for (Column column : otherColumns) {
      next = Math.min(next, column.first(from, call, route, routes));
    }
    next = Math.min(next, searchHeaders(from, call, route, routes));
    return byRoute.isEmpty() ? next : Math.min(next, searchRoutes(from, call, route, routes));
  }

  private int searchHeaders(
      int from, RoutedCall call, @Nullable String route, List<String> routes) {
    int next = END;
    Collection<String> names = headerColumns.length > FEW_HEADERS ? call.headerNames() : null;
    if (names == null) {
      for (Column column : headerColumns) {
        next = Math.min(next, column.first(from, call, route, routes));
      }
      return next;
    }
    for (String name : names) {
      Column column = byHeader.get(name);
      next = column == null ? next : Math.min(next, column.first(from, call, route, routes));
    }
    return next;
  }

  private int searchRoutes(int from, RoutedCall call, @Nullable String route, List<String> routes) {
    int next = Bucket.first(byRoute.get(route == null ? "" : route), from, call, route, routes);
    if (route != null) {
      next =
          Math.min(next, Bucket.first(byRoute.get(CallMatch.PRESENT), from, call, route, routes));
    }
    for (int i = 0; i < routes.size(); i++) {
      next = Math.min(next, Bucket.first(byRoute.get(routes.get(i)), from, call, route, routes));
    }
    return next;
  }

  /** Returns the lowest position of a rule at or after {@code from}, or {@link #END}. */
  private static int firstOf(List<Rule> rules, int from) {
    // Collections.binarySearch would allocate a key.
    int low = 0;
    int high = rules.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (rules.get(middle).position() < from) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low < rules.size() ? rules.get(low).position() : END;
  }
}
