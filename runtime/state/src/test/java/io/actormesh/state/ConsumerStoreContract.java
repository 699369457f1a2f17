package io.actormesh.state;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.state.ConsumerRegistration;
import io.actormesh.runtime.state.ConsumerRegistration.DerivedTable;
import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoredEvent;
import io.actormesh.state.sql.ConsumerFixture;
import io.actormesh.test.database.Sql;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** The state that the contracts of {@link ConsumerStore} share. Each test has its own source. */
abstract class ConsumerStoreContract {

  final ConsumerFixture db;
  final ConsumerStore store;
  final EventSource source = ConsumerFixture.newSource();
  final String name = source.service() + "-mail";

  ConsumerStoreContract(ConsumerFixture db) {
    this.db = db;
    this.store = db.store();
  }

  @CanIgnoreReturnValue
  RegisteredConsumer fromNow() {
    return db.register(name, source, false);
  }

  /** Registers a consumer that has a derived table, and creates the table. */
  RegisteredConsumer view() throws SQLException {
    Sql.execute(db.url, "create table " + source.service() + " (id varchar(200))");
    Optional<DerivedTable> table = Optional.of(new DerivedTable(source.service(), "id"));
    return db.register(new ConsumerRegistration(name + "-view", source, false, table));
  }

  /** Adds two listeners, and returns the list that receives the events of both. */
  List<StoredEvent> listenTwice() {
    List<StoredEvent> seen = new CopyOnWriteArrayList<>();
    ConsumerStore.Listener listener =
        new ConsumerStore.Listener() {
          @Override
          public void onCommitted(List<StoredEvent> events, boolean contiguous) {
            seen.addAll(events);
          }

          @Override
          public void onErased(String key) {}
        };
    var unusedFirst = store.listen(source, listener);
    var unusedSecond = store.listen(source, listener);
    return seen;
  }

  long storedEvents(String key) throws SQLException {
    return Sql.count(
        db.url, "event_journal where persistence_id = '" + source.persistenceId(key) + "'");
  }
}
