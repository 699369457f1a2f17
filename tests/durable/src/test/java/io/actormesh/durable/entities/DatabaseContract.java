package io.actormesh.durable.entities;

import static io.actormesh.test.Stages.failure;
import static io.actormesh.test.Stages.get;
import static io.actormesh.test.Stages.succeeds;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Diaries;
import io.actormesh.fixtures.Diary;
import io.actormesh.runtime.entity.EntityReminder;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.reminder.Reminders;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.Stages;
import io.actormesh.test.database.Sql;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests that must pass on every supported database. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class DatabaseContract {

  private static final Instant LATER = Instant.parse("2100-01-01T00:00:00Z");

  Diaries diaries;
  private String url;

  /** Starts an empty database that accepts the user {@code shop}, and returns its URL. */
  abstract String startDatabase() throws Exception;

  abstract void stopDatabase() throws Exception;

  @BeforeAll
  void start() throws Exception {
    url = startDatabase();
    diaries = new Diaries(2, Sql.settings(url));
  }

  @AfterAll
  void stop() throws Exception {
    try {
      if (diaries != null) {
        diaries.close();
      }
    } finally {
      stopDatabase();
    }
  }

  private void append(String key, int count) {
    IntStream.rangeClosed(1, count).forEach(number -> get(diaries.append(key, "e" + number)));
  }

  @Test
  void keysThatDifferOnlyInCaseAccentsOrSpacesHaveSeparateStateAndReminders() {
    List<String> keys = List.of("ann", "Ann", "änn", "ann ", "auth0|123", "日本😀");
    for (String key : keys) {
      get(diaries.append(key, key));
      get(diaries.remind(key, "due", LATER));
    }

    for (String key : keys) {
      assertThat(diaries.recover(key)).containsExactly(key);
      assertThat(get(diaries.entities().reminders(key, 9)))
          .map(EntityReminder::key)
          .containsExactly(key);
    }
  }

  @Test
  void anEventOfOver64KilobytesIsStored() {
    String large = "x".repeat(100_000);

    get(diaries.append("large", large));

    assertThat(diaries.recover("large")).containsExactly(large);
  }

  @Test
  void rejectedWritesDoNotAffectOtherKeys() {
    List<CompletionStage<Integer>> bad = new ArrayList<>();
    List<CompletionStage<Integer>> good = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      bad.add(diaries.append("long-tag-" + i, "#" + "x".repeat(300)));
      good.add(diaries.append("beside-" + i, "#short"));
    }

    // H2 has no limit on the length of tags.
    assertThat(bad).allMatch(write -> succeeds(write) == url.startsWith("jdbc:h2:"));
    assertThat(good).allMatch(Stages::succeeds);
    assertThat(get(diaries.append("after-long-tags", "text"))).isOne();
  }

  @Test
  void aMutableStateKeepsWorkingAfterItsRecoveryFromASnapshot() throws SQLException {
    append("mutable", 11);
    await()
        .atMost(30, SECONDS)
        .until(() -> Sql.count(url, "snapshot where persistence_id = 'diary|mutable'") == 1);

    assertThat(diaries.recover("mutable")).hasSize(11);
    assertThat(get(diaries.append("mutable", "more"))).isEqualTo(12);
  }

  @Test
  void runningActorCannotWriteAfterRestoreHasLostItsEvents() throws SQLException {
    append("restored", 3);
    Sql.execute(
        url,
        "delete from event_journal where persistence_id = 'diary|restored' and sequence_number ="
            + " 3");

    assertThat(failure(diaries.append("restored", "e4")).code())
        .isEqualTo(FailureCode.STATE_UNAVAILABLE);

    await().atMost(30, SECONDS).until(() -> succeeds(diaries.tryRead("restored")));
    assertThat(diaries.read("restored")).containsExactly("e1", "e2");
  }

  @Test
  void recoveryLogsGapInJournal() throws SQLException {
    append("gap", 4);
    get(diaries.entities().passivate("gap"));
    Sql.execute(
        url,
        "delete from event_journal where persistence_id = 'diary|gap' and sequence_number = 3");

    try (CapturedLogs log = CapturedLogs.root().start()) {
      assertThat(diaries.read("gap")).containsExactly("e1", "e2", "e4");
      log.awaitMessage("Events 3 to 3 of diary|gap are missing");
    }
  }

  @Test
  void reminderOperationsApplyInTheOrderOfTheCalls() {
    Reminders<Diary.Command> reminders = diaries.reminders();
    Instant evenLater = LATER.plusSeconds(1);
    List<CompletionStage<Done>> calls = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      String key = "ordered-" + i;
      calls.add(diaries.remind(key, "cancelled", LATER));
      calls.add(reminders.cancel(key, "cancelled"));
      calls.add(reminders.cancel(key, "kept"));
      calls.add(diaries.remind(key, "kept", LATER));
      calls.add(diaries.remind(key, "kept", evenLater));
    }
    calls.forEach(Stages::get);

    for (int i = 0; i < 30; i++) {
      assertThat(get(diaries.entities().reminders("ordered-" + i, 9)))
          .map(reminder -> reminder.name() + " " + reminder.due())
          .containsExactly("kept " + evenLater);
    }
  }

  @Test
  void aDueReminderIsDelivered() {
    get(diaries.remind("reminded", "now", Instant.now()));

    await().atMost(30, SECONDS).until(() -> diaries.read("reminded").contains("now"));
  }

  @Test
  void aPeriodicReminderThatIsMoreThanOneIntervalAwayIsCorrected() throws SQLException {
    get(diaries.remind("stalled", "daily", LATER));
    Sql.execute(url, "update actormesh_reminder set every = 86400000 where actor_key = 'stalled'");

    Instant tomorrow = Instant.now().plusSeconds(86_400);
    await()
        .atMost(90, SECONDS)
        .untilAsserted(
            () ->
                assertThat(get(diaries.entities().reminders("stalled", 1)).get(0).due())
                    .isBetween(tomorrow.minusSeconds(30), tomorrow.plusSeconds(120)));
  }

  @Test
  void keysAreListedInPages() {
    List<String> keys = List.of("page-a", "page-b", "page-c", "page%", "page_");
    keys.forEach(key -> append(key, 2));

    List<String> listed = new ArrayList<>();
    List<String> page = get(diaries.entities().keys("", 3));
    while (!page.isEmpty()) {
      assertThat(page).hasSizeLessThanOrEqualTo(3);
      listed.addAll(page);
      page = get(diaries.entities().keys(page.get(page.size() - 1), 3));
    }

    assertThat(listed).containsAll(keys).doesNotHaveDuplicates();
  }

  @Test
  void eventsAreShownAsJson() {
    append("shown", 4);

    assertThat(get(diaries.entities().events("shown", 2, 2)))
        .map(event -> event.sequenceNumber() + " " + event.json())
        .containsExactly("2 {\"text\":\"e2\"}", "3 {\"text\":\"e3\"}");
  }

  @Test
  void eraseDeletesAllDataOfEntityAndResetsItsActor() throws SQLException {
    append("erased", 10);
    get(diaries.append("erased", "#private"));
    append("erased-not", 1);
    get(diaries.remind("erased", "due", LATER));

    assertThat(get(diaries.entities().erase("erased"))).isEqualTo(11 + 1 + 1);

    assertThat(Sql.count(url, "event_journal where persistence_id = 'diary|erased'")).isZero();
    assertThat(Sql.count(url, "event_tag where tag = '#private'")).isZero();
    assertThat(Sql.count(url, "snapshot where persistence_id = 'diary|erased'")).isZero();
    assertThat(Sql.count(url, "actormesh_reminder where actor_key = 'erased'")).isZero();
    assertThat(get(diaries.append("erased", "new"))).isOne();
    assertThat(diaries.recover("erased")).containsExactly("new");
    assertThat(diaries.recover("erased-not")).hasSize(1);
  }
}
