package io.actormesh.state.idempotency;

import io.actormesh.runtime.state.ApplicationClock;
import io.actormesh.runtime.state.IdempotencyStore.Found;
import io.actormesh.runtime.state.IdempotencyStore.KeyEntry;
import io.actormesh.runtime.state.IdempotencyStore.KeyId;
import io.actormesh.runtime.state.IdempotencyStore.Status;
import io.actormesh.state.schema.IdempotencySql;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.SqlErrors;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.pekko.util.ByteString;

/** Reads and writes batches of idempotency keys. All methods block. */
final class IdempotencyTable {

  /** An entry to insert. */
  record NewEntry(KeyEntry entry, Duration retention) {}

  /** The statuses in the order of their stored codes. */
  private static final List<Status> STATUSES =
      List.of(
          Status.POSSIBLY_APPLIED, Status.APPLIED, Status.REPLIED, Status.REJECTED, Status.FAILED);

  private final ApplicationClock clock;
  private final boolean batches;
  private final IdempotencySql sql;
  private final String insert;
  private final String update;

  IdempotencyTable(IdempotencySql sql, ApplicationClock clock) {
    this.clock = clock;
    this.batches = sql.batches();
    this.sql = sql;
    this.insert = sql.insert();
    this.update = sql.update();
  }

  /** Returns the parameters with which the statements insert an entry. */
  static List<Object> values(
      KeyEntry entry, byte[] hash, Duration retention, ApplicationClock clock) {
    return List.of(
        entry.id().persistenceId(),
        hash,
        format(entry),
        entry.owner(),
        KeyRows.fingerprint(entry),
        STATUSES.indexOf(entry.status()),
        KeyRows.reply(entry),
        retention.toMillis() + clock.offsetMillis());
  }

  private static int format(KeyEntry entry) {
    return entry.status() == Status.FAILED ? IdempotencySql.FAILURE_FORMAT : IdempotencySql.FORMAT;
  }

  List<List<Found>> find(Connection connection, List<List<KeyId>> groups) throws SQLException {
    List<List<Object>> rows =
        groups.stream()
            .flatMap(List::stream)
            .map(
                id ->
                    List.<Object>of(
                        id.persistenceId(), id.digest().toArray(), KeyRows.longHash(id)))
            .toList();
    Map<KeyId, Found> found = new HashMap<>();
    for (Object[] parameters : parameters(connection, rows)) {
      Jdbc.query(connection, sql.find(), IdempotencyTable::read, parameters)
          .forEach(each -> found.put(each.entry().id(), each));
    }
    return groups.stream()
        .map(ids -> ids.stream().map(found::get).filter(Objects::nonNull).toList())
        .toList();
  }

  private static Found read(ResultSet row) throws SQLException {
    KeyId id =
        new KeyId(
            row.getString(1),
            ByteString.fromArrayUnsafe(row.getBytes(2)).take(KeyEntry.HASH_BYTES));
    ByteString empty = ByteString.emptyByteString();
    // A row of a later release still prevents a second execution.
    KeyEntry entry =
        row.getInt(3) == IdempotencySql.FORMAT || row.getInt(3) == IdempotencySql.FAILURE_FORMAT
            ? new KeyEntry(
                id,
                row.getLong(4),
                ByteString.fromArrayUnsafe(row.getBytes(5)),
                STATUSES.get(row.getInt(6)),
                ByteString.fromArrayUnsafe(row.getBytes(7)))
            : new KeyEntry(id, row.getLong(4), empty, Status.POSSIBLY_APPLIED, empty);
    return new Found(KeyRows.toEntry(entry), row.getBoolean(8));
  }

  /** Inserts the absent entries, and returns for each entry whether it was inserted. */
  List<Boolean> insert(Connection connection, List<NewEntry> entries) throws SQLException {
    List<List<Object>> rows =
        entries.stream()
            .map(
                each ->
                    values(
                        each.entry(),
                        KeyRows.hashWithoutEvents(each.entry()),
                        each.retention(),
                        clock))
            .toList();
    if (batches) {
      List<Long> owners =
          Jdbc.query(
              connection, insert, row -> row.getLong(1), parameters(connection, rows).get(0));
      return entries.stream().map(each -> owners.contains(each.entry().owner())).toList();
    }
    List<Boolean> inserted = new ArrayList<>();
    for (List<Object> row : rows) {
      inserted.add(insertOne(connection, row));
    }
    return inserted;
  }

  private boolean insertOne(Connection connection, List<Object> row) throws SQLException {
    try {
      return Jdbc.update(connection, insert, row.toArray()) > 0;
    } catch (SQLException e) {
      // MariaDB reports an existing key in this way, and H2 a concurrent insert.
      if (SqlErrors.violatesConstraint(e)) {
        return false;
      }
      throw e;
    }
  }

  /** Stores the replies of existing entries, and returns the entries. */
  List<KeyEntry> update(Connection connection, List<KeyEntry> entries) throws SQLException {
    List<List<Object>> rows =
        entries.stream()
            .map(
                entry ->
                    List.<Object>of(
                        format(entry),
                        STATUSES.indexOf(entry.status()),
                        KeyRows.reply(entry),
                        entry.owner(),
                        entry.id().persistenceId(),
                        entry.id().digest().toArray()))
            .toList();
    List<Object[]> executions = parameters(connection, rows);
    if (executions.size() == 1) {
      Jdbc.update(connection, update, executions.get(0));
      return entries;
    }
    return Jdbc.inTransaction(
        connection,
        transaction -> {
          Jdbc.batch(transaction, update, executions);
          return entries;
        });
  }

  /** Returns the parameters of each execution of a statement that processes the rows. */
  private List<Object[]> parameters(Connection connection, List<List<Object>> rows)
      throws SQLException {
    if (!batches) {
      return rows.stream().map(List::toArray).toList();
    }
    Object[] columns = new Object[rows.get(0).size()];
    for (int i = 0; i < columns.length; i++) {
      int column = i;
      columns[i] = toArray(connection, rows.stream().map(row -> row.get(column)).toList());
    }
    return List.<Object[]>of(columns);
  }

  private static Object toArray(Connection connection, List<Object> values) throws SQLException {
    Object sample = values.get(0);
    if (sample instanceof byte[]) {
      return connection.createArrayOf(
          "bytea", values.stream().map(byte[].class::cast).toArray(byte[][]::new));
    }
    String type = sample instanceof Long ? "int8" : sample instanceof Integer ? "int4" : "varchar";
    return connection.createArrayOf(type, values.toArray());
  }
}
