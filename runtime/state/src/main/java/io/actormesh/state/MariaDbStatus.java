package io.actormesh.state;

import io.actormesh.membership.database.DatabaseInstance;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * The identity and the role of a MariaDB server.
 *
 * @param instance the identity, or null for a member of a cluster in which several servers accept
 *     the writes of one database
 */
record MariaDbStatus(@Nullable DatabaseInstance instance, boolean readOnly) {
  /**
   * Containers share their host name and port with those of other environments. The upper bytes of
   * UUID_SHORT are the server's ID and its start time in seconds, which distinguish such servers.
   * FOR UPDATE keeps a proxy from sending the query to a replica.
   */
  private static final String STATUS =
      "SELECT CONCAT_WS('/', @@hostname, @@port, UUID_SHORT() >> 24), DATABASE(),"
          + " CAST(@@read_only AS CHAR) NOT IN ('0', 'OFF')"
          + " FOR UPDATE";

  private static final String SEVERAL_PRIMARIES =
      "SHOW GLOBAL VARIABLES WHERE Variable_name = 'wsrep_on' AND Value = 'ON'"
          + " OR Variable_name = 'group_replication_single_primary_mode' AND Value = 'OFF'";

  /** Returns whether the server is one of several primaries, as in a Galera cluster. Blocks. */
  static boolean hasSeveralPrimaries(Connection connection) throws SQLException {
    return Jdbc.exists(connection, SEVERAL_PRIMARIES);
  }

  /** Reads the status of the connection's server and database. Blocks. */
  static MariaDbStatus read(Connection connection, boolean severalPrimaries) throws SQLException {
    return Jdbc.query(
            connection,
            STATUS,
            row ->
                new MariaDbStatus(
                    severalPrimaries
                        ? null
                        : new DatabaseInstance(
                            row.getString(1), String.valueOf(row.getString(2)), "", 0),
                    row.getInt(3) != 0))
        .get(0);
  }
}
