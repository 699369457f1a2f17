package io.actormesh.durable.databases;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Diaries;
import io.actormesh.fixtures.Diary;
import io.actormesh.fixtures.TopicMesh.Note;
import io.actormesh.runtime.events.Topic;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.time.Instant;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a node whose clock differs from that of its PostgreSQL server. */
@Tag("extended")
class PostgresClockTest {

  private static final String WARNING = "s ahead of the database's clock";

  /** Shadows the built-in function, because a test cannot set the clock of the server. */
  private static void shiftClock(PostgresDatabase database, int hours) throws Exception {
    database.execute(
        "alter database \"" + database.name() + "\" set search_path = public, pg_catalog");
    database.execute(
        "create or replace function public.clock_timestamp() returns timestamptz language sql as"
            + (" $$ select pg_catalog.clock_timestamp() + interval '" + hours + " hours' $$"));
  }

  @Test
  void nodeWhoseClockIsAheadWarnsAndSendsRemindersByTheDatabaseClock() throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create();
        CapturedLogs log = CapturedLogs.root().start()) {
      shiftClock(database, -2);
      try (Diaries diaries = new Diaries(1, database.settings())) {
        get(diaries.remind("a", "expiry", Instant.now().minus(Duration.ofHours(1))));
        get(
            diaries
                .reminders()
                .<Done>every(
                    "tick",
                    Duration.ofSeconds(1),
                    replyTo -> new Diary.Ring("a", "tick", replyTo)));

        await().atMost(30, SECONDS).until(() -> diaries.read("a").size() >= 2);
        assertThat(diaries.read("a")).containsOnly("tick");
        log.awaitMessage(WARNING);
        diaries.awaitAdmin("/health/ready", WARNING);
        diaries.awaitAdmin("/mesh/v1/check", WARNING);

        shiftClock(database, 0);

        await().atMost(30, SECONDS).until(() -> diaries.read("a").contains("expiry"));
        await()
            .atMost(30, SECONDS)
            .until(() -> !diaries.admin("GET", "/health/ready").body().contains(WARNING));
      }
    }
  }

  @Tag("full")
  @Test
  void messagesOfATopicExpireByTheDatabaseClock() throws Exception {
    Topic<Note> topic = Topic.of("hourly", Note.class).withRetention(Duration.ofHours(1));
    String messages = "event_journal where persistence_id like 'actormesh-topic|hourly|%'";
    try (PostgresDatabase database = PostgresDatabase.create()) {
      shiftClock(database, 0);
      try (MeshCluster mesh =
          MeshCluster.builder()
              .nodes(1)
              .config(database.settings() + "actormesh.services.default.deadline = 30 s")
              .each((node, index) -> node.host(topic))
              .start()) {
        get(mesh.publisher(topic).publish("a", new Note("text")));
        assertThat(database.count(messages)).isOne();

        shiftClock(database, 2);

        await().atMost(60, SECONDS).until(() -> database.count(messages) == 0);
      }
    }
  }
}
