package io.actormesh.runtime.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.state.StateComparison.Scope;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StateComparisonTest {

  /** A state without a stored shape, in which the class of the value selects its layout. */
  record State(Comparable<?> unsupported, Object value) {
    State(Object value) {
      this("", value);
    }
  }

  static final class Converted {
    final TreeMap<String, Line> lines;
    final Line[] array;
    final Date at;

    Converted(Map<String, Line> lines, Line[] array, Date at) {
      this.lines = new TreeMap<>(lines);
      this.array = array;
      this.at = at;
    }
  }

  static final class Account {
    String id = "a";
    long balance;

    @Override
    public boolean equals(Object other) {
      return other instanceof Account account && id.equals(account.id);
    }

    @Override
    public int hashCode() {
      return id.hashCode();
    }
  }

  record Bank(TreeMap<String, Account> accounts) {}

  static final class Line {
    int quantity = 1;
    transient @Nullable String index;
  }

  private static Optional<String> difference(Object expected, Object actual) {
    return difference(expected, actual, Scope.FIELDS);
  }

  private static Optional<String> difference(Object expected, Object actual, Scope scope) {
    return StateComparison.difference(
        StateLayouts.of(State.class, List.of()), expected, actual, scope);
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
  void storedFieldsCountWhateverEqualsSays() {
    Account rich = new Account();
    rich.balance = 1;

    assertThat(compare(rich, new Account())).isEqualTo("State.value.balance has another value");
    assertThat(
            difference(
                new Bank(new TreeMap<>(Map.of("a", rich))),
                new Bank(new TreeMap<>(Map.of("a", new Account())))))
        .contains("Bank.accounts[*].balance has another value");
  }

  private static Converted converted(Line line) {
    return new Converted(Map.of("a", new Line()), new Line[] {line}, Date.from(Instant.EPOCH));
  }

  @Test
  void convertedValuesAreComparedByTheirContent() {
    Line other = new Line();
    other.quantity = 2;

    assertThat(difference(converted(new Line()), converted(new Line()), Scope.REFERENCES))
        .isEmpty();
    assertThat(difference(converted(new Line()), converted(other)))
        .contains("Converted.array[0].quantity has another value");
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
