package io.actormesh.state.row;

import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.RowRange;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The marks of an entity whose erasure is incomplete. They replace its first and last event, or its
 * durable state, with a value that no serializer can read, so every recovery fails. All methods
 * block.
 */
public final class Tombstones {

  /** The serializer ID of a tombstone in format 1. */
  public static final int SERIALIZER = Integer.MIN_VALUE;

  public static final String MESSAGE =
      "The entity is being erased, and is unavailable until that has ended";

  private static final String EVENT =
      " FROM {event_journal} WHERE {persistenceId} = ? ORDER BY {persistenceId}%1$s, {sequenceNumber}%1$s";

  private static final String INSERT_EVENT =
      """
      INSERT INTO {event_journal} ({persistenceId}, {eventSerId}, {eventPayload}, {deleted},
          {sequenceNumber}, {writer}, {writeTimestamp}, {adapterManifest}, {eventSerManifest})
        VALUES (?, ?, ?, ?, 1, 'erasure', 0, '', '')
      """;

  private static final String INSERT_STATE =
      """
      INSERT INTO {durable_state} ({persistenceId}, {stateSerId}, {statePayload}, {globalOffset},
          {revision}, {stateTimestamp})
        VALUES (?, ?, ?, 0, 1, 0)
      """;

  private final SqlTemplate journal;
  private final @Nullable SqlTemplate states;
  private final Database database;

  /** Creates the statements; {@code states} is null if the database stores no durable state. */
  public Tombstones(Database database, SqlTemplate journal, @Nullable SqlTemplate states) {
    this.database = database;
    this.journal = journal;
    this.states = states;
  }

  /** Returns the lowest sequence number of an entity, or 0 if it has no events. */
  public long firstEvent(Connection connection, String id) throws SQLException {
    return ofEvent(connection, id, "{sequenceNumber}", "").orElse(0L);
  }

  private Optional<Long> ofEvent(Connection connection, String id, String column, String direction)
      throws SQLException {
    String sql = "SELECT " + column + EVENT.replace("%1$s", direction) + database.limit(0, 1);
    return Jdbc.first(connection, journal.expand(sql), row -> row.getLong(1), id);
  }

  public boolean exist(Connection connection, String id) throws SQLException {
    String state = "SELECT 1 FROM {durable_state} WHERE {persistenceId} = ? AND {stateSerId} = ?";
    return ofEvent(connection, id, "{eventSerId}", "").orElse(0L) == SERIALIZER
        // A concurrent retention can delete the first one.
        || ofEvent(connection, id, "{eventSerId}", " DESC").orElse(0L) == SERIALIZER
        || (states != null && Jdbc.exists(connection, states.expand(state), id, SERIALIZER));
  }

  /** Returns whether an entity has neither an event nor a durable state. */
  public boolean isEmpty(Connection connection, String id) throws SQLException {
    String state = "SELECT 1 FROM {durable_state} WHERE {persistenceId} = ?";
    return firstEvent(connection, id) == 0
        && (states == null || !Jdbc.exists(connection, states.expand(state), id));
  }

  /** Gives an empty entity a tombstone of each kind, and returns the number of inserted rows. */
  public int insert(Connection transaction, String id) throws SQLException {
    int rows =
        Jdbc.update(transaction, journal.expand(INSERT_EVENT), id, SERIALIZER, new byte[0], false);
    return states == null
        ? rows
        : rows + Jdbc.update(transaction, states.expand(INSERT_STATE), id, SERIALIZER, new byte[0]);
  }

  /** Places the tombstones, and deletes the snapshots from which a recovery would not reach one. */
  public int place(Connection transaction, String id, RowRange snapshots) throws SQLException {
    if (states != null) {
      String sql =
          "UPDATE {durable_state} SET {stateSerId} = ?, {statePayload} = ? WHERE {persistenceId} = ?";
      Jdbc.update(transaction, states.expand(sql), SERIALIZER, new byte[0], id);
    }
    Optional<Long> last = ofEvent(transaction, id, "{sequenceNumber}", " DESC");
    if (last.isEmpty()) {
      return 0;
    }
    String sql =
        "UPDATE {event_journal} SET {eventSerId} = ?, {eventPayload} = ?, {deleted} = ?"
            + " WHERE {persistenceId} = ? AND {sequenceNumber} IN (?, ?)";
    Jdbc.update(
        transaction,
        journal.expand(sql),
        SERIALIZER,
        new byte[0],
        false,
        id,
        firstEvent(transaction, id),
        last.get());
    return snapshots.delete(transaction, ">=", last.get());
  }
}
