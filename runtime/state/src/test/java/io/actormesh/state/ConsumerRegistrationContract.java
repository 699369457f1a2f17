package io.actormesh.state;

import static io.actormesh.state.sql.ConsumerFixture.insert;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.events.topic.TopicProtocol;
import io.actormesh.runtime.state.ConsumerRegistration;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.RegisteredConsumer.Phase;
import io.actormesh.state.sql.ConsumerFixture;
import io.actormesh.test.database.Sql;
import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the registration and retirement of consumers. */
abstract class ConsumerRegistrationContract extends ConsumerStoreContract {

  ConsumerRegistrationContract(ConsumerFixture db) {
    super(db);
  }

  @Test
  void consumerStartsFromNowOrFromTheBeginning() throws Exception {
    db.persist(source, "a", "one", "two");
    db.persist(ConsumerFixture.newSource(), "b", "unrelated");
    RegisteredConsumer now = fromNow();
    RegisteredConsumer all = db.register(name + "-all", source, true);
    db.persist(source, "a", "three");

    assertThat(db.payloads(now, "a")).containsExactly("three");
    assertThat(db.payloads(all, "a")).containsExactly("one", "two", "three");
    assertThat(db.keys(all)).containsExactly("a");
    assertThat(all.incompleteKeys()).isZero();
    assertThat(store.consumers()).contains(now, all);
  }

  @Test
  void lateSubscriptionReceivesOnlyTheMessagesSinceItsWaitBegan() throws Exception {
    String topic = source.service();
    EventSource messages =
        new EventSource(topic, TopicProtocol.idPrefix(topic), source.partitions());
    // These rows have the timestamp 1, and fill more than one page.
    try (Connection writer = db.begin()) {
      for (int key = 0; key < 1001; key++) {
        insert(writer, messages, "k" + key, 1);
      }
      writer.commit();
    }
    db.persist(messages, "k0", "waiting");
    db.persist(messages, "last", "waiting");

    RegisteredConsumer late =
        db.register(
            new ConsumerRegistration(
                name, messages, false, Optional.empty(), Optional.of(Instant.ofEpochMilli(1))));
    db.persist(messages, "k0", "registered");

    assertThat(db.keys(late)).containsExactlyInAnyOrder("k0", "last");
    assertThat(db.payloads(late, "k0")).containsExactly("waiting", "registered");
    assertThat(late.incompleteKeys()).isZero();
  }

  @Test
  void registrationWaitsForAnOpenInsertWithoutBlockingOtherWrites() throws Exception {
    fromNow();
    ConsumerRegistration late = new ConsumerRegistration(name + "-late", source, true);
    try (Connection held = db.begin()) {
      insert(held, source, "slow", 1);
      assertThat(store.register(late).phase()).isEqualTo(Phase.AWAITING_WRITERS);
      db.persist(source, "fast", "one");
      assertThat(store.register(late).phase()).isEqualTo(Phase.AWAITING_WRITERS);
      assertThatThrownBy(() -> db.erase(source.persistenceId("unused")))
          .hasMessageContaining("still being registered");
      held.commit();
    }

    RegisteredConsumer consumer = db.register(late);
    assertThat(db.payloads(consumer, "slow")).containsExactly("e1");
    assertThat(db.payloads(consumer, "fast")).containsExactly("one");
    assertThat(store.backlog(consumer).events()).isEqualTo(2);
  }

  @Test
  void concurrentRegistrationsDuringWritesCaptureEachEventOnce() throws Exception {
    int keys = 150;
    try (Connection writer = db.begin()) {
      for (int event = 0; event < keys * 10; event++) {
        insert(writer, source, "k" + event % keys, event / keys + 1);
      }
      writer.commit();
      ExecutorService nodes = Executors.newFixedThreadPool(3);
      try {
        List<Future<RegisteredConsumer>> results =
            IntStream.range(0, 3)
                .mapToObj(node -> nodes.submit(() -> db.register(name, source, true)))
                .toList();
        for (int event = keys * 10; event < keys * 13; event++) {
          insert(writer, source, "k" + event % keys, event / keys + 1);
          writer.commit();
        }
        RegisteredConsumer consumer = results.get(0).get();
        assertThat(results.get(1).get()).isEqualTo(consumer).isEqualTo(results.get(2).get());
        assertThat(store.backlog(consumer).events()).isEqualTo(keys * 13L);
        assertThat(db.keys(consumer)).hasSize(keys).doesNotHaveDuplicates();
        assertThat(consumer.incompleteKeys()).isZero();
      } finally {
        nodes.shutdownNow();
      }
    }
  }

  @Test
  void backfillResumesFromItsStoredPosition() throws Exception {
    db.persist(source, "a", "one");
    db.persist(source, "b", "one");
    RegisteredConsumer consumer = db.register(name, source, true);
    // Recreate the state after a crash between the steps for "a" and "b".
    store.skip(consumer, "b", 1);
    Sql.execute(
        db.url,
        "update actormesh_consumer set phase = 'BACKFILLING', backfill_after = '%s' where id = %d"
            .formatted(source.persistenceId("a"), consumer.id()));

    assertThat(db.keys(db.register(name, source, true))).containsExactlyInAnyOrder("a", "b");
    assertThat(store.backlog(consumer).events()).isEqualTo(2);
  }

  @Test
  void newPartitionCountKeepsPendingEvents() throws Exception {
    fromNow();
    List<String> keys = List.of("a", "b", "c", "d", "Zoë 7%", "日本😀", "a'b\"c\\d,{e}", "NULL");
    try (Connection writer = Sql.connect(db.url)) {
      for (String key : keys) {
        insert(writer, source, key, 1);
      }
    }
    EventSource changed = new EventSource(source.service(), source.idPrefix(), 13);
    RegisteredConsumer consumer = db.register(name, changed, false);
    db.persist(source, "日本😀", "two");

    assertThat(store.firstPending(consumer, keys)).containsOnlyKeys(keys);
    assertThat(db.keys(consumer)).containsExactlyInAnyOrderElementsOf(keys);
    assertThat(db.payloads(consumer, "日本😀")).containsExactly("e1", "two");
  }

  @Test
  void nameOfAnotherSourceOrFormatIsRejected() throws Exception {
    RegisteredConsumer consumer = fromNow();
    EventSource other = ConsumerFixture.newSource();
    assertThatThrownBy(() -> store.register(new ConsumerRegistration(name, other, false)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll(name, source.idPrefix(), other.idPrefix());

    Sql.execute(db.url, "update actormesh_consumer set format = 2 where id = " + consumer.id());
    assertThatThrownBy(() -> store.register(new ConsumerRegistration(name, source, false)))
        .hasMessageContaining("format 2");
  }

  @Test
  void prefixThatOverlapsWithAnotherConsumedServiceIsRejected() {
    fromNow();
    for (String prefix : List.of(source.idPrefix(), source.idPrefix() + "x|", source.service())) {
      EventSource other = new EventSource("other", prefix, 8);
      assertThatThrownBy(() -> store.register(new ConsumerRegistration(name + "-2", other, false)))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("overlaps");
    }
    assertThat(store.find(name + "-2")).isEmpty();
  }

  @Test
  void retiredConsumerLeavesNoRows() throws Exception {
    RegisteredConsumer retired = fromNow();
    db.persist(source, "a", "one");

    assertThat(store.retire(name)).isTrue();
    assertThat(store.retire(name)).isFalse();
    assertThat(store.find(name)).isEmpty();
    db.persist(source, "a", "two");
    assertThat(db.keys(fromNow())).isEmpty();
    await()
        .atMost(30, SECONDS)
        .until(
            () ->
                !store.cleanUp()
                    && Sql.count(db.url, "actormesh_consumer where id = " + retired.id()) == 0);
    assertThat(store.backlog(retired).events()).isZero();
  }
}
