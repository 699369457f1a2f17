package io.actormesh.runtime.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.state.view.RowQuery.Position;
import io.actormesh.runtime.state.view.ViewTable.Column;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class ViewDefinitionTest {

  record Ping(String id) {}

  record Line(String text) {}

  record Row(String customer, long count, Instant placedAt, BigDecimal total, List<Line> lines) {}

  record Reordered(
      List<Line> lines, BigDecimal total, Instant placedAt, long count, String customer) {}

  record Nested(
      String customer, long count, Instant placedAt, BigDecimal total, List<Ping> lines) {}

  record Reserved(String meshKey) {}

  record Colliding(String userId, String userID) {}

  private static final ServiceContract<Ping> SOURCE =
      ServiceContract.builder("orders", Ping.class).build();

  private static final View<Row> VIEW = of(Row.class).index("customer", "count", "placedAt");

  private static <R> View<R> of(Class<R> type) {
    return View.of("open-orders", 2, SOURCE, type);
  }

  private static void assertRejected(ThrowingCallable call, String... parts) {
    assertThatIllegalArgumentException().isThrownBy(call).withMessageContainingAll(parts);
  }

  private static QueryPlan plan(Selection selection) {
    return QueryPlan.of(VIEW.mapping(), selection);
  }

  @Test
  void namesThatCannotBeIdentifiersAreRejected() {
    assertThat(VIEW.table().name()).isEqualTo("actormesh_view_open_orders_v2");
    for (String name : List.of("", "a\"; --", "Orders", "a_b", "a-", "a".repeat(33))) {
      assertRejected(() -> View.of(name, 1, SOURCE, Row.class), "name: '" + name + "'");
    }
    assertRejected(() -> View.of("orders", 0, SOURCE, Row.class), "version: 0");
    assertRejected(() -> of(Reserved.class), "meshKey", "mesh_");
    assertRejected(() -> of(Colliding.class), "userId", "userID", "user_id");
    assertRejected(() -> of(String.class), "expected: a record");
  }

  @Test
  void invalidIndexesFoldsAndPredecessorsAreRejected() {
    assertRejected(() -> VIEW.index("placed_at"), "no field 'placed_at'", "placedAt");
    assertRejected(() -> VIEW.index("lines"), "lines", "cannot be indexed");
    assertRejected(() -> VIEW.index("count", "count"), "different fields");
    assertRejected(
        () -> VIEW.fold(Object.class, (row, event) -> row).fold(Line.class, (row, event) -> row),
        "Line",
        "would never run");
    assertRejected(() -> VIEW.replacing(VIEW, row -> row), "version below 2");
  }

  @Test
  void definitionCoversNestedTypesAndIndexesButNotTheirOrder() {
    String definition = of(Row.class).index("count").index("total").table().definition();

    assertThat(definition)
        .isEqualTo(of(Reordered.class).index("total").index("count").table().definition())
        .isNotEqualTo(of(Nested.class).index("count").index("total").table().definition())
        .isNotEqualTo(of(Row.class).index("count").table().definition());
  }

  @Test
  void indexServesFiltersOnItsFirstFieldsAndOrderByTheNext() {
    Selection ann = Selection.ALL.where("customer", "ann");

    assertThat(plan(ann).sortColumns()).map(Column::field).containsExactly("count", "placedAt");
    assertThat(plan(Selection.ALL.where("count", 3).where("customer", "ann")).prefixes().get(0))
        .containsExactly("ann", 3L);
    assertThat(plan(Selection.ALL).index()).isEmpty();
    assertRejected(() -> plan(ann.orderBy("placedAt", true)), ".index(\"customer\", \"placedAt\")");
    assertRejected(() -> plan(Selection.ALL.where("count", 3)), ".index(\"count\")");
    assertRejected(() -> plan(ann.where("count", "3")), "count", "expected: java.lang.Long");
    assertRejected(() -> plan(ann.where("customer", "bob")), "two filters on customer");
    assertRejected(() -> plan(ann.orderBy("count", true).orderBy("placedAt", true)), "sort fields");
  }

  @Test
  void cursorWithValidChecksumMustStillContainValuesOfTheColumnTypes() {
    QueryPlan plan = plan(Selection.ALL.where("customer", "ann"));
    Object time = ColumnValues.convert(plan.sortColumns().get(1).type(), Instant.EPOCH);
    Position position = new Position(List.of(3L, time), "key");

    assertThat(roundTrip(plan, position)).contains(position);
    assertThat(roundTrip(plan, new Position(List.of("three", time), "key"))).isEmpty();
    assertThat(roundTrip(plan, new Position(List.of(3L, "+999999-01-01T00:00Z"), "key"))).isEmpty();
    assertThat(roundTrip(plan, new Position(List.of(3L, time), "a\0b"))).isEmpty();
  }

  private static Optional<Position> roundTrip(QueryPlan plan, Position position) {
    return Cursors.decode("orders", plan, Cursors.encode("orders", plan, position));
  }

  @Test
  void valueThatCannotBeStoredNamesItsField() {
    Instant time = Instant.EPOCH;
    BigDecimal one = BigDecimal.ONE;

    assertUnstorable(
        new Row("a", 1, time, one.scaleByPowerOfTen(2000), List.of()), "total has more");

    assertUnstorable(
        new Row("a", 1, time, one, List.of(new Line("a".repeat(300_000)))), "at most 262144");
  }

  private static void assertUnstorable(Row row, String message) {
    assertRejected(() -> VIEW.mapping().encode(row), message);
  }
}
