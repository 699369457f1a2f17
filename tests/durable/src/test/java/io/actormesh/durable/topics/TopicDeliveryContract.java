package io.actormesh.durable.topics;

import static io.actormesh.fixtures.TopicMesh.NEWS;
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
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Tests the delivery and retention of messages on a database. Nodes 0 and 1 host the topics, node 2
 * hosts the subscribers, and node 3 hosts subscribers that start later.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class TopicDeliveryContract {

  static final Topic<Note> BRIEF =
      Topic.of("brief", Note.class).withRetention(Duration.ofSeconds(1));
  private static final Topic<Note> UNREAD =
      Topic.of("unread", Note.class).withRetention(Duration.ofSeconds(1));
  static final Topic<Note> VOTES = Topic.of("votes", Note.class);

  final Inbox mail = new Inbox("mail");
  final Inbox keyed = new Inbox("keyed");
  final Inbox single = new Inbox("single");
  final Inbox late = new Inbox("late");
  final Inbox archive = new Inbox("archive");
  final Set<String> failedOnce = ConcurrentHashMap.newKeySet();
  String url = "";
  MeshCluster mesh;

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

  void publish(Topic<Note> topic, String key, String text) throws Exception {
    mesh.node(0).asService().publisher(topic).publish(key, new Note(text)).get(30, SECONDS);
  }

  long stored(String topic, String keyPrefix) throws Exception {
    return Sql.count(url, "event_journal where " + ofKeys(topic, keyPrefix));
  }

  static String ofKeys(String topic, String keyPrefix) {
    return "persistence_id like 'actormesh-topic|" + topic + "|k|" + keyPrefix + "%'";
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

  /** Returns an SQL expression that converts an event's payload to searchable text. */
  abstract String payloadText();

  @Test
  void repeatedPublishWithAnIdempotencyKeyIsStoredOnce() throws Exception {
    Publisher<Note> publisher = mesh.publisher(NEWS).withIdempotencyKey("once");

    publisher.publish("once", new Note("once")).get(30, SECONDS);
    publisher.publish("once", new Note("once")).get(30, SECONDS);

    assertThat(stored("news", "once")).isEqualTo(1);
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
}
