package io.actormesh.state.schema;

import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;

/**
 * A check that the collation of the MariaDB or MySQL tables distinguishes all keys. With the
 * default collation, "ann", "Ann", "änn" and "ann " compare as equal, so these entities would share
 * one state.
 */
public final class Collations {

  private static final String SELECT_NON_BINARY_TABLES =
      """
      SELECT DISTINCT table_name FROM information_schema.columns
        WHERE table_schema = DATABASE()
          AND table_name IN ('event_journal', 'event_tag', 'snapshot', 'actormesh_reminder')
          AND column_name IN ('persistence_id', 'tag', 'actor_key', 'name')
          AND collation_name NOT IN ('utf8mb4_nopad_bin', 'utf8mb4_0900_bin')
        ORDER BY table_name
      """;

  private Collations() {}

  /**
   * Verifies that the key columns of all state tables have a binary collation.
   *
   * @throws IllegalStateException if a table has another collation; the message contains the SQL
   *     statements that fix it
   */
  public static void requireBinary(Connection connection, Database database) throws SQLException {
    List<String> fixes =
        Jdbc.query(
            connection,
            SELECT_NON_BINARY_TABLES,
            row -> alterStatement(row.getString(1), database));
    if (!fixes.isEmpty()) {
      throw new IllegalStateException(
          "The collation of the state tables treats different keys, such as 'ann' and 'Ann', as"
              + " equal, so their entities would share one state. Run: "
              + String.join(" ", fixes));
    }
  }

  /**
   * Returns the statement that converts a table to a binary collation. Because the table is
   * rewritten anyway, the statement also removes the 64 KB limit of the plugin's payload columns.
   */
  private static String alterStatement(String table, Database database) {
    String payloads =
        switch (table) {
          case "event_journal" ->
              ", MODIFY event_payload LONGBLOB NOT NULL, MODIFY meta_payload LONGBLOB";
          case "snapshot" ->
              ", MODIFY snapshot_payload LONGBLOB NOT NULL, MODIFY meta_payload LONGBLOB";
          default -> "";
        };
    return String.format(
        Locale.ROOT,
        "ALTER TABLE %s CONVERT TO CHARACTER SET utf8mb4 COLLATE %s%s;",
        table,
        Schema.binaryCollation(database),
        payloads);
  }
}
