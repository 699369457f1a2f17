package io.actormesh.durable.topics;

import static io.actormesh.fixtures.TopicMesh.NEWS;
import static io.actormesh.fixtures.TopicMesh.admin;
import static io.actormesh.fixtures.TopicMesh.eventually;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.fixtures.Inbox;
import io.actormesh.fixtures.Tally;
import io.actormesh.fixtures.TopicMesh;
import io.actormesh.fixtures.TopicMesh.Note;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.Publisher;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Tests the delivery and retention of messages on a database. Nodes 0 and 1 host the topics, node 2
 * hosts the subscribers, and node 3 hosts subscribers that start later.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class TopicDeliveryContract {

  private static final Topic<Note> BRIEF =
      Topic.of("brief", Note.class).withRetention(Duration.ofSeconds(1));
  private static final Topic<Note> UNREAD =
      Topic.of("unread", Note.class).withRetention(Duration.ofSeconds(1));
  private static final Topic<Note> VOTES = Topic.of("votes", Note.class);

  private final Inbox mail = new Inbox("mail");
  private final Inbox keyed = new Inbox("keyed");
  private final Inbox single = new Inbox("single");
  private final Inbox late = new Inbox("late");
  private final Inbox archive = new Inbox("archive");
  private final Set<String> failedOnce = ConcurrentHashMap.newKeySet();
  private String url = "";
  private MeshCluster mesh;

  /** Starts the database and returns its URL. The user {@code shop} needs no password. */
  abstract String startDatabase() throws Exception;

  abstract void stopDatabase();

  @BeforeAll
  void start() throws Exception {
    url = startDatabase();
    String config = Sql.settings(url) + "actormesh.services.default.deadline = 20 s";
    mesh = MeshCluster.builder().nodes(3).config(config).each(this::declare).start();
  }

  @AfterAll
  void stop() {
    if (mesh != null) {
      mesh.close();
    }
    stopDatabase();
  }

  private void declare(MeshNodeBuilder node, int index) {
    if (index < 2) {
      node.host(NEWS).host(BRIEF).host(VOTES).host(UNREAD);
    } else if (index == 2) {
      node.host(mail.contract, mail::create)
          .host(keyed.contract, Placement.keyed("key"), key -> keyed.create())
          .host(single.contract, Placement.single(), single::create)
          .subscribe(Subscription.fromNow(NEWS, mail.contract), TopicMesh::put)
          .subscribe(Subscription.fromNow(BRIEF, mail.contract), TopicMesh::put)
          .subscribe(Subscription.fromNow(NEWS, keyed.contract), TopicMesh::put)
          .subscribe(Subscription.fromNow(NEWS, single.contract), TopicMesh::put);
      declareTally(node);
    } else {
      node.host(late.contract, late::create)
          .host(archive.contract, archive::create)
          .subscribe(Subscription.fromNow(NEWS, late.contract), TopicMesh::put)
          .subscribe(Subscription.fromBeginning(NEWS, archive.contract), TopicMesh::put);
    }
  }

  /**
   * Counts each vote, and publishes each count as news. Both handlers fail after their first call.
   */
  private void declareTally(MeshNodeBuilder node) {
    node.host(Tally.CONTRACT, Placement.keyed("key").storing(Tally.Counted.class), Tally::new)
        .subscribe(
            Subscription.fromNow(VOTES, Tally.CONTRACT),
            (vote, tally) ->
                failOnce(
                    "count " + vote.value().text(),
                    tally.<Integer>ask(r -> new Tally.Count(vote.key(), vote.value().text(), r))))
        .consume(
            EventConsumer.fromNow("tally-news", Tally.CONTRACT, Tally.Counted.class),
            (event, clients) ->
                failOnce(
                    "publish " + event.value().text(),
                    clients.publisher(NEWS).publish(new Note(event.value().text()))));
  }

  private CompletionStage<?> failOnce(String step, CompletionStage<?> call) {
    return call.thenRun(
        () -> {
          if (failedOnce.add(step)) {
            throw new IllegalStateException("The first attempt to " + step + " fails");
          }
        });
  }

  private void publish(Topic<Note> topic, String key, String text) throws Exception {
    mesh.node(0).asService().publisher(topic).publish(key, new Note(text)).get(30, SECONDS);
  }

  private long stored(String topic, String keyPrefix) throws Exception {
    return Sql.count(url, "event_journal where " + ofKeys(topic, keyPrefix));
  }

  private static String ofKeys(String topic, String keyPrefix) {
    return "persistence_id like 'actormesh-topic|" + topic + "|k|" + keyPrefix + "%'";
  }

  private void awaitNoBacklog(String consumer) {
    eventually(
        () ->
            assertThat(admin(mesh.node(0), "GET", "/mesh/v1/consumers/" + consumer).body())
                .containsPattern("\"pendingEvents\" ?: ?0"));
  }

  @Test
  void statelessKeyedAndSingletonSubscribersReceiveEachKeyInOrder() throws Exception {
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      expected.add("order-a" + i);
      publish(NEWS, "order-a", "order-a" + i);
      publish(NEWS, "order-b", "order-b" + i);
    }

    for (Inbox inbox : List.of(mail, keyed, single)) {
      eventually(() -> assertThat(inbox.received("order-").stream().distinct()).hasSize(40));
      assertThat(inbox.received("order-a").stream().distinct()).containsExactlyElementsOf(expected);
    }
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

  /** Returns an SQL expression that converts an event's payload to searchable text. */
  abstract String payloadText();

  @Test
  void repeatedPublishWithAnIdempotencyKeyIsStoredOnce() throws Exception {
    Publisher<Note> publisher = mesh.publisher(NEWS).withIdempotencyKey("once");

    publisher.publish("once", new Note("once")).get(30, SECONDS);
    publisher.publish("once", new Note("once")).get(30, SECONDS);

    assertThat(stored("news", "once")).isEqualTo(1);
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

  @Test
  void retentionDeletesMoreMessagesThanFitInOneBatch() throws Exception {
    publish(NEWS, "bulk", "bulk");
    // Copy the message into a topic without subscribers, as expired messages of 3 and 1,800 keys.
    for (String rows : List.of("mod(x, 3)), x + 1", "x + 3), 1")) {
      Sql.execute(
          url,
          "insert into event_journal (persistence_id, sequence_number, writer, write_timestamp,"
              + " adapter_manifest, event_ser_id, event_ser_manifest, event_payload)"
              + (" select concat('actormesh-topic|unread|k|', " + rows + ", writer, 1,")
              + " adapter_manifest, event_ser_id, event_ser_manifest, event_payload"
              + " from event_journal, generate_series(1, 1800) as numbers(x) where "
              + ofKeys("news", "bulk"));
    }

    eventually(() -> assertThat(stored("unread", "")).isZero());
    assertThat(stored("news", "bulk")).isEqualTo(1);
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
