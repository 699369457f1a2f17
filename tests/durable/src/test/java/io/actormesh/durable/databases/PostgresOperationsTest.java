package io.actormesh.durable.databases;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Diaries;
import io.actormesh.fixtures.Diary;
import io.actormesh.fixtures.Journal;
import io.actormesh.state.StateInternals;
import io.actormesh.test.Program;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests operational scenarios such as slow writes, schema setup and password rotation. Each test
 * uses its own database. The server is private, because one test changes its authentication rules.
 */
@Tag("full")
class PostgresOperationsTest {

  private static PostgresServer server;

  @BeforeAll
  static void start() throws Exception {
    server = PostgresServer.start();
  }

  @AfterAll
  static void stop() {
    if (server != null) {
      server.close();
    }
  }

  private static String create(String database) throws SQLException {
    server.execute("create database " + database);
    return server.url(database);
  }

  @Test
  void aWriteThatMayStillCommitGetsAStatusThatClientsDoNotRetry() throws Exception {
    String url = create("slow");
    try (Diaries diaries = new Diaries(1, Sql.settings(url));
        Connection locker = Sql.connect(url);
        Statement lock = locker.createStatement()) {
      get(diaries.append("a", "first"));
      locker.setAutoCommit(false);
      lock.execute("lock event_journal in share mode");

      HttpResponse<String> response =
          diaries.post("/diary/append", "{\"key\":\"a\",\"text\":\"second\"}");
      locker.rollback();

      assertThat(response.statusCode()).as(response.body()).isEqualTo(520);
      assertThat(response.headers().firstValue("Retry-After")).isEmpty();
      diaries.awaitAdmin("/mesh/v1/check", "Writes failed for actors of diary");
      diaries.awaitAdmin("/mesh/v1/nodes", "Writes took over 1 s for actors of diary");
      assertThat(diaries.admin("GET", "/metrics").body()).contains("mesh_state_writes_total");
    }
  }

  @Test
  void curlDoesNotRetryWriteThatMissedItsDeadline() throws Exception {
    String url = create("late_write");
    try (Diaries diaries = new Diaries(1, Sql.settings(url));
        Connection locker = Sql.connect(url);
        Statement lock = locker.createStatement()) {
      get(diaries.append("a", "first"));
      locker.setAutoCommit(false);
      lock.execute("lock event_journal in share mode");

      String responses =
          Program.of("curl", "--silent", "--noproxy", "*", "--max-time", "30", "--retry", "2")
              .arguments("--header", "Mesh-Deadline: 2s")
              .arguments("--header", "Content-Type: application/json")
              .arguments("--data", "{\"key\":\"a\",\"text\":\"second\"}")
              .arguments(diaries.mesh().uri("/diary/append").toString())
              .separateErrors()
              .run()
              .output();
      locker.rollback();

      assertThat(responses).containsOnlyOnce("\"requestId\"").contains("\"status\":520");
      await()
          .atMost(60, SECONDS)
          .ignoreExceptions()
          .untilAsserted(() -> assertThat(diaries.read("a")).containsExactly("first", "second"));
    }
  }

  @Test
  void nodeWaitsForMissingDatabaseAndThenCreatesTables() throws Exception {
    CompletableFuture<Diaries> starting =
        CompletableFuture.supplyAsync(() -> new Diaries(1, Sql.settings(server.url("late"))));
    await()
        .atMost(60, SECONDS)
        .until(() -> server.log().contains("database \"late\" does not exist"));

    var unused = create("late");

    try (Diaries diaries = get(starting)) {
      diaries.awaitWritable();
      assertThat(diaries.admin("GET", "/health/ready").statusCode()).isEqualTo(200);
    }
  }

  @Test
  void aNewNodeWithReadOnlyConnectionsIsNotReady() throws Exception {
    String url = create("readonly");
    Sql.execute(url, StateInternals.script("postgresql"));
    server.execute("alter database readonly set default_transaction_read_only = on");
    String settings = Sql.settings(url + "?targetServerType=any");

    try (Diaries diaries = new Diaries(1, settings)) {
      HttpResponse<String> readiness = diaries.admin("GET", "/health/ready");

      assertThat(readiness.statusCode()).isEqualTo(503);
      assertThat(readiness.body()).contains("read-only");
    }
  }

  @Test
  void allTablesAreCreatedInTheSchemaOfTheConnection() throws Exception {
    String url = create("schemas");
    Sql.execute(url, "create schema sales");

    try (Diaries diaries = new Diaries(1, Sql.settings(url + "?currentSchema=sales"))) {
      get(diaries.append("a", "#tagged"));
    }

    assertThat(Sql.count(url, "pg_tables where schemaname = 'public'")).isZero();
    assertThat(Sql.count(url, "sales.event_tag")).isPositive();
  }

  @Test
  void theScriptRunsInOneTransaction() throws Exception {
    String url = create("migrated");

    Sql.execute(url, "begin; " + StateInternals.script("postgresql") + " commit;");

    assertThat(Sql.count(url, "actormesh_reminder")).isZero();
  }

  @Test
  void aRotatedPasswordIsReadFromItsFileAndNoCallerSeesTheUser(@TempDir Path folder)
      throws Exception {
    server.execute("create user rotating password 'first'");
    server.execute("create database rotated owner rotating");
    server.requirePassword("rotating");
    Path file = Files.writeString(folder.resolve("password"), "first\n");
    String settings =
        "actormesh.state { url = \"postgres://rotating@127.0.0.1:%d/rotated\", user = \"\", password-file = \"%s\" }"
            .formatted(server.port(), file);

    try (Diaries diaries = new Diaries(1, settings)) {
      get(diaries.append("a", "before"));
      server.execute("alter user rotating password 'second'");
      // A connection that was authenticating during the change survives the first attempt.
      String response =
          await()
              .atMost(60, SECONDS)
              .until(
                  () -> {
                    server.execute(
                        "select pg_terminate_backend(pid) from pg_stat_activity"
                            + " where usename = 'rotating'");
                    diaries.awaitAdmin("/health/ready", "password authentication failed");
                    String unusedKey = "{\"key\":\"" + UUID.randomUUID() + "\"}";
                    return diaries.post("/diary/read", unusedKey).body();
                  },
                  body -> body.contains("MESH-STATE-UNAVAILABLE"));
      assertThat(response).doesNotContain("rotating");

      Files.writeString(file, "second\n");

      diaries.awaitWritable();
    }
  }

  @Test
  void twoMeshesThatHaveMissedEachOtherAreReported() throws Exception {
    String url = create("twice");
    // The first mesh overwrites its announcement once per second, so a trigger hides it.
    try (Diaries first = new Diaries(1, Sql.settings(url) + "actormesh.cluster.name = blue")) {
      Sql.execute(
          url,
          """
          create function hide() returns trigger language plpgsql as 'begin new.due = 0; return new; end';
          create trigger hide before insert or update on actormesh_reminder for each row
            when (new.actor_key = 'announcement') execute function hide();
          update actormesh_reminder set due = 0 where actor_key = 'announcement'
          """);
      try (Diaries second = new Diaries(1, Sql.settings(url) + "actormesh.cluster.name = green")) {
        first.awaitAdmin("/mesh/v1/check", "green");
        second.awaitAdmin("/mesh/v1/check", "blue");
      }
    }
  }

  @Test
  void aNodeThatDoesNotHostTheServiceReadsItsEventsAndWarmUpsLeaveNoGap() throws Exception {
    String url = create("tagged");
    String settings = Sql.settings(url);
    try (Diaries diaries = new Diaries(1, settings);
        MeshCluster reader =
            MeshCluster.builder()
                .nodes(1)
                .config(settings + "\n" + Journal.QUERY_SETTINGS)
                .each((node, index) -> node.reading("diary", Diary.Entry.class))
                .start()) {
      get(diaries.append("a", "#news"));
      var unused = diaries.mesh().start();
      get(diaries.append("b", "#news"));
      ActorSystem<?> system = reader.node(0).system();

      List<Object> events =
          get(
              PersistenceQuery.get(system)
                  .getReadJournalFor(JdbcReadJournal.class, JdbcReadJournal.Identifier())
                  .eventsByTag("#news", Offset.noOffset())
                  .map(EventEnvelope::event)
                  .take(2)
                  .runWith(Sink.seq(), system));

      assertThat(events).containsOnly(new Diary.Entry("#news"));
      // The offsets must be contiguous, because a tag query waits at every missing offset.
      assertThat(
              Sql.count(url, "event_journal where ordering > (select count(*) from event_journal)"))
          .isZero();
    }
  }
}
