package io.actormesh.runtime.state;

import static io.actormesh.runtime.state.StateComparison.difference;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.state.StateComparison.Scope;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StateComparisonTest {

  record State(Object value) {}

  static final class Line {
    int quantity = 1;
    transient @Nullable String index;
  }

  private static String compare(Object expected, Object actual) {
    return difference(new State(expected), new State(actual)).orElse("");
  }

  private static Set<Line> twoLines() {
    return new HashSet<>(List.of(new Line(), new Line()));
  }

  @Test
  void implementationsWithTheSameBehaviorAreEqual() {
    assertThat(compare(List.of("a"), new ArrayList<>(List.of("a")))).isEmpty();
    assertThat(compare(Set.of("Aa", "BB"), new LinkedHashSet<>(List.of("BB", "Aa")))).isEmpty();
    assertThat(compare(Map.of(1, new Line()), new HashMap<>(Map.of(1, new Line())))).isEmpty();
    assertThat(compare(twoLines(), twoLines())).isEmpty();
    assertThat(compare(new AtomicLong(1), new AtomicLong(1))).isEmpty();
    assertThat(compare(new int[] {1}, new int[] {1})).isEmpty();
  }

  @Test
  void differenceHasItsPathButNoValue() {
    Line other = new Line();
    other.quantity = 2;

    assertThat(compare(Map.of("secret", List.of(new Line())), Map.of("secret", List.of(other))))
        .isEqualTo("State.value[*][0].quantity has another value");
    assertThat(compare(Set.of("a"), Set.of("b"))).isEqualTo("State.value has other elements");
    assertThat(compare(new BigDecimal("1.0"), new BigDecimal("1.00"))).isNotEmpty();
  }

  @Test
  void behaviorThatEqualsIgnoresIsADifference() {
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    assertThat(compare(Collections.unmodifiableSet(names), Set.of())).contains("comparator");
    assertThat(compare(Collections.unmodifiableMap(new TreeMap<>()), Map.of())).contains("sorted");
    assertThat(compare(new LinkedHashMap<>(4, 1, true), Map.of())).contains("access order");
    assertThat(compare(new PriorityQueue<>(), new ArrayDeque<>())).contains("PriorityQueue");
    assertThat(compare(EnumSet.of(Scope.FIELDS), Set.of(Scope.FIELDS))).contains("enum");
  }

  @Test
  void scopeSelectsTransientFieldsAndSharedObjects() {
    Line indexed = new Line();
    indexed.index = "a";
    State shared = new State(List.of(indexed, indexed));
    Line copy = new Line();
    copy.index = "a";
    Line second = new Line();
    second.index = "a";

    assertThat(difference(indexed, new Line())).contains("Line.index is null");
    assertThat(difference(indexed, new Line(), Scope.STORED)).isEmpty();
    assertThat(difference(shared, new State(List.of(copy, second)))).isEmpty();
    assertThat(difference(shared, new State(List.of(copy, second)), Scope.REFERENCES)).isPresent();
  }
}
