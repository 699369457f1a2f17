package io.actormesh.state;

import static io.actormesh.state.sql.ConsumerFixture.acknowledgement;
import static io.actormesh.state.sql.ConsumerFixture.insert;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.replay.RetryState;
import io.actormesh.runtime.state.ConsumerBacklog;
import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.Counted;
import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.state.EventPosition;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoreUnavailableException;
import io.actormesh.runtime.state.StoredEvent;
import io.actormesh.runtime.state.WorkflowIndex.Counts;
import io.actormesh.state.consumer.PendingPages;
import io.actormesh.state.sql.ConsumerFixture;
import io.actormesh.state.sql.Jdbc;
import java.sql.Connection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Tests reading, acknowledging and skipping pending events. */
abstract class PendingEventsContract extends ConsumerStoreContract {

  PendingEventsContract(ConsumerFixture db) {
    super(db);
  }

  @Test
  void acknowledgementRemovesExactlyItsEvents() throws Exception {
    RegisteredConsumer consumer = fromNow();
    RegisteredConsumer other = db.register(name + "-other", source, false);
    db.persist(source, "a", "one");
    db.persist(source, "a", "two", "three", "four");
    db.persist(source, "a", "five");
    List<StoredEvent> events = db.pending(consumer, "a");

    assertThat(store.events(consumer, "a", events.get(2).position(), 1))
        .extracting(StoredEvent::sequenceNumber)
        .containsExactly(4L);
    store.acknowledge(consumer, acknowledgement(events.subList(0, 2)));
    store.acknowledge(consumer, acknowledgement(events.subList(0, 2)));
    assertThat(db.payloads(consumer, "a")).containsExactly("three", "four", "five");
    assertThat(store.backlog(consumer).events()).isEqualTo(3);

    store.acknowledge(consumer, acknowledgement(events));
    assertThat(db.keys(consumer)).isEmpty();
    assertThat(store.backlog(consumer))
        .isEqualTo(new ConsumerBacklog(0, 0, Optional.empty(), false));
    assertThat(db.pending(other, "a")).hasSize(5);
  }

  @Test
  void lateCommitSurvivesLaterCommitsAndAcknowledgements() throws Exception {
    RegisteredConsumer consumer = fromNow();
    db.persist(source, "a", "one");
    try (Connection formerOwner = db.begin()) {
      insert(formerOwner, source, "a", 2);
      db.persist(source, "b", "one");
      store.acknowledge(consumer, acknowledgement(db.pending(consumer, "a")));
      store.acknowledge(consumer, acknowledgement(db.pending(consumer, "b")));
      assertThat(db.keys(consumer)).isEmpty();
      formerOwner.commit();
    }

    assertThat(db.keys(consumer)).containsExactly("a");
    assertThat(db.payloads(consumer, "a")).containsExactly("e2");
  }

  @Test
  void rolledBackEventIsNotPending() throws Exception {
    RegisteredConsumer consumer = fromNow();
    try (Connection writer = db.begin()) {
      insert(writer, source, "a", 1);
      writer.rollback();
    }

    assertThat(db.keys(consumer)).isEmpty();
  }

  @Test
  void transactionAppliesEventsExactlyOnce() throws Exception {
    RegisteredConsumer view = view();
    db.persist(source, "a", "one", "two", "three");
    List<StoredEvent> events = db.pending(view, "a");
    List<Set<String>> applied = new ArrayList<>();
    ConsumerStore.Transaction apply = (connection, keys) -> applied.add(keys);

    ConsumerStore.Transaction failing =
        (connection, keys) -> Jdbc.execute(connection, "delete from missing_table");
    assertThatThrownBy(() -> store.acknowledge(view, acknowledgement(events), failing))
        .isInstanceOf(StoreUnavailableException.class);
    store.acknowledge(view, acknowledgement(events.subList(0, 2)), apply);
    store.acknowledge(view, acknowledgement(events), apply);

    assertThat(applied).containsExactly(Set.of("a"), Set.of());
    assertThat(db.payloads(view, "a")).containsExactly("three");
  }

  @Test
  void countStopsAtItsDeadlineButFindsTheFailures() throws Exception {
    RegisteredConsumer consumer = fromNow();
    int rows = PendingPages.ROWS + 2;
    try (Connection connection = db.begin()) {
      Jdbc.update(
          connection,
          "INSERT INTO actormesh_pending (consumer_id, partition_id, entity_key, first_number, last_number,"
              + " since, failed_number) SELECT ?, 0, 'k' || (100000 + n), 1, 1, 1, CASE WHEN n = "
              + (rows + " THEN 1 END FROM generate_series(1, " + rows + ") AS s(n)"),
          consumer.id());
      connection.commit();
    }

    Counted<ConsumerBacklog> backlog = store.backlog(consumer, Instant.EPOCH);
    Counted<Counts> instances = store.workflows().count(consumer, Instant.EPOCH);

    assertThat(backlog.lowerBound() && instances.lowerBound()).isTrue();
    assertThat(backlog.value().events()).isEqualTo(PendingPages.ROWS);
    assertThat(backlog.value().failingKeys()).isEqualTo(1);
    assertThat(instances.value()).isEqualTo(new Counts(PendingPages.ROWS, 0, 1, 0));
    assertThat(store.backlog(consumer).events()).isEqualTo(rows);
    assertThat(store.backlog(consumer, Instant.EPOCH).lowerBound()).isFalse();
  }

  @Test
  void failureIsStoredUntilItsEventIsSkippedOrAcknowledged() throws Exception {
    RegisteredConsumer consumer = fromNow();
    db.persist(source, "a", "one", "two", "three");
    db.persist(source, "b", "one");
    DeliveryFailure failure =
        new DeliveryFailure(2, 3, "boom", Instant.ofEpochMilli(5000), RetryState.UNKNOWN);
    store.recordFailure(consumer, "a", failure);
    store.acknowledge(consumer, acknowledgement(db.pending(consumer, "a").subList(0, 1)));

    assertThat(store.failingKeys(consumer, "", 10))
        .singleElement()
        .satisfies(key -> assertThat(key.failure()).contains(failure));
    assertThat(store.backlog(consumer).failingKeys()).isEqualTo(1);
    assertThat(store.retry(consumer, "b")).isFalse();
    assertThat(store.retry(consumer, "a")).isTrue();
    assertThat(store.failingKeys(consumer, "", 1).get(0).failure())
        .contains(new DeliveryFailure(2, 3, "boom", Instant.EPOCH, RetryState.UNKNOWN));

    assertThat(store.skip(consumer, "a", 2)).isEqualTo(1);
    assertThat(store.retryAll(consumer)).isZero();
    assertThat(db.payloads(consumer, "a")).containsExactly("three");

    store.recordFailure(
        consumer,
        "a",
        new DeliveryFailure(3, 1, "\0".repeat(5000), Instant.EPOCH, RetryState.UNKNOWN));
    assertThat(store.retryAll(consumer)).isEqualTo(1);
    assertThat(store.skip(consumer, "a", Long.MAX_VALUE)).isEqualTo(1);
    assertThat(db.keys(consumer)).containsExactly("b");
  }

  @Test
  void commitIsDecodedOnceUnlessItsValueIsMutable() throws Exception {
    List<StoredEvent> seen = listenTwice();
    db.persist(source, "a", "text");
    db.persist(source, "b", new byte[] {1});

    assertThat(seen.get(0).payload().get()).isSameAs(seen.get(1).payload().get());
    ((byte[]) seen.get(2).payload().get())[0] = 2;
    assertThat((byte[]) seen.get(3).payload().get()).containsExactly(1);
  }

  @Test
  void backlogIsFetchedAndDecodedOnceForAllConsumers() throws Exception {
    RegisteredConsumer consumer = fromNow();
    RegisteredConsumer other = db.register(name + "-other", source, false);
    var unused = listenTwice();
    db.fill(source.persistenceId("a"), 1, 6, 10);

    List<StoredEvent> first = store.events(consumer, "a", EventPosition.START, 4);
    store.skip(other, "a", 1);
    List<StoredEvent> second = db.pending(other, "a");

    assertThat(second).extracting(StoredEvent::sequenceNumber).containsExactly(2L, 3L, 4L, 5L, 6L);
    assertThat(second.get(0).payload().get()).isSameAs(first.get(1).payload().get());
    assertThat(store.events(consumer, "a", first.get(3).position(), 1).get(0))
        .isSameAs(second.get(3));
  }

  @Test
  void largeEventOfALaneIsSharedButThatOfARetryIsNot() throws Exception {
    RegisteredConsumer consumer = fromNow();
    RegisteredConsumer other = db.register(name + "-other", source, false);
    var unused = listenTwice();
    db.fill(source.persistenceId("a"), 1, 2, 20_000);

    StoredEvent first = store.events(consumer, "a", EventPosition.START, 1).get(0);

    assertThat(store.eventForRetry(other, "a"))
        .singleElement()
        .isNotSameAs(first)
        .returns(first.position(), StoredEvent::position);
    assertThat(store.events(other, "a", EventPosition.START, 1)).singleElement().isSameAs(first);
  }

  @Test
  void eventThatAnotherNodeHasErasedIsNotServedFromMemory() throws Exception {
    RegisteredConsumer consumer = fromNow();
    RegisteredConsumer other = db.register(name + "-other", source, false);
    var unused = listenTwice();
    db.persist(source, "a", "e0");
    assertThat(db.payloads(consumer, "a")).containsExactly("e0");

    try (Connection node = db.begin()) {
      Jdbc.update(
          node,
          "DELETE FROM actormesh_pending WHERE consumer_id IN (?, ?)",
          consumer.id(),
          other.id());
      Jdbc.update(
          node, "DELETE FROM event_journal WHERE persistence_id = ?", source.persistenceId("a"));
      node.commit();
      assertThat(db.payloads(other, "a")).isEmpty();
      insert(node, source, "a", 1);
      node.commit();
    }

    assertThat(db.payloads(other, "a")).containsExactly("e1");
  }

  @Test
  void listenerLearnsWhetherItHasSeenTheEarlierEvents() throws Exception {
    List<String> seen = new CopyOnWriteArrayList<>();
    ConsumerStore.Subscription subscription =
        store.listen(
            source,
            new ConsumerStore.Listener() {
              @Override
              public void onCommitted(List<StoredEvent> events, boolean contiguous) {
                seen.add(events.stream().map(e -> e.payload().get()).toList() + " " + contiguous);
              }

              @Override
              public void onErased(String key) {
                seen.add("erased " + key);
              }
            });
    db.persist(source, "a", "one", "two");
    var restarted = db.kit.spawn(new Notes(source.persistenceId("a")));
    restarted.tell(new Notes.Add(List.of("three"), new CompletableFuture<>()));
    restarted.tell(new Notes.Add(List.of("four"), new CompletableFuture<>()));
    await().atMost(30, SECONDS).until(() -> seen.size() == 3);
    var unused = db.erase(source.persistenceId("a"));
    subscription.cancel();
    db.persist(source, "b", "unseen");

    assertThat(seen).containsExactly("[one, two] true", "[three] false", "[four] true", "erased a");
  }
}
