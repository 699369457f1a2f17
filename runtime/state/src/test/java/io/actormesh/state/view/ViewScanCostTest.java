package io.actormesh.state.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.fixtures.Item;
import io.actormesh.fixtures.ListedRow;
import io.actormesh.runtime.state.view.RowQuery;
import io.actormesh.runtime.state.view.RowQuery.Position;
import io.actormesh.runtime.state.view.ViewTable;
import io.actormesh.state.connection.PostgresSession;
import io.actormesh.state.connection.Tables;
import io.actormesh.state.schema.ViewSchema;
import io.actormesh.state.sql.ConsumerFixture;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A page reads few rows at every position, however many rows tie, are null or are deleted. */
class ViewScanCostTest {

  private static final ViewTable TABLE = Item.VIEW.table();

  private static final String FILL =
      """
      INSERT INTO actormesh_view_items_v1 (mesh_key, "group", label, mesh_deleted, mesh_sequence_number)
        SELECT 'k' || (10000 + n), 'g', CASE MOD(n, 4) WHEN 0 THEN 'a' WHEN 1 THEN 'b' WHEN 2 THEN 'c' END,
            n BETWEEN 4000 AND 6000, 1
          FROM generate_series(1, 10000) AS numbers(n)\
      """;

  /** H2 also steps over the rows that tie with the position or are null: at most 4,000 here. */
  @Test
  void onH2() throws SQLException {
    try (Connection connection = Sql.connect(ConsumerFixture.h2("view-scan"))) {
      assertFewRowsAreRead(
          connection,
          Database.H2,
          FILL.replace("generate_series", "SYSTEM_RANGE"),
          "scanCount: ",
          4100);
    }
  }

  @Test
  @Tag("extended")
  void onPostgres() throws Exception {
    try (PostgresDatabase postgres = PostgresDatabase.create();
        Connection connection = Sql.connect(postgres.url())) {
      Jdbc.execute(connection, PostgresSession.INIT_SQL);
      assertFewRowsAreRead(
          connection,
          Database.POSTGRESQL,
          FILL,
          "(?:actual time=\\S+ rows=|Removed by Filter: )",
          100);
      assertThat(Jdbc.strings(connection, "SHOW enable_sort")).containsExactly("on");
    }
  }

  private static void assertFewRowsAreRead(
      Connection connection, Database database, String fill, String countPrefix, int maxRows)
      throws SQLException {
    ViewSchema schema = new ViewSchema(database);
    Jdbc.update(connection, schema.table(TABLE));
    Jdbc.update(connection, fill);
    assertListsUseTheirIndex(connection, schema, countPrefix);
    for (boolean analyzed : List.of(false, true)) {
      if (analyzed) {
        Jdbc.update(connection, "ANALYZE");
      }
      for (RowQuery query : queries()) {
        ViewScan scan = ViewScan.page(schema, TABLE, query, 4 << 20);
        String plan =
            String.join("\n", scan.run(connection, "EXPLAIN ANALYZE ", row -> row.getString(1)));
        assertThat(Pattern.compile(countPrefix + "(\\d+)").matcher(plan).results())
            .as("%s, analyzed: %s%n%s", query, analyzed, plan)
            .isNotEmpty()
            .allMatch(count -> Long.parseLong(count.group(1)) < maxRows);
      }
    }
  }

  private static void assertListsUseTheirIndex(
      Connection connection, ViewSchema schema, String countPrefix) throws SQLException {
    ViewTable table = ListedRow.VIEW.table();
    Jdbc.update(connection, schema.table(table));
    Jdbc.update(
        connection,
        "INSERT INTO "
            + table.name()
            + " (mesh_key, author, mesh_deleted, mesh_sequence_number) SELECT mesh_key, RIGHT(mesh_key, 3), FALSE, 1 FROM "
            + TABLE.name());
    Jdbc.update(
        connection,
        "INSERT INTO "
            + table.name()
            + "_l1 (mesh_key, tags) SELECT mesh_key, author FROM "
            + table.name());
    for (var index : table.indexes().subList(2, 4)) {
      for (List<List<Object>> prefixes :
          List.of(
              List.of(List.<Object>of("123")),
              List.of(List.<Object>of("123"), List.<Object>of("456")))) {
        var query = new RowQuery(index, prefixes, List.of(), true, null, 2, 5);
        var values =
            new RowQuery(index, List.of(List.of()), List.of(), false, null, 0, 5).nextValue("500");
        for (ViewScan scan :
            List.of(
                ViewScan.page(schema, table, query, 4 << 20),
                ViewScan.count(schema, table, query),
                ViewScan.page(schema, table, values, 4 << 20))) {
          String plan =
              String.join("\n", scan.run(connection, "EXPLAIN ANALYZE ", row -> row.getString(1)));
          assertThat(Pattern.compile(countPrefix + "(\\d+)").matcher(plan).results())
              .as(plan)
              .isNotEmpty()
              .allMatch(count -> Long.parseLong(count.group(1)) < 100);
        }
      }
    }
    ViewRegistry.dropTables(connection, true, table.name());
    assertThat(ViewSchema.names(table))
        .allSatisfy(name -> assertThat(Tables.exists(connection, name)).isFalse());
  }

  private static List<RowQuery> queries() {
    List<RowQuery> queries = new ArrayList<>();
    for (boolean descending : List.of(false, true)) {
      queries.add(byLabel(descending, null));
      for (String label : Arrays.asList("a", "b", "c", null)) {
        queries.add(byLabel(descending, new Position(Arrays.asList((Object) label), "k15000")));
      }
      queries.add(
          new RowQuery(
              List.of(),
              List.of(List.of()),
              List.of(),
              descending,
              new Position(List.of(), "k15000"),
              0,
              11));
    }
    return queries;
  }

  private static RowQuery byLabel(boolean descending, @Nullable Position after) {
    return new RowQuery(
        TABLE.indexes().get(1), List.of(List.of("g")), List.of(), descending, after, 0, 11);
  }
}
