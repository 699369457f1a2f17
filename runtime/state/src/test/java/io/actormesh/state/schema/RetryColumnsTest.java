package io.actormesh.state.schema;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.replay.FailedCall;
import io.actormesh.runtime.replay.RefusedReuse;
import io.actormesh.runtime.replay.RetryState;
import io.actormesh.runtime.state.ConsumerRegistration;
import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoreUnavailableException;
import io.actormesh.state.JdbcStateStore;
import io.actormesh.state.PrintTables;
import io.actormesh.state.connection.ConsumerTables;
import io.actormesh.state.row.PendingKeys;
import io.actormesh.state.sql.ConsumerFixture;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the columns of the retry state, their migration, and the rows in format 1. */
class RetryColumnsTest {
  private static final EventSource CARTS = new EventSource("cart", "cart|", 8);
  private static final ConsumerRegistration MAIL = new ConsumerRegistration("mail", CARTS, true);
  private static final Instant DUE = Instant.ofEpochMilli(5000);

  /** A state in which every column has its maximum length. */
  private static final RetryState FULL =
      new RetryState(
          false,
          -7,
          DUE,
          "g".repeat(500),
          true,
          -1,
          new FailedCall(
              -3, true, IntStream.range(-1, FailedCall.MAX_CLAUSES - 1).boxed().toList()),
          IntStream.range(0, 50).mapToObj(i -> new RefusedReuse(i, -i)).toList(),
          false);

  @Test
  void h2() throws Exception {
    try (ConsumerFixture db = new ConsumerFixture(ConsumerFixture.h2("retry-columns"))) {
      RegisteredConsumer consumer = check(db, Database.H2);

      dropColumns(db);
      new JdbcStateStore()
          .prepare(new StateSettings(db.url, "shop", "", Path.of("unused"), 1, true));
      assertThat(failure(db, consumer).error()).isEqualTo("no funds");
    }
  }

  @Test
  @Tag("extended")
  void postgresql() throws Exception {
    try (PostgresDatabase postgres = PostgresDatabase.create();
        ConsumerFixture db = new ConsumerFixture(postgres.url())) {
      RegisteredConsumer consumer = check(db, Database.POSTGRESQL);
      migrationLosesNoConcurrentWrite(db, consumer);

      dropColumns(db);
      try (Connection open = db.begin()) {
        ConsumerFixture.insert(open, CARTS, "slow", 1);
        assertThatThrownBy(() -> db.store().register(MAIL))
            .isInstanceOf(StoreUnavailableException.class)
            .hasMessageContaining("open transaction");
        db.persist(CARTS, "fast", "one");
        open.commit();
      }
      try (Connection app = Sql.connect(db.url)) {
        String role = postgres.name() + "_app";
        postgres.execute(
            "create role %1$s; grant all on all tables in schema public to %1$s".formatted(role));
        Jdbc.execute(app, "set role " + role);
        assertThatThrownBy(() -> tables(db, Database.POSTGRESQL, true).ensure(app))
            .isInstanceOf(IllegalArgumentException.class)
            .hasMessageContainingAll(
                "As the owner", "meshctl tables <your jar> postgresql delivery");
      }
      assertThat(db.register(MAIL)).isEqualTo(consumer);
      assertThat(db.keys(consumer)).contains("slow", "fast");
    }
  }

  private static RegisteredConsumer check(ConsumerFixture db, Database database) throws Exception {
    RegisteredConsumer consumer = db.register(MAIL);
    db.persist(CARTS, "a", "one", "two");
    stateIsStoredApartFromTheText(db, consumer);
    failuresOfFormat1AreConverted(db, consumer);
    columnsAreAddedOnlyIfAllowed(db, database, consumer);
    return consumer;
  }

  private static void stateIsStoredApartFromTheText(
      ConsumerFixture db, RegisteredConsumer consumer) {
    String text = "[unstarted/1] This release has no tickets left [after call 00000001]";
    DeliveryFailure plain = new DeliveryFailure(1, 1, text, DUE, RetryState.UNKNOWN);
    db.store().recordFailure(consumer, "a", plain);
    assertThat(failure(db, consumer)).isEqualTo(plain);
    assertThat(db.store().workflows().ids(consumer, true, "", 9)).isEmpty();

    DeliveryFailure full = new DeliveryFailure(1, 2, "boom", DUE, FULL);
    db.store().recordFailure(consumer, "a", full);
    assertThat(failure(db, consumer)).isEqualTo(full);
    assertThat(db.store().workflows().ids(consumer, true, "", 9)).containsExactly("a");

    assertThat(db.store().reevaluate(consumer, "a")).isTrue();
    assertThat(db.store().retry(consumer, "a")).isTrue();
    assertThat(failure(db, consumer))
        .isEqualTo(new DeliveryFailure(1, 2, "boom", Instant.EPOCH, FULL.reevaluated()));
  }

  private static void failuresOfFormat1AreConverted(ConsumerFixture db, RegisteredConsumer consumer)
      throws SQLException {
    // The columns still describe the second attempt of the first event.
    failInFormat1(db, 2, 2, "boom [after call 0000000a]", 5000);
    assertThat(failure(db, consumer))
        .isEqualTo(
            new DeliveryFailure(
                2,
                2,
                "boom",
                DUE,
                new RetryState(
                    true,
                    0,
                    Instant.EPOCH,
                    "",
                    false,
                    0,
                    FailedCall.preceding(10),
                    List.of(),
                    false)));
    assertThat(db.store().workflows().ids(consumer, true, "", 9)).isEmpty();

    failInFormat1(
        db,
        1,
        3,
        "[unstarted/1] [not-before/1 5000] no funds [reused/1 00000001 00000002] [request 00000003] [caused by call 0000000b]",
        1);
    assertThat(failure(db, consumer))
        .isEqualTo(
            new DeliveryFailure(
                1,
                3,
                "no funds",
                Instant.EPOCH,
                new RetryState(
                    false,
                    0,
                    DUE,
                    "",
                    false,
                    0,
                    FailedCall.causing(11, "no funds"),
                    List.of(new RefusedReuse(1, 2)),
                    true)));
  }

  private static void columnsAreAddedOnlyIfAllowed(
      ConsumerFixture db, Database database, RegisteredConsumer consumer) throws SQLException {
    DeliveryFailure before = failure(db, consumer);
    dropColumns(db);
    try (Connection connection = Sql.connect(db.url)) {
      ConsumerTables readOnly = tables(db, database, false);
      assertThatThrownBy(() -> readOnly.ensure(connection))
          .hasMessageContainingAll("meshctl tables", "delivery", "create-tables");
      assertThat(PendingKeys.firstNumber(connection, consumer, "a")).contains(1L);

      String script = PrintTables.script(database.name(), "delivery");
      Sql.execute(db.url, script + script);
      readOnly.ensure(connection);
    }
    assertThat(failure(db, consumer)).isEqualTo(before);
  }

  private static void migrationLosesNoConcurrentWrite(
      ConsumerFixture db, RegisteredConsumer consumer) throws Exception {
    dropColumns(db);
    AtomicBoolean migrated = new AtomicBoolean();
    CompletableFuture<Boolean> writing = new CompletableFuture<>();
    CompletableFuture<Integer> written =
        CompletableFuture.supplyAsync(
            () -> {
              int count = 0;
              try (Connection connection = Sql.connect(db.url)) {
                while (count < 500 && !migrated.get()) {
                  ConsumerFixture.insert(connection, CARTS, "b", ++count);
                  writing.complete(true);
                }
              } catch (SQLException e) {
                throw new IllegalStateException(e);
              }
              return count;
            },
            task -> new Thread(task).start());
    writing.get(30, TimeUnit.SECONDS);
    db.register(MAIL);
    migrated.set(true);

    int count = written.get(30, TimeUnit.SECONDS);
    assertThat(db.pending(consumer, "b")).hasSize(count);
    assertThat(failure(db, consumer).error()).isEqualTo("no funds");
  }

  private static ConsumerTables tables(ConsumerFixture db, Database database, boolean creates) {
    return new ConsumerTables(
        database,
        ConsumerSchema.journal(db.kit.system().settings().config()),
        new StateSettings(db.url, "shop", "", Path.of("unused"), 1, creates));
  }

  private static void dropColumns(ConsumerFixture db) throws SQLException {
    Sql.execute(
        db.url, "drop index actormesh_pending_lane; drop table actormesh_lane, actormesh_failed");
    for (String column : ConsumerSchema.ADDED_COLUMNS) {
      Sql.execute(
          db.url,
          "alter table actormesh_pending drop column " + column.substring(0, column.indexOf(' ')));
    }
  }

  private static void failInFormat1(
      ConsumerFixture db, long number, int attempts, String error, long next) throws SQLException {
    try (Connection connection = Sql.connect(db.url)) {
      Jdbc.update(
          connection,
          "update actormesh_pending set failed_number = ?, attempts = ?, last_error = ?, next_attempt = ? where failed_number > 0",
          number,
          attempts,
          error,
          next);
    }
  }

  private static DeliveryFailure failure(ConsumerFixture db, RegisteredConsumer consumer) {
    return requireNonNull(db.store().firstPending(consumer, List.of("a")).get("a"))
        .failure()
        .orElseThrow();
  }
}
