package io.actormesh.state.consumer;

import io.actormesh.runtime.state.ConsumerRegistration.DerivedTable;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StateDatabase.Handled;
import io.actormesh.runtime.workflow.WorkflowProtocol;
import io.actormesh.state.connection.ConsumerTables;
import io.actormesh.state.connection.Tables;
import io.actormesh.state.journal.FailedRows;
import io.actormesh.state.row.ConsumerRegistry;
import io.actormesh.state.row.PendingKeys;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.RowRange;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The part of an entity's erasure that concerns consumers. It relies only on the registry, so it
 * also works on a node that declares no consumer. All methods block.
 */
public final class ConsumerErasure {

  private final ConsumerTables tables;
  private final String remainingSql;

  public ConsumerErasure(ConsumerTables tables, SqlTemplate journal) {
    this.tables = tables;
    this.remainingSql =
        journal.expand("SELECT 1 FROM {event_journal} WHERE {persistenceId} = ? LIMIT 1");
  }

  /** Implements {@link StateDatabase#erasureObstacle}. */
  public Optional<String> obstacle(Connection connection, String id, Handled handled, boolean begun)
      throws SQLException {
    return tables.exist(connection)
        ? obstacle(connection, id, handled, ConsumerRegistry.of(connection, id), begun)
        : Optional.empty();
  }

  private static Optional<String> obstacle(
      Connection connection,
      String id,
      Handled handled,
      List<RegisteredConsumer> consumers,
      boolean begun)
      throws SQLException {
    // The erasing consumer comes first. If it has later events, no other advice is safe.
    List<RegisteredConsumer> ordered = new ArrayList<>(consumers);
    ordered.sort(Comparator.comparing(consumer -> !consumer.name().equals(handled.consumer())));
    for (RegisteredConsumer consumer : ordered) {
      String problem = "Cannot erase " + id + ": the consumer '" + consumer.name() + "' ";
      if (!consumer.active()) {
        return Optional.of(
            problem + "is still being registered. Try again later, or retire the consumer");
      }
      if (!begun
          && consumer.derivedTable().isEmpty()
          && !endsWith(connection, consumer, id, handled)
          && PendingKeys.firstNumber(connection, consumer, consumer.source().keyOf(id))
              .isPresent()) {
        return Optional.of(problem + describePending(consumer, handled));
      }
    }
    return Optional.empty();
  }

  private static String describePending(RegisteredConsumer consumer, Handled handled) {
    if (consumer.name().equals(handled.consumer())) {
      return "can erase only after the key's last event, but later events exist, which an"
          + " erasure would destroy. Skip this event with 'meshctl consumers skip',"
          + " which keeps the key's data. To delete keys that can be used again,"
          + " replace the erasure with EntityDecision.deleteAfter";
    }
    return WorkflowProtocol.workflowOf(consumer.name()).isPresent()
        ? "has a step of this instance that is running or waits in its lane. End the instance with 'meshctl workflows cancel', and try again. A step with an unknown outcome also needs 'meshctl workflows resolve'"
        : "has pending events of this key. Try again when they are delivered, or skip"
            + " them with 'meshctl consumers skip <consumer> <key> all'";
  }

  /**
   * Acknowledges the handled event, and returns the consumers of an entity.
   *
   * @param begun whether the entity has tombstones. A consumer that has registered since then
   *     cannot read its events, and must not keep them
   * @throws IllegalStateException if a consumer still needs the entity's events
   */
  public List<RegisteredConsumer> release(
      Connection transaction, String id, Handled handled, boolean begun) throws SQLException {
    if (!tables.exist(transaction)) {
      return List.of();
    }
    List<RegisteredConsumer> consumers = ConsumerRegistry.of(transaction, id);
    Optional<String> obstacle = obstacle(transaction, id, handled, consumers, begun);
    if (obstacle.isPresent()) {
      throw new IllegalStateException(obstacle.get());
    }
    for (RegisteredConsumer consumer : consumers) {
      if (consumer.derivedTable().isEmpty() && consumer.name().equals(handled.consumer())) {
        var unused =
            PendingKeys.rows(consumer, consumer.source().keyOf(id))
                .delete(transaction, "<=", handled.sequenceNumber());
      }
    }
    return consumers;
  }

  /**
   * Deletes a step of a consumer's pending rows or of the deferred deletions, unless there are only
   * a few. It starts at the end, so that a view never applies events after a gap.
   *
   * @return whether it has deleted any
   */
  public boolean deleteSome(
      Connection transaction,
      Database database,
      List<RegisteredConsumer> consumers,
      String id,
      boolean begun)
      throws SQLException {
    List<RowRange> ranges = new ArrayList<>();
    for (RegisteredConsumer consumer : consumers) {
      if (begun || consumer.derivedTable().isPresent()) {
        ranges.add(PendingKeys.rows(consumer, consumer.source().keyOf(id)));
      }
    }
    if (tables.exist(transaction)) {
      ranges.add(deferred(id));
    }
    for (RowRange rows : ranges) {
      Optional<Object> bound = rows.boundFromEnd(transaction, database);
      if (bound.isPresent()) {
        return rows.delete(transaction, ">", bound.get()) > 0;
      }
    }
    return false;
  }

  /**
   * Deletes an entity's rows in views and their pending rows, and returns the number of the former.
   */
  public int eraseDerived(
      Connection transaction, List<RegisteredConsumer> consumers, String id, boolean begun)
      throws SQLException {
    int deleted = 0;
    for (RegisteredConsumer consumer : consumers) {
      if (consumer.derivedTable().isPresent()) {
        deleted += eraseDerived(transaction, consumer, consumer.derivedTable().get(), id);
      } else if (begun) {
        var unused = PendingKeys.rows(consumer, consumer.source().keyOf(id)).deleteAll(transaction);
      }
      if (WorkflowProtocol.workflowOf(consumer.name()).isPresent()) {
        deleted +=
            FailedRows.erase(transaction, consumer.source().service(), consumer.source().keyOf(id));
      }
    }
    if (tables.exist(transaction)) {
      var unused = deferred(id).deleteAll(transaction);
    }
    return deleted;
  }

  private static int eraseDerived(
      Connection transaction, RegisteredConsumer consumer, DerivedTable table, String id)
      throws SQLException {
    String key = consumer.source().keyOf(id);
    // Deleting the pending rows first waits for a transaction that is applying them, so the next
    // statement sees the row that it writes.
    var unused = PendingKeys.rows(consumer, key).deleteAll(transaction);
    String sql = "DELETE FROM " + table.table() + " WHERE " + table.keyColumn() + " = ?";
    return Tables.existsInTransaction(transaction, table.table())
        ? Jdbc.update(transaction, sql, key)
        : 0;
  }

  private static RowRange deferred(String id) {
    return new RowRange(
        "actormesh_deferred_deletion", List.of("persistence_id"), List.of(id), "sequence_number");
  }

  /**
   * Throws if the trigger has retained events, because a write or a registration has just
   * committed.
   */
  public void requireNoEvents(Connection transaction, String id) throws SQLException {
    if (tables.exist(transaction) && Jdbc.exists(transaction, remainingSql, id)) {
      throw new IllegalStateException(
          "Cannot erase " + id + ": its events have just become pending. Try again");
    }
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
