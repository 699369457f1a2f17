package io.actormesh.runtime.view;

import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StateDatabase;
import io.actormesh.runtime.state.view.ViewStore;
import io.actormesh.runtime.state.view.ViewTable;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A node's cached copy of the status of one version of a view. Thread-safe. */
final class ViewState {

  /**
   * The status at one point in time.
   *
   * @param consumer the consumer that maintains the table, or null if it is not registered
   */
  record Snapshot(ViewStatus status, @Nullable RegisteredConsumer consumer) {}

  private static final Snapshot ABSENT = new Snapshot(ViewStatus.ABSENT, null);

  private final ViewTable table;
  private final Supplier<StateDatabase> database;
  private final Set<String> applying = ConcurrentHashMap.newKeySet();
  private volatile Snapshot snapshot = ABSENT;

  ViewState(ViewTable table, Supplier<StateDatabase> database) {
    this.table = table;
    this.database = database;
  }

  ViewTable table() {
    return table;
  }

  ViewStore store() {
    return database.get().views();
  }

  ConsumerStore consumers() {
    return database.get().consumers();
  }

  /** Records that this node applies events of a key until a stage completes. */
  void onApplying(String key, CompletionStage<?> until) {
    applying.add(key);
    var unused = until.whenComplete((done, failure) -> applying.remove(key));
  }

  /** Returns a hint that a key has pending events. It can be wrong after a timed-out delivery. */
  boolean isApplying(String key) {
    return applying.contains(key);
  }

  ViewStatus status() {
    return snapshot.status();
  }

  /**
   * Reads the status from the database. Blocks.
   *
   * @throws IllegalArgumentException if the database contains another definition of this version
   */
  Snapshot refresh() {
    Snapshot latest;
    try {
      latest = store().find(table).map(this::read).orElse(ABSENT);
    } catch (IllegalArgumentException otherDefinition) {
      snapshot = ABSENT;
      throw otherDefinition;
    }
    snapshot = latest;
    return latest;
  }

  private Snapshot read(ViewStore.Entry entry) {
    Optional<RegisteredConsumer> consumer = consumers().find(table.consumer());
    if (consumer.isEmpty()) {
      return new Snapshot(ViewStatus.BUILDING, null);
    }
    if (consumer.get().incompleteKeys() > 0 && !table.fromSnapshots()) {
      return new Snapshot(ViewStatus.REFUSED, consumer.get());
    }
    return new Snapshot(entry.built() ? ViewStatus.READY : ViewStatus.BUILDING, consumer.get());
  }

  /**
   * Returns the consumer, whose registration is complete by the time that the view is ready. Blocks
   * if the cached copy is older than that.
   */
  RegisteredConsumer activeConsumer() {
    RegisteredConsumer consumer = snapshot.consumer();
    if (consumer == null || !consumer.active()) {
      consumer = refresh().consumer();
    }
    if (consumer == null) {
      throw ViewFailures.unavailable(explain());
    }
    return consumer;
  }

  /** Returns a sentence that explains the cached status. */
  String explain() {
    Snapshot current = snapshot;
    RegisteredConsumer consumer = current.consumer();
    return switch (current.status()) {
      case ABSENT ->
          String.format(
              Locale.ROOT,
              "The %s does not exist in the database. Declare it on the nodes that host %s",
              table,
              table.service());
      case BUILDING ->
          String.format(
              Locale.ROOT,
              "The %s is being built. It is ready when every host of %s declares it and the earlier"
                  + " events of the consumer %s have been applied",
              table,
              table.service(),
              table.consumer());
      case READY -> "The " + table + " is ready";
      case REFUSED ->
          String.format(
              Locale.ROOT,
              "The %s cannot be built, because entities of %s have deleted their first events"
                  + " (number of keys: %s). Add View.fromSnapshot, and increase the version",
              table,
              table.service(),
              consumer == null ? 0 : consumer.incompleteKeys());
    };
  }
}
