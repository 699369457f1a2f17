package io.actormesh.durable.topics;

import static io.actormesh.fixtures.TopicMesh.NEWS;
import static io.actormesh.fixtures.TopicMesh.admin;
import static io.actormesh.fixtures.TopicMesh.eventually;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.fixtures.Tally;
import io.actormesh.fixtures.TopicMesh.Note;
import io.actormesh.runtime.events.Publisher;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs {@link TopicDeliveryContract} on PostgreSQL, and adds the tests of topics whose logic is the
 * same on all databases.
 */
@Tag("full")
class PostgresTopicsTest extends TopicDeliveryContract {

  private @Nullable PostgresDatabase database;

  @Override
  String startDatabase() throws Exception {
    database = PostgresDatabase.create();
    return database.url();
  }

  @Override
  void stopDatabase() {
    if (database != null) {
      database.close();
    }
  }

  @Override
  String payloadText() {
    return "encode(event_payload, 'escape')";
  }

  private void awaitNoBacklog(String consumer) {
    eventually(
        () ->
            assertThat(admin(mesh.node(0), "GET", "/mesh/v1/consumers/" + consumer).body())
                .containsPattern("\"pendingEvents\" ?: ?0"));
  }

  @Tag("full")
  @Test
  void failingMessageDelaysOnlyItsKeyUntilItIsRetriedOrSkipped() throws Exception {
    mail.refused.addAll(List.of("fail-a1", "fail-b1", "fail-u1"));
    for (String text : List.of("fail-a1", "fail-a2", "fail-b1", "fail-b2", "fail-c1")) {
      publish(NEWS, text.substring(0, 6), text);
    }
    mesh.publisher(NEWS).publish(new Note("fail-u1")).get(30, SECONDS);
    mesh.publisher(NEWS).publish(new Note("fail-u2")).get(30, SECONDS);
    String consumer = "/mesh/v1/consumers/mail-from-news";

    eventually(() -> assertThat(keyed.received("fail-").stream().distinct()).hasSize(7));
    eventually(() -> assertThat(mail.received("fail-")).containsOnly("fail-c1", "fail-u2"));
    eventually(
        () ->
            assertThat(admin(mesh.node(0), "GET", consumer).body())
                .contains("refused fail-a1", "refused fail-b1", "refused fail-u1"));

    var skipped = admin(mesh.node(0), "POST", consumer + "/skip?key=fail-a&sequenceNumber=1");
    assertThat(skipped.statusCode()).as(skipped.body()).isEqualTo(200);
    mail.refused.removeAll(List.of("fail-b1", "fail-u1"));
    admin(mesh.node(0), "POST", consumer + "/retry?all=true");

    awaitNoBacklog("mail-from-news");
    assertThat(mail.received("fail-a")).containsOnly("fail-a2");
    assertThat(mail.received("fail-b").stream().distinct()).containsExactly("fail-b1", "fail-b2");
  }

  @Test
  void laterSubscriptionsStartNowOrAtTheBeginningAndSurviveDowntimeUntilRetired() throws Exception {
    publish(NEWS, "late", "late-1");
    MeshNode subscriber = mesh.start();
    publish(NEWS, "late", "late-2");
    eventually(() -> assertThat(late.received("late-")).containsOnly("late-2"));
    eventually(() -> assertThat(archive.received("late-")).containsOnly("late-1", "late-2"));
    String retire = "/mesh/v1/consumers/late-from-news/retire";
    assertThat(admin(mesh.node(0), "POST", retire).statusCode()).isEqualTo(409);

    mesh.drain(subscriber);
    publish(NEWS, "late", "late-3");
    subscriber = mesh.start();
    eventually(() -> assertThat(late.received("late-")).containsOnly("late-2", "late-3"));

    mesh.drain(subscriber);
    for (String path : List.of(retire, "/mesh/v1/consumers/archive-from-news/retire")) {
      eventually(() -> assertThat(admin(mesh.node(0), "POST", path).statusCode()).isEqualTo(200));
    }
    assertThat(admin(mesh.node(0), "GET", "/mesh/v1/consumers").body())
        .contains("mail-from-news")
        .doesNotContain("late-from-news");
  }

  @Tag("full")
  @Test
  void redeliveryNeitherCountsNorPublishesTwice() throws Exception {
    publish(VOTES, "poll", "vote-1");
    publish(VOTES, "poll", "vote-2");

    eventually(() -> assertThat(failedOnce).hasSize(4));
    awaitNoBacklog("tally-from-votes");
    awaitNoBacklog("tally-news");
    assertThat(mesh.client(Tally.CONTRACT).<Integer>ask(r -> new Tally.Get("poll", r)))
        .succeedsWithin(30, SECONDS)
        .isEqualTo(2);
    eventually(() -> assertThat(mail.received("vote-")).containsOnly("vote-1", "vote-2"));
    assertThat(Sql.count(url, "event_journal where position('vote-' in " + payloadText() + ") > 0"))
        .as("two votes, two counts and two news")
        .isEqualTo(6);
  }

  @Tag("full")
  @Test
  void lostConnectionsAndADrainNeitherFailNorDuplicateAPublish() throws Exception {
    Publisher<Note> publisher = mesh.node(2).asService().publisher(NEWS);
    List<CompletableFuture<?>> calls = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      calls.add(publisher.publish("moved-" + i, new Note("moved-" + i)));
    }
    mesh.network().drop(mesh.node(2), mesh.node(0));
    CompletableFuture<?> drained = mesh.node(1).drain().toCompletableFuture();
    for (int i = 8; i < 60; i++) {
      publisher.publish("moved-" + i, new Note("moved-" + i)).get(30, SECONDS);
    }
    CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new)).get(30, SECONDS);
    drained.get(60, SECONDS);
    mesh.start();

    assertThat(stored("news", "moved-")).isEqualTo(60);
    eventually(() -> assertThat(mail.received("moved-").stream().distinct()).hasSize(60));
  }

  @Tag("full")
  @Test
  void retentionDeletesIdleKeysButKeepsUndeliveredMessages() throws Exception {
    mail.refused.add("brief-held2");
    for (int i = 1; i <= 3; i++) {
      publish(BRIEF, "held", "brief-held" + i);
      publish(BRIEF, "idle", "brief-idle" + i);
    }

    eventually(() -> assertThat(stored("brief", "idle")).isZero());
    eventually(() -> assertThat(stored("brief", "held")).isEqualTo(2));

    mail.refused.remove("brief-held2");
    publish(BRIEF, "idle", "brief-idle4");
    admin(mesh.node(0), "POST", "/mesh/v1/consumers/mail-from-brief/retry?all=true");
    eventually(() -> assertThat(mail.received("brief-").stream().distinct()).hasSize(7));
    eventually(() -> assertThat(stored("brief", "")).isZero());
  }

  @Tag("full")
  @Test
  void publishIsRepeatableIfTheLastMessageOfARunningEntityExpires() throws Exception {
    publish(NEWS, "expiry", "expiry-1");
    mesh.awaitConsumers("mail-from-news", "keyed-from-news", "single-from-news");
    Sql.execute(url, "delete from event_journal where " + ofKeys("news", "expiry"));
    Publisher<Note> publisher =
        mesh.node(0).asService().publisher(NEWS).withIdempotencyKey("expiry");

    eventually(
        () ->
            assertThat(publisher.publish("expiry", new Note("expiry-2")))
                .succeedsWithin(30, SECONDS));

    assertThat(stored("news", "expiry")).isEqualTo(1);
    eventually(() -> assertThat(mail.received("expiry-")).contains("expiry-2"));
  }

  @Tag("full")
  @Test
  void recoveryDoesNotReplayMessages() throws Exception {
    publish(NEWS, "replay", "replay-1");
    mesh.awaitConsumers("mail-from-news", "keyed-from-news", "single-from-news");
    String ofKey = " where sequence_number = 1 and " + ofKeys("news", "replay");
    Sql.execute(url, "update event_journal set event_ser_manifest = 'unreadable'" + ofKey);
    mesh.entities("news").passivate("replay").toCompletableFuture().get(30, SECONDS);

    publish(NEWS, "replay", "replay-2");

    Sql.execute(url, "update event_journal set event_ser_manifest = '1/news/published'" + ofKey);
    eventually(() -> assertThat(mail.received("replay-")).contains("replay-2"));
  }
}
