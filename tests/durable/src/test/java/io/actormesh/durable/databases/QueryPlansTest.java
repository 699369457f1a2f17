package io.actormesh.durable.databases;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.fixtures.Counter;
import io.actormesh.fixtures.Diary;
import io.actormesh.fixtures.Item;
import io.actormesh.fixtures.Lease;
import io.actormesh.fixtures.ViewAdmin;
import io.actormesh.fixtures.Wallet;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.entity.Entities;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.Done;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Uses every durable feature beside 100,000 rows in each table, and checks the plan of every
 * statement that the node and its triggers have executed.
 */
@Tag("full")
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class QueryPlansTest {

  private static final int ROWS = 100_000;

  /** The largest pages have 10,000 rows, and are read at most three times by one statement. */
  private static final long MAX_ROWS_READ = 31_000;

  private static final Pattern PLAN =
      Pattern.compile("plan:\\n(\\t\\{\\n.*?\\n\\t})\\n", Pattern.DOTALL);
  private static final ServiceContract<Wallet.Command> WALLETS = Wallet.contract("wallet");
  private static final Topic<Diary.Entry> NEWS = Topic.of("news", Diary.Entry.class);

  @Test
  void noStatementReadsMoreThanAPage() throws Exception {
    try (PostgresServer server = PostgresServer.start()) {
      try (MeshCluster mesh = start(server)) {
        write(mesh, "sample");
        await()
            .atMost(60, SECONDS)
            .until(() -> server.count("actormesh_pending where failed_number > 0") == 1);
      }
      age(server);
      server.execute("alter database postgres set session_preload_libraries = auto_explain");
      for (String setting :
          List.of(
              "min_duration = 0",
              "analyze = on",
              "timing = off",
              "nested_statements = on",
              "format = json")) {
        server.execute("alter database postgres set auto_explain.log_" + setting);
      }

      try (MeshCluster mesh = start(server)) {
        for (String key : List.of("sample", "pruned", "new")) {
          write(mesh, key);
        }
        operate(mesh);
      }

      Map<String, Long> rowsRead = rowsReadByStatement(server.log());
      System.out.println("RESULT checked " + rowsRead.size() + " statements");
      assertThat(String.join("\n", rowsRead.keySet()))
          .contains(
              "event_journal",
              "snapshot",
              "durable_state",
              "actormesh_reminder",
              "actormesh_pending",
              "actormesh_idempotency_key",
              "mesh_sequence_number");
      rowsRead.values().removeIf(rows -> rows <= MAX_ROWS_READ);
      assertThat(rowsRead).isEmpty();
    }
  }

  private static MeshCluster start(PostgresServer server) {
    return MeshCluster.builder()
        .nodes(1)
        .config(Sql.settings(server.url()) + "actormesh.services.default.deadline = 30 s")
        .each((node, index) -> host(node))
        .start();
  }

  private static void host(MeshNodeBuilder node) {
    Item.host(node)
        .view(Item.VIEW)
        .host(Diary.CONTRACT, Diary.placement(), key -> new Diary(PersistenceId.of("diary", key)))
        .host(WALLETS, Wallet.placement(), id -> new Wallet(WALLETS, id, () -> {}))
        .host(Counter.CONTRACT, Placement.keyed("name").storing(Counter.Count.class), Counter::new)
        .hostWith(
            Lease.CONTRACT,
            Placement.keyed("id").storing(Lease.Event.class, Lease.Log.class),
            (clients, id) -> Lease.create(id, clients.reminders(Lease.CONTRACT)))
        .host(NEWS)
        .subscribe(
            Subscription.fromBeginning(NEWS, WALLETS),
            (message, wallets) -> Wallet.book(wallets, "subscriber", "news", 1))
        .consume(
            EventConsumer.fromBeginning("audit", WALLETS, Wallet.Booked.class),
            (event, clients) -> CompletableFuture.completedFuture(true))
        .consume(
            EventConsumer.fromBeginning("down", Diary.CONTRACT, Diary.Entry.class),
            (event, clients) -> CompletableFuture.failedFuture(new IllegalStateException("down")));
  }

  private static void write(MeshCluster mesh, String key) {
    for (int i = 0; i < 12; i++) {
      get(mesh.client(Diary.CONTRACT).<Integer>ask(to -> new Diary.Append(key, "#tag", to)));
      get(
          Wallet.book(
              mesh.client(WALLETS).withIdempotencyKey(UUID.randomUUID().toString()),
              key,
              "note",
              1));
    }
    get(mesh.client(Counter.CONTRACT).<Counter.Count>ask(to -> new Counter.Increment(key, to)));
    for (Duration delay : List.of(Duration.ZERO, Duration.ofDays(9))) {
      get(
          mesh.client(Lease.CONTRACT)
              .<Done>ask(to -> new Lease.Remind(key, delay.toString(), delay, false, to)));
    }
    get(mesh.publisher(NEWS).publish(key, new Diary.Entry("news")));
    Item.persist(mesh, key, Item.put(key));
    mesh.awaitConsumers("audit");
    assertThat(Item.current(mesh.view(Item.VIEW), key)).isPresent();
  }

  private static void operate(MeshCluster mesh) {
    assertThat(get(mesh.view(Item.VIEW).where("group", "new").orderBy("label").page(10)).rows())
        .hasSize(1);
    assertThat(get(mesh.view(Item.VIEW).page(10)).rows()).hasSize(10);
    var consumers = mesh.node(0).consumers();
    assertThat(get(consumers.status())).anyMatch(status -> status.pendingEvents() > ROWS);
    assertThat(get(consumers.parked("down", 10))).isNotEmpty();
    assertThat(get(consumers.retry("down", null))).isGreaterThanOrEqualTo(ROWS);
    assertThat(get(consumers.skip("down", "new", Long.MAX_VALUE))).isTrue();
    await()
        .atMost(60, SECONDS)
        .until(() -> ViewAdmin.get(mesh.node(0), "/metrics").contains("mesh_reminders"));
    assertThat(ViewAdmin.get(mesh.node(0), "/mesh/v1/check")).isNotEmpty();
    for (String service : List.of("diary", "wallet", "counter", "lease", "item")) {
      Entities entities = mesh.entities(service);
      assertThat(get(entities.keys("", 100))).isNotEmpty();
      assertThat(get(entities.events("sample", 1, 100))).isNotEmpty();
      assertThat(get(entities.reminders("", 100))).hasSizeLessThanOrEqualTo(100);
      assertThat(get(entities.releaseKeys("new"))).isZero();
      assertThat(get(entities.erase("new"))).isPositive();
    }
  }

  /** Copies a row of each table for many keys. */
  private static void age(PostgresServer server) throws SQLException {
    String id = "'persistence_id', t.persistence_id || n";
    String event = id + ", 'ordering', nextval('event_journal_ordering_seq')";
    for (String source : List.of("diary|sample", "item|sample", "actormesh-topic|news|k|sample")) {
      copy(
          server,
          "event_journal",
          "sequence_number = 1 and persistence_id = '" + source + "'",
          event);
    }
    copy(server, "event_tag", "true", "'event_id', (select max(ordering) from event_journal) - n");
    copy(server, "snapshot", "persistence_id like 'diary%'", id);
    copy(server, "durable_state", "true", id + ", 'global_offset', t.global_offset + n");
    copy(server, "actormesh_idempotency_key", "true", id);
    copy(
        server,
        "actormesh_reminder",
        "name = 'PT216H'",
        "'actor_key', t.actor_key || n, 'next_try', t.next_try + n, 'due', t.due + n");
    copy(
        server,
        "actormesh_pending",
        "failed_number > 0",
        "'entity_key', t.entity_key || n, 'attempts', 20, 'partition_id', actormesh_partition(t.entity_key || n, (select max(partitions) from actormesh_consumer))");
    copy(server, "actormesh_view_items_v1", "true", "'mesh_key', t.mesh_key || n");
    server.execute("vacuum analyze");
  }

  /** Inserts copies of a row without running the triggers. */
  private static void copy(PostgresServer server, String table, String condition, String changes)
      throws SQLException {
    server.execute(
        "set session_replication_role = replica;"
            + (" insert into " + table + " select copy.* from")
            + (" (select * from " + table + " where " + condition + " limit 1) t,")
            + (" generate_series(1, " + ROWS + ") n,")
            + (" jsonb_populate_record(t::"
                + table
                + ", jsonb_build_object("
                + changes
                + ")) copy"));
    assertThat(server.count(table)).as(table).isGreaterThan(ROWS);
  }

  /** Returns the highest number of rows that an execution of each statement has read. */
  private static Map<String, Long> rowsReadByStatement(String log) throws IOException {
    ObjectMapper json = new ObjectMapper();
    Map<String, Long> rows = new HashMap<>();
    for (Matcher plans = PLAN.matcher(log); plans.find(); ) {
      JsonNode entry = json.readTree(plans.group(1));
      rows.merge(entry.path("Query Text").asText(), rowsRead(entry.path("Plan")), Math::max);
    }
    return rows;
  }

  private static long rowsRead(JsonNode node) {
    long rows = 0;
    // A bitmap heap scan reads the rows that its children have counted.
    if ((node.has("Relation Name") && !node.has("Recheck Cond")) || node.has("Index Name")) {
      double perLoop =
          node.path("Actual Rows").asDouble() + node.path("Rows Removed by Filter").asDouble();
      rows = Math.round(perLoop * node.path("Actual Loops").asDouble());
    }
    for (JsonNode child : node.path("Plans")) {
      rows += rowsRead(child);
    }
    return rows;
  }
}
