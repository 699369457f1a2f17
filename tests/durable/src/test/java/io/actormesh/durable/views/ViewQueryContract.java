package io.actormesh.durable.views;

import static io.actormesh.test.Stages.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Comparator.comparing;
import static java.util.Comparator.nullsLast;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.fixtures.Item;
import io.actormesh.fixtures.Item.Put;
import io.actormesh.fixtures.Item.Row;
import io.actormesh.fixtures.ViewAdmin;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.view.ViewClient;
import io.actormesh.runtime.view.ViewPage;
import io.actormesh.runtime.view.ViewQuery;
import io.actormesh.test.Stages;
import io.actormesh.testkit.MeshCluster;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The results of view queries, which are the same on all databases. */
abstract class ViewQueryContract {

  static final Comparator<String> BY_CODE_POINT =
      (a, b) -> Arrays.compareUnsigned(a.getBytes(UTF_8), b.getBytes(UTF_8));

  /** Returns a mesh whose first node declares {@link Item#VIEW} and {@link TypedRow#VIEW}. */
  abstract MeshCluster mesh();

  ViewClient<Row> items() {
    return mesh().view(Item.VIEW);
  }

  Row put(String key, Put put) {
    Item.persist(mesh(), key, put);
    return Item.current(items(), key).orElseThrow();
  }

  List<String> select(String sql) throws SQLException {
    return ViewAdmin.select(mesh(), sql);
  }

  static <R> List<R> allPages(ViewQuery<R> query, int limit) {
    List<R> rows = new ArrayList<>();
    for (Optional<String> cursor = Optional.of(""); cursor.isPresent(); ) {
      ViewPage<R> page = get(query.page(limit, cursor.get()));
      assertThat(page.rows()).as("page after %s rows", rows.size()).isNotEmpty();
      rows.addAll(page.rows());
      assertThat(rows).hasSizeLessThan(1000);
      cursor = page.next();
    }
    return rows;
  }

  private static <R> void assertPagesInBothDirections(
      ViewQuery<R> query, String field, List<R> ascending) {
    List<R> descending = new ArrayList<>(ascending);
    Collections.reverse(descending);
    for (int limit : List.of(1, 4, ascending.size())) {
      assertThat(allPages(query.orderBy(field), limit)).as(field).isEqualTo(ascending);
      assertThat(allPages(query.orderByDescending(field), limit)).as(field).isEqualTo(descending);
    }
  }

  @Test
  void pagesReturnEachRowOnceInTheSameOrderDespiteTiesAndNulls() {
    List<Row> rows = new ArrayList<>();
    List<String> keyPrefixes = List.of("a", "B", "😀", "～");
    for (String label : Arrays.asList(null, "", "a", "a ", "B", "ä", "～", "😀")) {
      for (Long order : Arrays.asList(null, -1L, 7L, 7L)) {
        String key = keyPrefixes.get(rows.size() % 4) + "-paged-" + rows.size();
        rows.add(put(key, new Put("paged", label, order)));
      }
    }
    put("not-paged", new Put("paged ", "a", 7L));
    Comparator<Row> byLabel =
        comparing(Row::label, nullsLast(BY_CODE_POINT)).thenComparing(Row::key, BY_CODE_POINT);
    ViewQuery<Row> group = items().where("group", "paged");

    rows.sort(byLabel);
    assertPagesInBothDirections(group, "label", rows);
    rows.sort(
        comparing(Row::order, nullsLast(Comparator.<Long>naturalOrder())).thenComparing(byLabel));
    assertPagesInBothDirections(group, "order", rows);
    assertPagesInBothDirections(
        items().where("order", null).where("group", "paged"),
        "label",
        rows.stream().filter(row -> row.order() == null).toList());
    assertThat(allPages(items(), 7))
        .containsAll(rows)
        .map(Row::key)
        .isSortedAccordingTo(BY_CODE_POINT);
  }

  @Test
  void everyColumnTypeIsSortedFilteredAndReadBackExactly() throws SQLException {
    ViewClient<TypedRow> view = mesh().view(TypedRow.VIEW);
    List<TypedRow> rows = new ArrayList<>();
    for (int n = -2; n <= 2; n++) {
      String key = "typed-" + (5 - n);
      Item.persist(mesh(), key, new Put(TypedRow.GROUP, null, (long) n));
      rows.add(TypedRow.of(n));
      assertThat(Item.current(view, key)).contains(TypedRow.of(n));
    }

    TypedRow.SORTABLE.forEach(field -> assertPagesInBothDirections(view, field, rows));
    for (String field : TypedRow.SORTABLE) {
      List<Object> values = get(view.distinct(field, Object.class, 9));
      assertThat(values).as(field).hasSize(5);
      assertThat(allPages(view.whereIn(field, values.subList(2, 5)), 2))
          .as(field)
          .containsExactlyInAnyOrderElementsOf(rows.subList(2, 5));
      assertThat(allPages(view.whereBelow(field, values.get(2)), 9))
          .as(field)
          .isEqualTo(rows.subList(0, 2));
    }
    TypedRow one = TypedRow.of(1);
    assertThat(allPages(view.where("total", new BigDecimal("19.9")), 9)).containsExactly(one);
    assertThat(allPages(view.where("placedAt", one.placedAt()), 9)).containsExactly(one);
    assertThat(allPages(view.where("ratio", one.ratio()), 9)).containsExactly(one);
    ViewQuery<TypedRow> positive = view.where("positive", true);
    assertThat(allPages(positive.where("weekday", Optional.empty()), 9)).containsExactly(one);
    assertThat(allPages(positive.where("weekday", DayOfWeek.MONDAY), 9))
        .containsExactly(TypedRow.of(2));
    assertThat(
            select(
                "SELECT lines FROM actormesh_view_typed_rows_v1 WHERE total + 0.1 = 20"
                    + " AND placed_at < TIMESTAMP WITH TIME ZONE '1701-01-01 00:00:00+00'"))
        .singleElement()
        .asString()
        .containsPattern("\"quantity\": ?1");
  }

  @Test
  void textIsNeverInterpretedAsSql() {
    String text = "x'; DROP TABLE actormesh_view; -- \"%_\\ ?";
    Row row = put(text, new Put(text, text, 1L));

    assertThat(allPages(items().where("group", text), 5)).containsExactly(row);
    assertThat(get(items().where("group", "x%").page(5)).rows()).isEmpty();
    assertThat(Stages.cause(items().orderBy(text).page(5))).hasMessageContaining("has no field");
  }

  @Test
  void valueThatNoRowCanContainSelectsNothing() {
    put("null-group", new Put(null, null, null));

    assertThat(get(items().where("group", "a\0b").page(5)).rows()).isEmpty();
    assertThat(get(items().where("group", "a".repeat(100_000)).page(5)).rows()).isEmpty();
    assertThat(Item.current(items(), "a\0b")).isEmpty();
  }

  @Test
  void invalidCursorsAndLimitsAreBadRequests() {
    put("cursor-1", Item.put("cursor"));
    put("cursor-2", Item.put("cursor"));
    ViewQuery<Row> query = items().where("group", "cursor");
    String cursor = get(query.orderBy("label").page(1)).next().orElseThrow();

    assertThat(cursor).matches("[\\w-]+");
    assertThat(
            List.of(
                query.orderBy("label").page(1, cursor.substring(1)),
                query.orderBy("label").page(1, "' OR 1=1"),
                query.orderBy("order").page(1, cursor),
                query.orderByDescending("label").page(1, cursor),
                items().where("group", "other").orderBy("label").page(1, cursor),
                query.page(0),
                query.page(ViewQuery.MAX_LIMIT + 1)))
        .map(stage -> Stages.failure(stage).code())
        .containsOnly(FailureCode.BAD_REQUEST);
  }

  @Test
  void queryWithoutIndexNamesTheIndexToAdd() {
    assertThat(Stages.cause(items().where("label", "a").orderBy("puts").page(5)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(".index(\"label\", \"puts\")");
  }
}
