package io.actormesh.state;

import static io.actormesh.state.ConsumerFixture.acknowledgement;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StateDatabase;
import io.actormesh.runtime.state.StoredEvent;
import io.actormesh.test.database.Sql;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.DeleteMessagesSuccess;
import org.apache.pekko.persistence.JournalProtocol.DeleteMessagesTo;
import org.apache.pekko.persistence.Persistence;
import org.junit.jupiter.api.Test;

/** Tests the deletion of events and the erasure of keys while events are pending. */
abstract class PendingDeletionContract extends ConsumerStoreContract {

  PendingDeletionContract(ConsumerFixture db) {
    super(db);
  }

  /** Deletes events through the journal, as snapshot retention does. */
  private void deleteUpTo(String key, long number) {
    var journal =
        Persistence.get(db.kit.system()).journalFor("jdbc-journal", ConfigFactory.empty());
    var probe = db.kit.<Object>createTestProbe();
    var replyTo = Adapter.toClassic(probe.ref());
    journal.tell(new DeleteMessagesTo(source.persistenceId(key), number, replyTo), replyTo);
    probe.expectMessageClass(DeleteMessagesSuccess.class, Duration.ofSeconds(30));
  }

  @Test
  void deletionByAnyNodeSparesPendingEventsAndFinishesLater() throws Exception {
    checkDeferredDeletion();
  }

  @Test
  void deletionByAConsumingNodeSparesPendingEventsAndFinishesLater() throws Exception {
    var unused =
        store.listen(
            source,
            new ConsumerStore.Listener() {
              @Override
              public void onCommitted(List<StoredEvent> events, boolean contiguous) {}

              @Override
              public void onErased(String key) {}
            });
    checkDeferredDeletion();

    db.persist(source, "b", "one", "two");
    store.skip(fromNow(), "b", 2);
    deleteUpTo("b", Long.MAX_VALUE);
    assertThat(storedEvents("b")).isEqualTo(1);
    assertThat(db.persist(source, "b", "three")).containsExactly("three");
  }

  private void checkDeferredDeletion() throws Exception {
    db.persist(source, "a", "one");
    RegisteredConsumer consumer = fromNow();
    db.persist(source, "a", "two", "three", "four", "five");
    deleteUpTo("a", 4);
    deleteUpTo("a", 4);

    assertThat(store.cleanUp()).isFalse();
    assertThat(storedEvents("a")).isEqualTo(4);
    assertThat(db.persist(source, "a")).containsExactly("five");
    assertThat(db.payloads(consumer, "a")).containsExactly("two", "three", "four", "five");

    store.acknowledge(consumer, acknowledgement(db.pending(consumer, "a").subList(0, 1)));
    await().atMost(30, SECONDS).until(() -> !store.cleanUp() && storedEvents("a") == 3);
    store.acknowledge(consumer, acknowledgement(db.pending(consumer, "a")));
    // The journal keeps the last deleted event as a marker.
    await().atMost(30, SECONDS).until(() -> !store.cleanUp() && storedEvents("a") == 2);
    String deferred = "actormesh_deferred_deletion where persistence_id = ";
    assertThat(Sql.count(db.url, deferred + "'" + source.persistenceId("a") + "'")).isZero();
    assertThat(db.persist(source, "a", "six")).containsExactly("five", "six");
  }

  @Test
  void registrationFromTheBeginningCountsKeysWithDeletedEvents() throws Exception {
    db.persist(source, "a", "one", "two", "three");
    db.persist(source, "b", "one");
    deleteUpTo("a", 2);
    RegisteredConsumer consumer = db.register(name, source, true);

    assertThat(consumer.incompleteKeys()).isEqualTo(1);
    assertThat(db.payloads(consumer, "a")).containsExactly("three");
  }

  @Test
  void erasureFailsWhileAConsumerHasPendingEvents() throws Exception {
    RegisteredConsumer consumer = fromNow();
    db.persist(source, "a", "one");
    String id = source.persistenceId("a");

    assertThat(db.database.erasureObstacle(id, StateDatabase.Handled.NONE)).isPresent();
    assertThatThrownBy(() -> db.database.erase(id, StateDatabase.Handled.NONE))
        .hasMessageContainingAll(name, "pending events");
    assertThat(db.payloads(consumer, "a")).containsExactly("one");

    assertThat(store.skip(consumer, "a", Long.MAX_VALUE)).isEqualTo(1);
    assertThat(db.database.erase(id, StateDatabase.Handled.NONE)).isEqualTo(1);
  }

  @Test
  void erasureDeletesDerivedRowsAndTheirPendingEvents() throws Exception {
    RegisteredConsumer view = view();
    db.persist(source, "a", "one", "two");
    deleteUpTo("a", 2);
    Sql.execute(db.url, "insert into " + source.service() + " values ('a'), ('b')");

    assertThat(db.database.erase(source.persistenceId("a"), StateDatabase.Handled.NONE))
        .isEqualTo(3);
    assertThat(storedEvents("a")).isZero();
    assertThat(db.keys(view)).isEmpty();
    assertThat(Sql.count(db.url, source.service())).isEqualTo(1);
  }

  @Test
  void positionsFromBeforeAnErasureDoNotAffectTheReusedKey() throws Exception {
    RegisteredConsumer view = view();
    db.persist(source, "a", "old one", "old two");
    List<StoredEvent> old = db.pending(view, "a");
    var unused = db.database.erase(source.persistenceId("a"), StateDatabase.Handled.NONE);
    db.persist(source, "a", "one", "two");

    store.acknowledge(view, acknowledgement(old));
    store.acknowledge(view, acknowledgement(old.subList(0, 1)));
    store.acknowledge(view, acknowledgement(old), (connection, keys) -> assertThat(keys).isEmpty());

    assertThat(store.events(view, "a", old.get(1).position(), 10))
        .extracting(event -> event.payload().get())
        .containsExactly("one", "two");
  }

  @Test
  void pendingEventThatIsMissingFromTheJournalIsReported() throws Exception {
    RegisteredConsumer consumer = fromNow();
    db.persist(source, "a", "one");
    Sql.execute(
        db.url,
        "update event_journal set persistence_id = 'lost' || persistence_id"
            + (" where persistence_id = '" + source.persistenceId("a") + "'"));

    assertThatThrownBy(() -> db.pending(consumer, "a"))
        .hasMessageContainingAll("Event 1", "missing from the journal");
    assertThat(store.skip(consumer, "a", 1)).isEqualTo(1);
  }
}
