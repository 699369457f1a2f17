package io.actormesh.durable.databases;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.typesafe.config.ConfigFactory;
import io.actormesh.fixtures.Diary;
import io.actormesh.fixtures.ViewAdmin;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.Stages;
import io.actormesh.test.database.PostgresDatabase;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests sequences that are behind their tables, as logical replication leaves them. */
@Tag("full")
class SequencesTest {

  private static final String BEHIND = "is behind the table";
  private static final String SCHEMA = "\"It's Ours\"";
  private static final String JOURNAL = SCHEMA + ".event_journal_ordering_seq";
  private static final String STATES = SCHEMA + ".durable_state_global_offset_seq";
  private static final String CONSUMERS = SCHEMA + ".actormesh_consumer_id_seq";
  private static final int EVENTS = 1_000;

  @RegisterExtension final CapturedLogs log = CapturedLogs.root();

  private final List<MeshNode> nodes = new ArrayList<>();
  private PostgresDatabase database;

  /** Creates the tables in a schema that is not in the search path of an operator's session. */
  @BeforeEach
  void createTables() throws Exception {
    database = PostgresDatabase.create();
    database.execute("CREATE SCHEMA " + SCHEMA);
    MeshNode node = start("");
    assertThat(get(append(node, "ann"))).isEqualTo(1);
    await().atMost(30, SECONDS).until(() -> database.count(SCHEMA + ".actormesh_consumer") == 1);
    get(node.drain());
    database.execute(
        """
        SET search_path = @schema;
        INSERT INTO event_journal
          (persistence_id, sequence_number, writer, event_ser_id, event_ser_manifest, event_payload)
          SELECT 'other|' || n, 1, '', 0, '', '' FROM generate_series(1, @events) n;
        INSERT INTO durable_state (persistence_id, revision, state_payload, state_serial_id, state_timestamp)
          SELECT 'other|' || n, 1, '', 0, 0 FROM generate_series(1, 5) n;
        INSERT INTO actormesh_consumer
          (name, format, service, id_prefix, partitions, phase, revision, incomplete_keys, registered_at)
          SELECT 'other' || n, format, 'other', 'other|', partitions, phase, revision, 0, 0
          FROM actormesh_consumer, generate_series(1, 5) n
        """
            .replace("@schema", SCHEMA)
            .replace("@events", Integer.toString(EVENTS)));
  }

  @AfterEach
  void stop() {
    nodes.forEach(node -> get(node.kill()));
    database.close();
  }

  @Test
  void ownerAdvancesEverySequenceAtStartupAndAfterAFailedWrite() throws Exception {
    restart(JOURNAL, STATES, CONSUMERS);

    MeshNode node = start("");

    for (String sequence : List.of(JOURNAL, STATES, CONSUMERS)) {
      assertThat(reports())
          .anySatisfy(line -> assertThat(line).contains(sequence, "has advanced it", "setval"));
    }
    assertThat(get(append(node, "ann"))).isEqualTo(2);
    assertThat(database.count(STATES + " WHERE last_value = 5 AND is_called")).isOne();
    assertThat(ViewAdmin.get(node, "/health/ready")).doesNotContain(BEHIND);

    restart(JOURNAL);
    await().atMost(60, SECONDS).until(() -> Stages.succeeds(append(node, "bob")));
    assertThat(everythingLogged()).doesNotContain("Sequence number conflict");
  }

  @Test
  void userWhoCannotSetASequenceGetsAStatementThatWorks() throws Exception {
    database.execute(
        ("ALTER TABLE " + SCHEMA + ".durable_state RENAME TO \"Our ? States\";")
            + ("ALTER TABLE " + SCHEMA + ".\"Our ? States\" RENAME global_offset TO \"Offset\""));
    restart(JOURNAL, STATES, CONSUMERS);

    MeshNode node =
        start(
            userWith("USAGE")
                + """
                jdbc-durable-state-store.tables.durable_state {
                  schemaName = "It's Ours", tableName = "Our ? States", columnNames.globalOffset = Offset
                }
                """);

    assertThat(reports()).hasSize(3);
    assertThat(ViewAdmin.get(node, "/mesh/v1/check")).contains(BEHIND, "setval");
    for (String report : reports()) {
      database.execute(statementOf(report));
    }
    assertThat(get(append(node, "ann"))).isEqualTo(2);
    await().atMost(30, SECONDS).until(() -> !ViewAdmin.get(node, "/health/ready").contains(BEHIND));
  }

  @Test
  void unreadableSequenceIsSkippedAtStartupAndNamedByAFailedWrite() throws Exception {
    database.execute("ALTER INDEX " + SCHEMA + ".event_journal_ordering_idx RENAME TO by_number");
    restart(JOURNAL);

    // This privilege permits nextval, but no read.
    MeshNode node = start(userWith("UPDATE"));

    assertThat(reports()).isEmpty();
    assertThat(Stages.succeeds(append(node, "ann"))).isFalse();
    await().atMost(30, SECONDS).until(() -> everythingLogged().contains(BEHIND));
    assertThat(everythingLogged()).contains(JOURNAL).doesNotContain("Sequence number conflict");

    database.execute(statementOf(everythingLogged()));
    await().atMost(60, SECONDS).until(() -> Stages.succeeds(append(node, "ann")));
  }

  @Test
  void unreadableSequenceIsNamedByAFailedRegistration() throws Exception {
    database.execute(
        "UPDATE " + SCHEMA + ".actormesh_consumer SET name = 'former' WHERE name = 'reader'");
    restart(CONSUMERS);

    start(userWith("UPDATE"));

    await().atMost(30, SECONDS).until(() -> everythingLogged().contains(CONSUMERS));
    database.execute(statementOf(everythingLogged()));
    await()
        .atMost(60, SECONDS)
        .until(() -> database.count(SCHEMA + ".actormesh_consumer WHERE name = 'reader'") == 1);
  }

  @Test
  void sequenceThatWasRestartedAheadOfItsTableIsLeftAlone() throws Exception {
    database.execute("ALTER SEQUENCE " + JOURNAL + " RESTART WITH 1000000");

    assertThat(get(append(start(""), "ann"))).isEqualTo(2);

    assertThat(reports()).isEmpty();
    assertThat(database.count(SCHEMA + ".event_journal WHERE ordering >= 1000000")).isPositive();
  }

  private void restart(String... sequences) throws SQLException {
    for (String sequence : sequences) {
      database.execute("ALTER SEQUENCE " + sequence + " RESTART");
    }
  }

  private String userWith(String sequencePrivilege) throws SQLException {
    String user = database.name() + "_app";
    database.execute(
        """
        CREATE ROLE @user LOGIN;
        GRANT USAGE ON SCHEMA @schema TO @user;
        GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA @schema TO @user;
        GRANT @privilege ON ALL SEQUENCES IN SCHEMA @schema TO @user
        """
            .replace("@user", user)
            .replace("@schema", SCHEMA)
            .replace("@privilege", sequencePrivilege));
    return "actormesh.state { create-tables = off, user = " + user + " }\n";
  }

  private List<String> reports() {
    return log.messages().stream().filter(line -> line.contains(BEHIND)).distinct().toList();
  }

  private String everythingLogged() {
    StringBuilder text = new StringBuilder();
    for (var event : log.events()) {
      text.append(event.getFormattedMessage()).append('\n');
      for (var cause = event.getThrowableProxy(); cause != null; cause = cause.getCause()) {
        text.append(cause.getMessage()).append('\n');
      }
    }
    return text.toString();
  }

  private static String statementOf(String text) {
    int start = text.indexOf("SELECT setval");
    return text.substring(start, text.indexOf(';', start) + 1);
  }

  @CanIgnoreReturnValue
  private MeshNode start(String settings) {
    String url =
        database.url()
            + (database.url().contains("?") ? "&" : "?")
            + "currentSchema=%22It%27s%20Ours%22";
    String text =
        database.settings()
            + ("actormesh.state.url = \"" + url + "\"\n")
            + "actormesh { keyed.partitions = 4, services.diary.deadline = 10 s }\n"
            + "actormesh.drain.quiet-period = 100 ms\n"
            + settings;
    MeshNode node =
        MeshNode.builder()
            .config(ConfigFactory.parseString(text).withFallback(ConfigFactory.load()))
            .environment(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "", "MESH_ADMIN_PORT", "0"))
            .host(
                Diary.CONTRACT, Diary.placement(), key -> new Diary(PersistenceId.of("diary", key)))
            .consume(
                EventConsumer.fromNow("reader", Diary.CONTRACT, Diary.Entry.class),
                (event, clients) -> CompletableFuture.completedFuture(Done.done()))
            .start();
    nodes.add(node);
    return node;
  }

  private static CompletionStage<Integer> append(MeshNode node, String key) {
    return node.asService()
        .client(Diary.CONTRACT)
        .ask(replyTo -> new Diary.Append(key, "text", replyTo));
  }
}
