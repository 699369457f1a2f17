package io.actormesh.state;

import io.actormesh.runtime.state.ConsumerRegistration.DerivedTable;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StateDatabase.Handled;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * The part of an entity's erasure that concerns consumers. It relies only on the registry, so it
 * also works on a node that declares no consumer. All methods block.
 */
final class ConsumerErasure {

  private final ConsumerTables tables;
  private final String remainingSql;

  ConsumerErasure(ConsumerTables tables, SqlTemplate journal) {
    this.tables = tables;
    this.remainingSql =
        journal.expand("SELECT 1 FROM {event_journal} WHERE {persistenceId} = ? LIMIT 1");
  }

  /** Implements {@link StateDatabase#erasureObstacle}. */
  Optional<String> obstacle(Connection connection, String id, Handled handled) throws SQLException {
    return tables.exist(connection)
        ? obstacle(connection, id, handled, ConsumerRegistry.of(connection, id))
        : Optional.empty();
  }

  private static Optional<String> obstacle(
      Connection connection, String id, Handled handled, List<RegisteredConsumer> consumers)
      throws SQLException {
    for (RegisteredConsumer consumer : consumers) {
      String problem = "Cannot erase " + id + ": the consumer '" + consumer.name() + "' ";
      if (!consumer.active()) {
        return Optional.of(
            problem + "is still being registered. Try again later, or retire the consumer");
      }
      if (consumer.derivedTable().isEmpty()
          && !endsWith(connection, consumer, id, handled)
          && PendingKeys.first(connection, consumer, consumer.source().keyOf(id)).isPresent()) {
        return Optional.of(
            problem
                + (consumer.name().equals(handled.consumer())
                    ? "can erase only after the key's last event, but later events exist. Skip"
                        + " this event with 'meshctl consumers skip', and erase the key afterward"
                    : "has pending events of this key. Try again when they are delivered, or skip"
                        + " them with 'meshctl consumers skip'"));
      }
    }
    return Optional.empty();
  }

  /**
   * Deletes what consumers store about an entity, and then runs the deletion of its own data.
   *
   * @return the number of deleted rows, excluding pending rows
   * @throws IllegalStateException if a consumer still needs the entity's events
   */
  int erase(
      Connection transaction,
      String id,
      Handled handled,
      PooledStatements.Work<Integer> deleteEntity)
      throws SQLException {
    if (!tables.exist(transaction)) {
      return deleteEntity.execute(transaction);
    }
    List<RegisteredConsumer> consumers = ConsumerRegistry.of(transaction, id);
    Optional<String> obstacle = obstacle(transaction, id, handled, consumers);
    if (obstacle.isPresent()) {
      throw new IllegalStateException(obstacle.get());
    }
    int deleted = 0;
    for (RegisteredConsumer consumer : consumers) {
      if (consumer.derivedTable().isPresent()) {
        deleted += eraseDerived(transaction, consumer, consumer.derivedTable().get(), id);
      } else if (consumer.name().equals(handled.consumer())) {
        String key = consumer.source().keyOf(id);
        Jdbc.update(
            transaction,
            "DELETE FROM actormesh_pending WHERE " + PendingKeys.KEY + " AND last_number <= ?",
            consumer.id(),
            consumer.source().partitionOf(key),
            key,
            handled.sequenceNumber());
      }
    }
    Jdbc.update(
        transaction, "DELETE FROM actormesh_deferred_deletion WHERE persistence_id = ?", id);
    deleted += deleteEntity.execute(transaction);
    // The trigger retains events if a write or a registration has committed since the check.
    if (Jdbc.exists(transaction, remainingSql, id)) {
      throw new IllegalStateException(
          "Cannot erase " + id + ": its events have just become pending. Try again");
    }
    return deleted;
  }

  private static int eraseDerived(
      Connection transaction, RegisteredConsumer consumer, DerivedTable table, String id)
      throws SQLException {
    String key = consumer.source().keyOf(id);
    // Deleting the pending rows first waits for a transaction that is applying them, so the next
    // statement sees the row that it writes.
    Jdbc.update(
        transaction,
        "DELETE FROM actormesh_pending WHERE " + PendingKeys.KEY,
        consumer.id(),
        consumer.source().partitionOf(key),
        key);
    String sql = "DELETE FROM " + table.table() + " WHERE " + table.keyColumn() + " = ?";
    return Tables.existsInTransaction(transaction, table.table())
        ? Jdbc.update(transaction, sql, key)
        : 0;
  }

  /** Returns whether the handled event is the last one that is pending for a consumer. */
  private static boolean endsWith(
      Connection connection, RegisteredConsumer consumer, String id, Handled handled)
      throws SQLException {
    String key = consumer.source().keyOf(id);
    String sql = "SELECT max(last_number) FROM actormesh_pending WHERE " + PendingKeys.KEY;
    return consumer.name().equals(handled.consumer())
        && Jdbc.query(
                connection,
                sql,
                row -> row.getLong(1),
                consumer.id(),
                consumer.source().partitionOf(key),
                key)
            .contains(handled.sequenceNumber());
  }
}
