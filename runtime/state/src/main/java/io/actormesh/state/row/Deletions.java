package io.actormesh.state.row;

import io.actormesh.runtime.state.DeletionMarker;
import io.actormesh.runtime.state.StateSerializer;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.SqlTemplate;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The queries for deletion markers in the journal. All methods block. */
public final class Deletions {

  /** The condition that a row of the journal is a deletion marker. */
  public static final String IS_MARKER =
      ("({eventSerId} = " + StateSerializer.IDENTIFIER)
          + (" AND {eventSerManifest} = '" + DeletionMarker.MANIFEST + "')");

  /** The first row after a position. H2 reads an index in order only if all columns are sorted. */
  private static final String FIRST_ROW =
      " FROM {event_journal} WHERE {persistenceId} = ? AND {sequenceNumber} > ?"
          + " ORDER BY {persistenceId}, {sequenceNumber} LIMIT 1";

  private static final String ENDS_WITH_MARKER =
      ("(SELECT " + IS_MARKER + " FROM {event_journal} WHERE {persistenceId} = ?")
          + " ORDER BY {persistenceId} DESC, {sequenceNumber} DESC LIMIT 1)";

  private static final int IDS_PER_QUERY = 100;

  private Deletions() {}

  /** Returns the IDs whose last event is not a deletion marker. */
  public static List<String> alive(Connection connection, SqlTemplate journal, List<String> ids)
      throws SQLException {
    List<String> alive = new ArrayList<>();
    String column = journal.expand(ENDS_WITH_MARKER);
    for (int from = 0; from < ids.size(); from += IDS_PER_QUERY) {
      List<String> part = ids.subList(from, Math.min(ids.size(), from + IDS_PER_QUERY));
      Jdbc.RowReader<List<String>> reader =
          row -> {
            List<String> found = new ArrayList<>();
            for (int i = 0; i < part.size(); i++) {
              if (!row.getBoolean(i + 1)) {
                found.add(part.get(i));
              }
            }
            return found;
          };
      String sql = "SELECT " + String.join(", ", Collections.nCopies(part.size(), column));
      Jdbc.query(connection, sql, reader, part.toArray()).forEach(alive::addAll);
    }
    return alive;
  }

  /** Returns whether the first row after a sequence number is a deletion marker. */
  public static boolean follows(Connection connection, SqlTemplate journal, String id, long after)
      throws SQLException {
    String sql = journal.expand("SELECT " + IS_MARKER + FIRST_ROW);
    return Jdbc.first(connection, sql, row -> row.getBoolean(1), id, after).orElse(false);
  }
}
