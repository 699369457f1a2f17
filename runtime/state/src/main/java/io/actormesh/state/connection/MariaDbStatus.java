package io.actormesh.state.connection;

import io.actormesh.membership.database.DatabaseInstance;
import io.actormesh.state.sql.Jdbc;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * The identity and the role of a MariaDB server.
 *
 * @param instance the identity, or null for a member of a cluster in which several servers accept
 *     the writes of one database
 */
public record MariaDbStatus(@Nullable DatabaseInstance instance, boolean readOnly) {

  static final String READ_ONLY = "CAST(@@read_only AS CHAR) NOT IN ('0', 'OFF')";

  /**
   * Containers share their host name and port with those of other environments. The upper bytes of
   * UUID_SHORT are the server's ID and its start time in seconds, which distinguish such servers.
   */
  private static final String STATUS =
      "SELECT CONCAT_WS('/', @@hostname, @@port, UUID_SHORT() >> 24), DATABASE(), " + READ_ONLY;

  private static final String SEVERAL_PRIMARIES =
      "SHOW GLOBAL VARIABLES WHERE Variable_name = 'wsrep_on' AND Value = 'ON'"
          + " OR Variable_name = 'group_replication_single_primary_mode' AND Value = 'OFF'";

  /** Returns whether the server is one of several primaries, as in a Galera cluster. Blocks. */
  public static boolean hasSeveralPrimaries(Connection connection) throws SQLException {
    return Jdbc.exists(connection, SEVERAL_PRIMARIES);
  }

  /**
   * Returns the query for the status and further columns. FOR UPDATE keeps a proxy from sending it
   * to a replica, and locks no rows of subqueries.
   */
  public static String query(String furtherColumns) {
    return STATUS + furtherColumns + " FOR UPDATE";
  }

  /** Returns the status in a row of {@link #query}. */
  public static MariaDbStatus of(ResultSet row, boolean severalPrimaries) throws SQLException {
    return new MariaDbStatus(
        severalPrimaries
            ? null
            : new DatabaseInstance(row.getString(1), String.valueOf(row.getString(2)), "", 0),
        row.getInt(3) != 0);
  }
}
