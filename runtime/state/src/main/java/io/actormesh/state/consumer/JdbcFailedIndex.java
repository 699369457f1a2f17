package io.actormesh.state.consumer;

import io.actormesh.runtime.lane.FailedInstance;
import io.actormesh.runtime.state.FailedIndex;
import io.actormesh.runtime.state.LaneStore;
import io.actormesh.state.journal.FailedRows;
import io.actormesh.state.reminder.ReminderTable;
import io.actormesh.state.schema.Schema;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.IndexOrder;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.NumberedSql;
import io.actormesh.state.sql.PooledStatements;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The {@link FailedIndex} over the table that {@link FailedRows} writes. */
record JdbcFailedIndex(Database database, JdbcWorkflowIndex.Runner runner) implements FailedIndex {
  private static final String FROM = " FROM " + FailedRows.TABLE + " WHERE service = ?1 AND ";

  @Override
  public List<Row> page(String workflow, String lane, long after, long upTo, int limit) {
    var sql =
        new NumberedSql(
            ("SELECT ordinal, turn, entity_key, lane, step, attempts, last_error, failed_at" + FROM)
                + range(lane)
                + (" ORDER BY service, " + (lane.isEmpty() ? "" : "lane, ") + "ordinal LIMIT ?5"));
    Object[] arguments = sql.arguments(workflow, lane, after, upTo, limit);
    return inIndexOrder(
        connection -> Jdbc.query(connection, sql.text(), JdbcFailedIndex::read, arguments));
  }

  @Override
  public long lastOrdinal(String workflow, String lane) {
    String order = (lane.isEmpty() ? "" : "lane DESC, ") + "ordinal DESC LIMIT 1";
    var sql =
        new NumberedSql("SELECT ordinal" + FROM + range(lane) + " ORDER BY service DESC, " + order);
    Object[] arguments = sql.arguments(workflow, lane, 0L, Long.MAX_VALUE);
    List<Long> last =
        inIndexOrder(it -> Jdbc.query(it, sql.text(), row -> row.getLong(1), arguments));
    return last.isEmpty() ? 0 : last.get(0);
  }

  @Override
  public Extent extent(String workflow, String lane, long upTo) {
    var sql = new NumberedSql("SELECT count(*), max(ordinal)" + FROM + range(lane));
    Object[] arguments = sql.arguments(workflow, lane, 0L, upTo);
    return runner.run(
        connection ->
            Jdbc.query(
                    connection,
                    sql.text(),
                    row -> new Extent(row.getLong(1), row.getLong(2)),
                    arguments)
                .get(0));
  }

  /** Only the index by lane can serve a comparison of rows, whatever the statistics are. */
  private String range(String lane) {
    if (!lane.isEmpty() && database == Database.POSTGRESQL) {
      return "(lane, ordinal) > (?2, ?3) AND (lane, ordinal) <= (?2, ?4)";
    }
    return (lane.isEmpty() ? "" : "lane = ?2 AND ") + "ordinal > ?3 AND ordinal <= ?4";
  }

  private <T> T inIndexOrder(PooledStatements.Work<T> work) {
    return runner.run(connection -> IndexOrder.run(connection, database, work));
  }

  private static Row read(ResultSet row) throws SQLException {
    FailedInstance instance =
        new FailedInstance(
            row.getString(3),
            row.getString(4),
            row.getString(5),
            row.getInt(6),
            row.getString(7),
            Instant.ofEpochMilli(row.getLong(8)));
    return new Row(row.getLong(1), new Failure(instance, row.getLong(2)));
  }

  @Override
  public Map<String, Long> countsByLane(String workflow, String after, int limit) {
    String sql =
        "SELECT lane, count(*) FROM "
            + FailedRows.TABLE
            + " WHERE service = ? AND lane > ? GROUP BY service, lane ORDER BY service, lane LIMIT ?";
    return inIndexOrder(
            connection ->
                Jdbc.query(
                    connection,
                    sql,
                    row -> Map.entry(row.getString(1), row.getLong(2)),
                    workflow,
                    after,
                    limit))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  @Override
  public long retrying(String workflow, String lane) {
    String sql =
        ("SELECT count(*) FROM (SELECT 1 AS one FROM " + FailedRows.TABLE)
            + " WHERE service = ? AND lane = ? ORDER BY service, lane, ordinal LIMIT ?) f";
    Object[] arguments = {FailedRows.retrying(workflow), lane, LaneStore.MAX_COUNT};
    return inIndexOrder(it -> Jdbc.query(it, sql, row -> row.getLong(1), arguments)).get(0);
  }

  @Override
  public List<String> retryingLanes(String workflow, String after, int limit) {
    String sql =
        ("SELECT lane FROM " + FailedRows.TABLE)
            + " WHERE service = ? AND lane >= ? ORDER BY service, lane, ordinal LIMIT 1";
    return inIndexOrder(
        connection -> {
          List<String> lanes = new ArrayList<>();
          // Each query skips the remaining rows of the previous lane.
          for (String last = after; lanes.size() < limit; ) {
            List<String> next =
                Jdbc.strings(
                    connection, sql, FailedRows.retrying(workflow), IndexOrder.successor(last));
            if (next.isEmpty()) {
              break;
            }
            last = next.get(0);
            lanes.add(last);
          }
          return lanes;
        });
  }

  @Override
  public List<String> reminders(String workflow, String key) {
    String sql =
        "SELECT name FROM "
            + Schema.REMINDERS
            + ReminderTable.ofServiceByKey(database)
            + " AND actor_key = ?";
    return runner.run(connection -> Jdbc.strings(connection, sql, workflow, key));
  }
}
