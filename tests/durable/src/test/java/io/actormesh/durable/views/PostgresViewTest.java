package io.actormesh.durable.views;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Item;
import io.actormesh.fixtures.ListedRow;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.state.StateInternals;
import io.actormesh.test.Stages;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.testkit.MeshCluster;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs with {@code create-tables = off}, on tables from the printed script. */
@Tag("full")
class PostgresViewTest extends ViewContract {

  private static PostgresServer database;
  private static MeshCluster mesh;

  @BeforeAll
  static void start() throws Exception {
    database = PostgresServer.start();
    database.execute(StateInternals.script("postgresql"));
    database.execute(StateInternals.script("postgresql", "consumers"));
    database.execute(
        StateInternals.script(
            "postgresql",
            "views",
            Item.class.getName(),
            TypedRow.class.getName(),
            ListedRow.class.getName()));
    mesh =
        MeshCluster.builder()
            .nodes(3)
            .config(database.settings() + "\nactormesh.state.create-tables = off")
            .each(ViewContract::declare)
            .start();
  }

  @AfterAll
  static void stop() throws Exception {
    if (mesh != null) {
      mesh.close();
    }
    if (database != null) {
      database.close();
    }
  }

  @Override
  MeshCluster mesh() {
    return mesh;
  }

  @Test
  void columnsHaveSqlTypes() throws SQLException {
    assertThat(
            select(
                "SELECT column_name || ' ' || udt_name FROM information_schema.columns"
                    + " WHERE table_name = 'actormesh_view_typed_rows_v1'"))
        .contains(
            "number int4", "total numeric", "id uuid", "placed_at timestamptz", "lines jsonb");
  }

  @Test
  void queriesFailDuringDatabaseOutageAndRecover() throws Exception {
    Item.Row row = put("outage", Item.put("outage"));

    database.crash();
    MeshFailure failure = Stages.failure(items().get("outage"));
    database.startProcess();

    assertThat(failure.code()).isEqualTo(FailureCode.VIEW_UNAVAILABLE);
    assertThat(failure).hasMessageNotContaining("jdbc");
    await()
        .atMost(60, SECONDS)
        .ignoreExceptions()
        .until(() -> get(items().get("outage")).orElseThrow().equals(row));
    for (int i = 0; i < 10; i++) {
      String key = "after-outage-" + i;
      await().atMost(60, SECONDS).ignoreExceptions().until(() -> put(key, Item.put("up")) != null);
    }
  }
}
