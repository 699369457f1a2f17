package io.actormesh.state.journal;

import io.actormesh.runtime.lane.FailedInstance;
import io.actormesh.runtime.state.FailedIndex.Failure;
import io.actormesh.runtime.state.FailedIndex.Indexed;
import io.actormesh.state.connection.Tables;
import io.actormesh.state.sql.ExtraRow;
import io.actormesh.state.sql.Jdbc;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The changes of the table of failed and retrying instances. */
public final class FailedRows {
  public static final String TABLE = "actormesh_failed";

  private static final int MAX_ERROR_CHARS = 1_000;

  private static final String INTO =
      " INTO "
          + TABLE
          + " (service, entity_key, lane, turn, failed_at, step, attempts, last_error)";

  private static final ExtraRow.Statement PUT =
      new ExtraRow.Statement(
          ("INSERT" + INTO)
              + " SELECT * FROM unnest([varchar], [varchar], [varchar], [bigint], [bigint],"
              + " [varchar], [int], [varchar]) AS e ON CONFLICT (entity_key, service) DO UPDATE SET"
              + " turn = excluded.turn, failed_at = excluded.failed_at, step = excluded.step,"
              + " attempts = excluded.attempts, last_error = excluded.last_error",
          "MERGE" + INTO + " KEY (entity_key, service) VALUES (?, ?, ?, ?, ?, ?, ?, ?)");

  /**
   * The statements hide the service from the planner, so only the primary key can serve them,
   * whatever the table's statistics are.
   */
  private static final ExtraRow.Statement REMOVE =
      new ExtraRow.Statement(
          ("DELETE FROM " + TABLE + " WHERE ctid = ANY (ARRAY(SELECT r.ctid")
              + " FROM unnest([varchar], [varchar]) AS e(owner, id)"
              + (" CROSS JOIN LATERAL (SELECT ctid, service FROM " + TABLE)
              + " WHERE entity_key = e.id ORDER BY service OFFSET 0) r WHERE r.service = e.owner))",
          "DELETE FROM " + TABLE + " WHERE service || '' = ? AND entity_key = ?");

  private FailedRows() {}

  /** Returns the value of {@code service} for retrying instances. No service has such a name. */
  public static String retrying(String workflow) {
    return workflow + "/retrying";
  }

  /** Returns the rows that commit with a change of an entity's state, by their {@code service}. */
  public static Map<String, ExtraRow> changes(
      String service, String key, Object before, Object after) {
    if (!(before instanceof Indexed from && after instanceof Indexed to)) {
      return Map.of();
    }
    Map<String, ExtraRow> rows = new HashMap<>();
    Optional<Failure> failure = to.indexedFailure(key);
    if (!failure.equals(from.indexedFailure(key))) {
      rows.put(service, change(service, key, failure.map(it -> values(service, it))));
    }
    if (!to.retryingIn().equals(from.retryingIn())) {
      // The row has only the lane, so that later attempts need no write.
      String owner = retrying(service);
      rows.put(
          owner,
          change(
              owner, key, to.retryingIn().map(it -> List.of(owner, key, it, 0L, 0L, "", 0, ""))));
    }
    return rows;
  }

  private static ExtraRow change(String service, String key, Optional<List<Object>> values) {
    return values.isPresent()
        ? new ExtraRow(PUT, values.get(), committed -> {})
        : new ExtraRow(REMOVE, List.of(service, key), committed -> {});
  }

  private static List<Object> values(String service, Failure failure) {
    FailedInstance instance = failure.instance();
    return List.of(
        service,
        instance.id(),
        instance.lane(),
        failure.turn(),
        instance.failedAt().toEpochMilli(),
        instance.step(),
        instance.attempts(),
        storable(instance.error()));
  }

  /** Replaces the characters that would make PostgreSQL reject the whole write. */
  private static String storable(String error) {
    return error
        .substring(0, Math.min(error.length(), MAX_ERROR_CHARS))
        .replaceAll("[\\x00\\p{Cs}]", "?");
  }

  /** Deletes the row of an erased instance. */
  public static int erase(Connection transaction, String service, String key) throws SQLException {
    return Tables.existsInTransaction(transaction, TABLE)
        ? Jdbc.update(transaction, REMOVE.portable(), service, key)
            + Jdbc.update(transaction, REMOVE.portable(), retrying(service), key)
        : 0;
  }
}
