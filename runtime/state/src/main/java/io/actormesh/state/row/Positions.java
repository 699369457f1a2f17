package io.actormesh.state.row;

import io.actormesh.runtime.state.ConsumerRegistration.DerivedTable;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.IndexOrder;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;

/**
 * The stored positions of one consumer, and their comparison with the journal. A position is ahead
 * of the journal if a restore has replaced the journal but not the position's table. All methods
 * block.
 */
public sealed interface Positions {

  /** The maximum number of positions in a page. */
  int PAGE = 10_000;

  /** The expression for the last sequence number of the persistence ID in its parameter. */
  String LAST_EVENT =
      "coalesce((SELECT max({sequenceNumber}) FROM {event_journal} WHERE {persistenceId} = ?), 0)";

  /** A sequence number of a key. */
  record Position(int partition, String key, long number) {
    public static final Position START = new Position(-1, "", 0);

    public static Position from(ResultSet row) throws SQLException {
      return new Position(row.getInt(1), row.getString(2), row.getLong(3));
    }
  }

  RegisteredConsumer consumer();

  /** Returns the next positions in the order of the table's primary key. */
  List<Position> page(Connection connection, Position after) throws SQLException;

  /** Returns whether a key is ahead. It uses one statement, so concurrent writes are harmless. */
  boolean isAhead(Connection connection, String key) throws SQLException;

  /** Returns the problem and the fix. It omits the keys, because the readiness probe shows it. */
  String describe();

  /**
   * The rows of a view. A row commits together with the acknowledgement of its last event. If that
   * sequence number is pending, the entity has therefore written it a second time.
   */
  record ViewRows(RegisteredConsumer consumer, DerivedTable view, SqlTemplate journal)
      implements Positions {

    @Override
    public List<Position> page(Connection connection, Position after) throws SQLException {
      String sql =
          ("SELECT 0, mesh_key, mesh_sequence_number FROM " + view.table())
              + (" WHERE mesh_key > ? ORDER BY mesh_key LIMIT " + PAGE);
      return Jdbc.query(connection, sql, Position::from, after.key());
    }

    @Override
    public boolean isAhead(Connection connection, String key) throws SQLException {
      String sql =
          ("SELECT 1 FROM " + view.table() + " v WHERE mesh_key = ?")
              + (" AND (mesh_sequence_number > " + LAST_EVENT)
              + (" OR v.mesh_sequence_number >= (SELECT first_number FROM actormesh_pending WHERE "
                  + PendingKeys.KEY)
              + (" AND last_number >= v.mesh_sequence_number"
                  + PendingKeys.IN_ORDER
                  + " LIMIT 1))");
      return Jdbc.exists(
          connection,
          journal.expand(sql),
          key,
          consumer.source().persistenceId(key),
          consumer.id(),
          consumer.source().partitionOf(key),
          key);
    }

    @Override
    public String describe() {
      return String.format(
          Locale.ROOT,
          "The view '%1$s' is ahead of the journal: some rows contain events that"
              + " were lost, for example in a partial restore. To rebuild all rows, increase the"
              + " version of the view, or stop the nodes that host %2$s and run: DELETE FROM %3$s;"
              + " DELETE FROM actormesh_view WHERE consumer = '%1$s'; UPDATE actormesh_consumer SET"
              + " name = NULL WHERE name = '%1$s';",
          consumer.name(),
          consumer.source().service(),
          view.table());
    }
  }

  /** The pending events of a consumer or a subscription, which the journal always retains. */
  record PendingRows(RegisteredConsumer consumer, Database database, SqlTemplate journal)
      implements Positions {

    @Override
    public List<Position> page(Connection connection, Position after) throws SQLException {
      String sql =
          "SELECT partition_id, entity_key, last_number FROM actormesh_pending"
              + " WHERE consumer_id = ? AND partition_id >= ?"
              + " AND (partition_id, entity_key, last_number) > (?, ?, ?)"
              + (PendingKeys.IN_ORDER + " LIMIT " + PAGE);
      Object[] start = {
        consumer.id(), after.partition(), after.partition(), after.key(), after.number()
      };
      return IndexOrder.run(connection, database, it -> Jdbc.query(it, sql, Position::from, start));
    }

    @Override
    public boolean isAhead(Connection connection, String key) throws SQLException {
      // The journal does not retain the events of a retired consumer.
      String sql =
          ("SELECT 1 FROM actormesh_pending WHERE " + PendingKeys.KEY)
              + (" AND last_number > " + LAST_EVENT)
              + " AND consumer_id IN (SELECT id FROM actormesh_consumer WHERE name IS NOT NULL)";
      return Jdbc.exists(
          connection,
          journal.expand(sql),
          consumer.id(),
          consumer.source().partitionOf(key),
          key,
          consumer.source().persistenceId(key));
    }

    @Override
    public String describe() {
      String joined = "'" + consumer.source().idPrefix().replace("'", "''") + "' || entity_key";
      // The subquery yields to the collation of the journal, so PostgreSQL uses its primary key.
      String id =
          database == Database.POSTGRESQL ? "(SELECT " + joined + " COLLATE \"default\")" : joined;
      return String.format(
          Locale.ROOT,
          "The consumer '%1$s' is ahead of the journal: some pending events were lost,"
              + " for example in a partial restore, and new writes of their keys can fail. To"
              + " discard all lost events, stop the nodes that host %2$s and run: DELETE FROM"
              + " actormesh_pending WHERE consumer_id = %3$d AND first_number > %4$s; UPDATE"
              + " actormesh_pending SET last_number = %4$s WHERE consumer_id = %3$d AND"
              + " last_number > %4$s;",
          consumer.name(),
          consumer.source().service(),
          consumer.id(),
          journal.expand(LAST_EVENT).replace("?", id));
    }
  }
}
