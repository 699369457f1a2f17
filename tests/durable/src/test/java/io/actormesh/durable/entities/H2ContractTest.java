package io.actormesh.durable.entities;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Diaries;
import io.actormesh.fixtures.Diary;
import io.actormesh.runtime.entity.EntityReminder;
import io.actormesh.test.Stages;
import io.actormesh.test.database.Sql;
import java.net.http.HttpResponse;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs {@link DatabaseContract} on H2, along with the entity and reminder tests that do not depend
 * on the database.
 */
@Tag("full")
class H2ContractTest extends DatabaseContract {

  private static final String URL =
      "jdbc:h2:mem:contract;DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";
  private static final String ENTITIES = "/mesh/v1/entities/diary/";

  @Override
  String startDatabase() {
    return URL;
  }

  @Override
  void stopDatabase() throws SQLException {
    Sql.execute(URL, "shutdown");
  }

  @Test
  void theAdminApiShowsPassivatesAndErasesAnEntity() {
    get(diaries.append("a/b c", "text"));
    get(diaries.remind("a/b c", "due", Instant.now().plusSeconds(3600)));
    String key = "?key=a%2Fb+c";

    assertThat(diaries.admin("GET", ENTITIES + "keys?limit=500").body()).contains("\"a/b c\"");
    assertThat(diaries.admin("GET", ENTITIES + "events" + key).body())
        .contains("{\"text\":\"text\"}");
    assertThat(diaries.admin("GET", ENTITIES + "reminders" + key).body()).contains("\"due\"");
    assertThat(diaries.admin("POST", ENTITIES + "cancel-reminder" + key + "&reminder=due").body())
        .containsPattern("deleted\\W+1");
    assertThat(diaries.admin("POST", ENTITIES + "passivate" + key).statusCode()).isEqualTo(200);
    assertThat(diaries.admin("POST", ENTITIES + "erase" + key).body())
        .containsPattern("deleted\\W+1");
    assertThat(diaries.read("a/b c")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "GET, keys?limit=0, 400, limit",
    "GET, keys?limit=501, 400, limit",
    "GET, keys?limit=x, 400, limit",
    "GET, keys?afte=a, 400, afte",
    "GET, events, 400, key",
    "POST, erase, 400, key",
    "GET, erase?key=a, 405, POST",
    "GET, other, 404, entities"
  })
  void adminApiExplainsInvalidRequests(
      String method, String path, int status, String expectedText) {
    HttpResponse<String> response = diaries.admin(method, ENTITIES + path);

    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.body()).contains(expectedText);
  }

  @Test
  void anInternalOperationHasNoRoute() {
    String body = "{\"key\":\"exposed\",\"text\":\"t\"}";

    assertThat(diaries.post("/diary/append", body).statusCode()).isEqualTo(200);
    assertThat(diaries.post("/diary/ring", body).statusCode()).isEqualTo(404);
  }

  @Test
  void aReminderOfARenamedTypeIsReportedListedAndRemovable() throws SQLException {
    get(diaries.remind("renamed", "old", Instant.now().plusSeconds(3600)));
    Sql.execute(
        URL,
        "update actormesh_reminder set message_type = '1/diary/bell', due = 1, next_try = 1 where"
            + " actor_key = 'renamed'");

    diaries.awaitAdmin("/mesh/v1/check", "meshctl entities reminders diary");
    assertThat(get(diaries.entities().reminders("renamed", 9)))
        .map(EntityReminder::readable)
        .containsExactly(false);
    assertThat(get(diaries.entities().cancelReminder("renamed", "old"))).isTrue();
    assertThat(get(diaries.entities().reminders("renamed", 9))).isEmpty();
  }

  @Test
  void anUnreadableEventIsReportedAndShownWithItsProblem() throws SQLException {
    get(diaries.append("unreadable", "text"));
    get(diaries.entities().passivate("unreadable"));
    Sql.execute(
        URL,
        "update event_journal set event_ser_manifest = '1/diary/page' where persistence_id ="
            + " 'diary|unreadable'");

    assertThat(Stages.succeeds(diaries.tryRead("unreadable"))).isFalse();

    diaries.awaitAdmin("/mesh/v1/check", "Recovery failed for actors of diary");
    assertThat(get(diaries.entities().events("unreadable", 1, 1)).get(0).problem())
        .contains("1/diary/page");
  }

  @Test
  void erasingCountsEachRowOnceWhileKeysMove() {
    try (Diaries moving = new Diaries(2, "")) {
      // The entities are erased while partitions are still moving to the second node.
      for (int round = 0; round < 20; round++) {
        List<CompletionStage<Integer>> erased =
            IntStream.range(0, 50)
                .mapToObj(i -> "key-" + i)
                .map(
                    key ->
                        moving
                            .append(key, "text")
                            .thenCompose(stored -> moving.entities().erase(key)))
                .toList();

        assertThat(erased.stream().map(Stages::get)).containsOnly(1);
      }
    }
  }

  @Test
  void unansweredRemindersDoNotDelayOthers() {
    // The long deadline keeps the reminder calls that get no reply in flight until the test ends.
    String settings = "actormesh.services.diary.deadline = 5 m";
    try (Diaries singleNode = new Diaries(1, settings)) {
      Instant past = Instant.now().minusSeconds(60);
      IntStream.range(0, 1100)
          .mapToObj(i -> singleNode.remind("mute-" + i, Diary.SILENT, past))
          .toList()
          .forEach(Stages::get);

      get(singleNode.remind("ordinary", "ring", Instant.now()));

      await().atMost(30, SECONDS).until(() -> singleNode.read("ordinary").contains("ring"));
      singleNode.mesh().kill(singleNode.mesh().node(0));
    }
  }
}
