package io.actormesh.durable.functions;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import io.actormesh.fixtures.Diaries;
import io.actormesh.fixtures.Ledger;
import io.actormesh.fixtures.Ledger.Balance;
import io.actormesh.fixtures.Ledger.Posted;
import io.actormesh.fixtures.LedgerBehavior;
import io.actormesh.test.Stages;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.sql.Connection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs {@link VerificationContract} on PostgreSQL, and adds the tests of verifications whose logic
 * is the same on all databases.
 */
@Tag("full")
class PostgresVerificationTest extends VerificationContract {

  private PostgresDatabase database;

  @BeforeEach
  void startDatabase() throws Exception {
    // The concurrent meshes would exhaust the connections of the shared server.
    database = PostgresServer.start();
  }

  @Override
  String url() {
    return database.url();
  }

  @AfterEach
  void stopDatabase() {
    database.close();
  }

  @Test
  void foldThatIsNotDeterministicIsReportedAndKeepsItsSnapshot() throws Exception {
    AtomicLong calls = new AtomicLong();
    BiFunction<Balance, Posted, Balance> counting =
        (state, event) -> new Balance(state.cents() + 1, 0, calls.incrementAndGet());
    try (MeshCluster mesh = start(1, "sample", host(1, counting))) {
      assertThat(fill(mesh, "ann", 250)).isEqualTo(250);

      awaitAdmin(
          mesh,
          "/mesh/v1/check",
          "CHECK-SNAPSHOTS",
          "'ann'",
          "Balance.digest",
          "not deterministic");
      assertThat(snapshots("ann")).isOne();
      assertThat(Diaries.admin(mesh.node(0), "GET", "/health/ready").body())
          .doesNotContain("'ann'");
    }
  }

  @Test
  void snapshotStaysIfItsEventsCannotBeReplayedExactly() throws Exception {
    try (MeshCluster mesh = start(1, "off", node -> LedgerBehavior.host(node, true))) {
      assertThat(fill(mesh, "old", 10) + fill(mesh, "old", 10) + fill(mesh, "old", 10))
          .isEqualTo(60);
      String first = "event_journal where persistence_id = 'ledger|old' and sequence_number = 1";
      await().atMost(60, SECONDS).until(() -> Sql.count(url(), first) == 0);
      assertThat(Stages.cause(mesh.entities("ledger").verify("old")))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("not a DurableEntity");
    }
    try (MeshCluster mesh = start(1, "off", host(1, Balance::after))) {
      assertThat(fill(mesh, "newer", 250) + fill(mesh, "throws", 250)).isEqualTo(500);
      await().atMost(60, SECONDS).until(() -> snapshots("newer") + snapshots("throws") == 2);
      changeFirstEvent("newer", event -> event.put("cents", 7).put("discount", 6));
      changeFirstEvent("throws", event -> event.put("name", "unfoldable"));

      assertThat(Stages.cause(mesh.entities("ledger").verify("old")))
          .hasMessageContaining("the only copy");
      assertThat(Stages.cause(mesh.entities("ledger").verify("newer")))
          .hasMessageContaining("'discount'");
      assertThat(Stages.cause(mesh.entities("ledger").verify("throws")))
          .hasMessageContaining("ServiceConfigurationError")
          .hasMessageNotContaining("The fold has failed");
      assertThat(List.of(snapshots("old"), snapshots("newer"), snapshots("throws")))
          .doesNotContain(0L);
      assertThat(Diaries.admin(mesh.node(0), "POST", VERIFY + "?key=").statusCode()).isEqualTo(400);
      assertThat(Diaries.admin(mesh.node(0), "POST", VERIFY + "?cursor=x").statusCode())
          .isEqualTo(400);

      changeFirstEvent("throws", event -> event.put("name", "x").put("cents", 2));
      assertThat(get(mesh.entities("ledger").verify("throws")))
          .contains("Snapshot 250 differs from its events: Balance.cents has another value");
      assertThat(read(mesh, "throws")).isEqualTo(251);

      changeFirstEvent("newer", event -> event.put("discount", 0));
      Sql.execute(url(), "delete from snapshot where persistence_id = 'ledger|newer'");
      get(mesh.entities("ledger").passivate("newer"));
      assertThat(fill(mesh, "newer", 2)).isEqualTo(258);
      awaitAdmin(mesh, "/mesh/v1/check", "CHECK-SNAPSHOTS", "save no snapshots", "'discount'");
    }
  }

  private void changeFirstEvent(String key, Consumer<ObjectNode> change) throws Exception {
    String where = " where persistence_id = 'ledger|" + key + "' and sequence_number = 1";
    CBORMapper cbor = new CBORMapper();
    try (Connection connection = Sql.connect(url())) {
      String select = "select event_payload from event_journal" + where;
      ObjectNode event =
          (ObjectNode) cbor.readTree(Sql.query(connection, select, row -> row.getBytes(1)).get(0));
      change.accept(event);
      Sql.execute(
          connection,
          "update event_journal set event_payload = ?" + where,
          (Object) cbor.writeValueAsBytes(event));
    }
  }

  @Test
  void replayOutlastsARequestAndAnErasureDuringItIsNoDifference() throws Exception {
    CompletableFuture<Boolean> armed = new CompletableFuture<>();
    CompletableFuture<Boolean> reached = new CompletableFuture<>();
    CompletableFuture<Boolean> resumed = new CompletableFuture<>();
    BiFunction<Balance, Posted, Balance> pausing =
        (state, event) -> {
          if (armed.isDone() && reached.complete(true)) {
            get(resumed);
          }
          return state.after(event);
        };
    try (MeshCluster mesh = start(1, "off", host(1, pausing))) {
      assertThat(fill(mesh, "ann", 600)).isEqualTo(600);
      await().atMost(60, SECONDS).until(() -> snapshots("ann") == 1);
      armed.complete(true);

      String cursor = "";
      do {
        cursor = page(mesh.node(0), cursor).path("cursor").asText();
        assertThat(cursor).isNotEmpty();
      } while (!reached.isDone());
      get(mesh.entities("ledger").erase("ann"));
      get(Ledger.fill(mesh.client(Ledger.CONTRACT), "ann", 700, 2));
      resumed.complete(true);

      assertThat(verifyAll(mesh.node(0), cursor)).isEmpty();
    }
  }
}
