package io.actormesh.state;

import static io.actormesh.state.sql.ConsumerFixture.acknowledgement;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.fixtures.Cart;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.state.ConsumerRegistration;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoreUnavailableException;
import io.actormesh.runtime.state.StoredEvent;
import io.actormesh.state.connection.ConsumerTables;
import io.actormesh.state.schema.ConsumerSchema;
import io.actormesh.state.schema.Schema;
import io.actormesh.state.sql.ConsumerFixture;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.SqlTemplate;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.test.database.Sql;
import java.io.File;
import java.io.InputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import org.apache.pekko.persistence.jdbc.journal.JdbcAsyncWriteJournal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how consumers are added to existing databases that lack some of their tables. */
class ConsumerMigrationTest {

  private static final EventSource CARTS = new EventSource("cart", "cart|", 64);
  private static final String CART = "Zoë 7%";

  private static final String CUSTOM_NAMES =
      """
      jdbc-journal.tables.event_journal {
        schemaName = "Shop", tableName = "Events"
        columnNames { persistenceId = "Entity", sequenceNumber = "number", deleted = "gone" }
      }
      """;

  @TempDir Path folder;

  @Test
  void releasedH2DatabaseKeepsPendingEventsAcrossARestart() throws Exception {
    String url = "jdbc:h2:file:" + folder.resolve("state") + ";CASE_INSENSITIVE_IDENTIFIERS=TRUE";
    load(url, "format-1-h2.sql");
    RegisteredConsumer consumer = migrate(url, Database.H2);

    checkResumed(url, consumer);
    Sql.execute(url, "drop trigger actormesh_capture");
    checkMissingTriggerIsReported(url, consumer);
  }

  @Test
  @Tag("extended")
  void releasedPostgresDatabaseKeepsPendingEventsAcrossDumpAndRestore() throws Exception {
    try (PostgresDatabase postgres = PostgresDatabase.create()) {
      load(postgres.url(), "format-1-postgresql.sql");
      RegisteredConsumer consumer = migrate(postgres.url(), Database.POSTGRESQL);

      try (PostgresServer restored = PostgresServer.restore(postgres)) {
        checkResumed(restored.url(), consumer);
        restored.execute("alter table event_journal disable trigger actormesh_capture");
        checkMissingTriggerIsReported(restored.url(), consumer);
      }
    }
  }

  private static void load(String url, String dump) throws Exception {
    try (InputStream script = requireNonNull(Cart.class.getResourceAsStream(dump))) {
      Sql.execute(url, new String(script.readAllBytes(), UTF_8));
    }
  }

  /** Applies the printed script, registers a consumer, and acknowledges 20 of its 22 events. */
  private static RegisteredConsumer migrate(String url, Database database) throws Exception {
    try (ConsumerFixture db = new ConsumerFixture(url, false, "")) {
      ConsumerRegistration registration = new ConsumerRegistration("mail", CARTS, true);
      assertThat(db.store().consumers()).isEmpty();
      assertThat(db.store().cleanUp()).isFalse();
      assertThatThrownBy(() -> db.store().register(registration))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContainingAll("meshctl tables", "consumers", "create-tables");

      String script = PrintTables.script(database.name(), "consumers");
      Sql.execute(url, PrintTables.script(database.name(), "idempotency-keys"));
      Sql.execute(url, script);
      Sql.execute(url, script);
      RegisteredConsumer consumer = db.register(registration);

      assertThat(db.keys(consumer)).containsExactly(CART);
      assertThat(db.pending(consumer, CART)).hasSize(22);
      db.store().acknowledge(consumer, acknowledgement(db.pending(consumer, CART).subList(0, 20)));
      return consumer;
    }
  }

  /** Writes through the plugin's own journal, which like an old node knows of no consumer. */
  private static void checkResumed(String url, RegisteredConsumer consumer) throws Exception {
    String plugin = "jdbc-journal.class = " + JdbcAsyncWriteJournal.class.getName();
    try (ConsumerFixture oldNode = new ConsumerFixture(url, false, plugin)) {
      oldNode.persist(CARTS, "new", "one", "#two");
      assertThatThrownBy(oldNode.database::consumers).hasMessageContaining("jdbc-journal.class");
    }
    try (ConsumerFixture db = new ConsumerFixture(url, false, "")) {
      assertThat(db.register("mail", CARTS, true)).isEqualTo(consumer);
      assertThat(db.pending(consumer, CART))
          .extracting(StoredEvent::sequenceNumber)
          .containsExactly(21L, 22L);
      assertThat(db.payloads(consumer, "new")).containsExactly("one", "#two");
    }
  }

  private static void checkMissingTriggerIsReported(String url, RegisteredConsumer consumer) {
    try (ConsumerFixture db = new ConsumerFixture(url)) {
      assertThatThrownBy(db.store()::cleanUp).hasMessageContaining("may have missed events");
      assertThatThrownBy(() -> db.store().register(new ConsumerRegistration("mail", CARTS, true)))
          .hasMessageContaining("may have missed events");

      assertThat(db.store().retire(consumer.name())).isTrue();
      assertThat(db.pending(db.register("mail", CARTS, true), CART)).hasSize(22);
    }
  }

  @Test
  @Tag("extended")
  void customNamesWorkOnH2() throws Exception {
    String url = ConsumerFixture.h2("custom-names");
    checkCustomNames(url, Schema.persistence(Database.H2).replace("PUBLIC.", ""));
  }

  @Test
  @Tag("extended")
  void customNamesAndSchemaWorkOnPostgres() throws Exception {
    try (PostgresDatabase postgres = PostgresDatabase.create()) {
      postgres.execute("create schema mesh");
      checkCustomNames(
          postgres.url() + "?currentSchema=mesh", Schema.persistence(Database.POSTGRESQL));
      assertThat(postgres.count("mesh.actormesh_pending")).isEqualTo(1);
      // This session's search path lacks the schema, and the trigger must still find its tables.
      postgres.execute("delete from \"Shop\".\"Events\"");
      assertThat(postgres.count("mesh.actormesh_deferred_deletion")).isEqualTo(1);
      postgres.execute(
          """
          insert into "Shop"."Events" ("Entity", "number", writer, write_timestamp,
              adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
            values ('cart|b', 1, 'other', 1, '', 20, '', '')
          """);
      assertThat(postgres.count("mesh.actormesh_pending")).isEqualTo(2);

      try (ConsumerFixture otherSchema = new ConsumerFixture(postgres.url(), true, CUSTOM_NAMES)) {
        assertThatThrownBy(() -> otherSchema.register("audit", CARTS, false))
            .hasMessageContaining("not in the search path");
      }
    }
  }

  private static void checkCustomNames(String url, String script) throws Exception {
    Sql.execute(
        url,
        "create schema \"Shop\"; set schema 'Shop';"
            + script
            + """
            alter table event_journal rename column persistence_id to "Entity";
            alter table event_journal rename column sequence_number to "number";
            alter table event_journal rename column deleted to "gone";
            alter table event_journal rename to "Events";
            """);
    try (ConsumerFixture db = new ConsumerFixture(url, true, CUSTOM_NAMES)) {
      db.persist(CARTS, "a", "one");
      RegisteredConsumer consumer = db.register("mail", CARTS, true);
      db.persist(CARTS, "a", "two");

      assertThat(db.payloads(consumer, "a")).containsExactly("one", "two");
      db.store().acknowledge(consumer, acknowledgement(db.pending(consumer, "a").subList(0, 1)));
      assertThat(db.payloads(consumer, "a")).containsExactly("two");
      assertThat(db.store().cleanUp()).isFalse();
    }
  }

  @Test
  @Tag("extended")
  void firstRegistrationDoesNotBlockWritesBehindAnOpenInsert() throws Exception {
    try (PostgresDatabase postgres = PostgresDatabase.create();
        ConsumerFixture db = new ConsumerFixture(postgres.url());
        Connection held = db.begin()) {
      ConsumerRegistration registration = new ConsumerRegistration("mail", CARTS, true);
      ConsumerFixture.insert(held, CARTS, "slow", 1);
      assertThatThrownBy(() -> db.store().register(registration))
          .isInstanceOf(StoreUnavailableException.class)
          .hasMessageContaining("open write");
      db.persist(CARTS, "fast", "one");
      held.commit();

      assertThat(db.keys(db.register(registration))).containsExactlyInAnyOrder("slow", "fast");
    }
  }

  @Test
  @Tag("extended")
  void triggersAreCreatedOnceByTheOwnerAndOtherRolesKeepWriting() throws Exception {
    String triggers = "select oid from pg_trigger where not tgisinternal order by oid";
    try (PostgresDatabase postgres = PostgresDatabase.create();
        ConsumerFixture db = new ConsumerFixture(postgres.url());
        Connection app = Sql.connect(postgres.url())) {
      Sql.execute(postgres.url(), PrintTables.script("postgresql", "idempotency-keys"));
      String role = postgres.name() + "_app";
      postgres.execute(
          """
          create role %1$s;
          grant create on schema public to %1$s;
          grant select, insert, update, delete on all tables in schema public to %1$s;
          grant usage on all sequences in schema public to %1$s
          """
              .formatted(role));
      Jdbc.execute(app, "set role " + role);
      db.persist(CARTS, "a", "one");
      assertThat(db.store().cleanUp()).isFalse();
      StateSettings settings = new StateSettings(postgres.url(), role, "", folder, 1, true);
      SqlTemplate journal = ConsumerSchema.journal(db.kit.system().settings().config());
      ConsumerTables tables = new ConsumerTables(Database.POSTGRESQL, journal, settings);
      assertThatThrownBy(() -> tables.ensure(app))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContainingAll("As the owner of the journal table", "meshctl tables");
      assertThat(Jdbc.strings(app, triggers)).isEmpty();

      RegisteredConsumer consumer = db.register("mail", CARTS, false);
      List<String> created = Jdbc.strings(app, triggers);
      tables.ensure(app);
      db.register("audit", CARTS, false);
      assertThat(Jdbc.strings(app, triggers)).hasSize(2).isEqualTo(created);

      ConsumerFixture.insert(app, ConsumerFixture.newSource(), "b", 1);
      ConsumerFixture.insert(app, CARTS, "b", 1);
      Jdbc.execute(app, "delete from event_journal");
      assertThat(db.payloads(consumer, "b")).containsExactly("e1");
    }
  }

  @Test
  void pollingAnH2DatabaseWithoutConsumersLogsNoErrors() {
    try (ConsumerFixture db =
        new ConsumerFixture(
            "jdbc:h2:file:" + folder.resolve("state") + ";CASE_INSENSITIVE_IDENTIFIERS=TRUE")) {
      File trace = folder.resolve("state.trace.db").toFile();
      long before = trace.length();
      assertThat(db.store().consumers()).isEmpty();
      assertThat(trace.length()).isEqualTo(before);
    }
  }
}
