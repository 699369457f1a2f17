package io.actormesh.state.consumer;

import static java.util.Objects.requireNonNull;

import io.actormesh.state.row.PendingKeys;
import io.actormesh.state.row.Positions.Position;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.IndexOrder;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.NumberedSql;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * A cursor that aggregates the pending rows of a consumer page by page, so that no statement reads
 * a whole backlog. This class is not thread-safe.
 */
public final class PendingPages {
  public static final int ROWS = 10_000;

  private static final String REST =
      " FROM actormesh_pending WHERE consumer_id = ?1"
          + " AND (partition_id, entity_key, last_number) > (?2, ?3, ?4)";

  private record Page<T>(T value, @Nullable Position end) {}

  private final Database database;
  private final NumberedSql query;
  private final int consumerId;
  private @Nullable Position after = Position.START;

  /**
   * Creates a cursor.
   *
   * @param aggregates a select list over the rows {@code p}, whose columns start at index 4 of the
   *     result
   */
  public PendingPages(Database database, int consumerId, String aggregates) {
    this.database = database;
    this.consumerId = consumerId;
    // Only H2 needs this condition to use the index. On PostgreSQL, it lowers the row estimate and
    // causes a sort.
    String rest =
        REST + (database == Database.H2 ? " AND partition_id >= ?2" : "") + PendingKeys.IN_ORDER;
    // One statement reads the page and its end, because a concurrent change would shift the end.
    this.query =
        new NumberedSql(
            ("SELECT e.*, a.* FROM (SELECT " + aggregates)
                + (" FROM (SELECT *" + rest + " LIMIT " + ROWS + ") p) a")
                + (" LEFT JOIN (SELECT partition_id, entity_key, last_number" + rest)
                + (" LIMIT 1 OFFSET " + (ROWS - 1) + ") e ON true"));
  }

  boolean hasNext() {
    return after != null;
  }

  /** Returns the aggregates of the next page, which may have no rows. Blocks. */
  public <T> T next(Connection connection, Jdbc.RowReader<T> reader) throws SQLException {
    Position start = requireNonNull(after);
    Object[] arguments =
        query.arguments(consumerId, start.partition(), start.key(), start.number());
    Jdbc.RowReader<Page<T>> toPage =
        row -> new Page<>(reader.read(row), row.getObject(1) == null ? null : Position.from(row));
    Page<T> page =
        IndexOrder.run(connection, database, it -> Jdbc.query(it, query.text(), toPage, arguments))
            .get(0);
    after = page.end();
    return page.value();
  }
}
