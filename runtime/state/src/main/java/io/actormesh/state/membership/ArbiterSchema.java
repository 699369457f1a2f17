package io.actormesh.state.membership;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.config.StartRejectedException;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.state.HistoryGate;
import io.actormesh.runtime.state.StoreUnavailableException;
import io.actormesh.state.connection.DedicatedConnection;
import io.actormesh.state.connection.Tables;
import io.actormesh.state.sql.Jdbc;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** The tables of the arbiter, which exist only on PostgreSQL. */
public final class ArbiterSchema {

  static final String MEMBERS = "actormesh_member";
  static final String POLICIES = "actormesh_policy";

  /** The format version of the rows. */
  static final int FORMAT = 1;

  /** The script. Free space in each page lets PostgreSQL reclaim renewed rows without a vacuum. */
  public static final String SCRIPT =
      """
      CREATE TABLE IF NOT EXISTS actormesh_member (
        mesh VARCHAR(64) NOT NULL,
        incarnation BIGINT NOT NULL,
        address TEXT NOT NULL,
        format SMALLINT NOT NULL DEFAULT 1,
        state SMALLINT NOT NULL,
        renewal BIGINT NOT NULL DEFAULT -1,
        hold BIGINT NOT NULL DEFAULT 0,
        token BIGINT NOT NULL DEFAULT 0,
        changed TIMESTAMPTZ NOT NULL DEFAULT now(),
        PRIMARY KEY (mesh, incarnation)
      ) WITH (fillfactor = 30);
      CREATE TABLE IF NOT EXISTS actormesh_policy (
        mesh VARCHAR(64) NOT NULL,
        name TEXT NOT NULL,
        format SMALLINT NOT NULL DEFAULT 1,
        revision_order BIGINT NOT NULL,
        content TEXT NOT NULL,
        PRIMARY KEY (mesh, name)
      );
      """;

  private static final String PERMITTED =
      "SELECT 1 FROM unnest(ARRAY['SELECT', 'INSERT', 'UPDATE', 'DELETE']) AS privilege"
          + " HAVING bool_and(has_table_privilege(?, privilege))";

  private ArbiterSchema() {}

  /** Returns a connection to the tables, which verifies them whenever it connects. */
  public static DedicatedConnection connection(StateSettings settings, HistoryGate gate) {
    DedicatedConnection.Setup setup =
        (connection, history) -> {
          ensure(connection, settings);
          gate.learn(requireNonNull(history));
        };
    return new DedicatedConnection("arbiter", settings.url(), settings, gate, Map.of(), setup);
  }

  /** Verifies the tables if the database is reachable. */
  public static void verify(StateSettings settings, HistoryGate gate) {
    try (DedicatedConnection first = connection(settings, gate)) {
      var unused = first.run(connection -> true);
    } catch (StoreUnavailableException e) {
      // The first renewal reports the outage.
    } catch (IllegalStateException e) {
      throw new StartRejectedException(
          "This node cannot use its arbiter.", List.of(e.getMessage() + "."), e);
    }
  }

  /**
   * Creates the tables if the settings allow it, and verifies this user's access to them.
   *
   * @throws IllegalStateException if the tables are unusable; the message includes the fix
   */
  static void ensure(Connection connection, StateSettings settings) throws SQLException {
    for (String table : List.of(MEMBERS, POLICIES)) {
      if (!Jdbc.exists(connection, "SELECT 1 WHERE to_regclass(?) IS NOT NULL", table)) {
        if (!settings.createsTables()) {
          throw new IllegalStateException(
              "The database "
                  + settings
                  + " has no table "
                  + table
                  + ". Create the arbiter's tables with the script printed by 'meshctl tables"
                  + " <your jar> postgresql arbiter', or set actormesh.state.create-tables = on");
        }
        new Tables(settings.url(), settings).create(connection, table, SCRIPT);
      }
      if (!Jdbc.exists(connection, PERMITTED, table)) {
        throw new IllegalStateException(
            "The database user cannot access the table "
                + table
                + " in "
                + settings
                + (". Run: GRANT SELECT, INSERT, UPDATE, DELETE ON " + MEMBERS + ", " + POLICIES)
                + (" TO " + Jdbc.strings(connection, "SELECT quote_ident(current_user)").get(0)));
      }
    }
  }

  /** Fails if a later release has written the current row of a result. */
  static void requireFormat(ResultSet row, String table) throws SQLException {
    int format = row.getInt("format");
    if (format != FORMAT) {
      throw new SQLException(
          "The table "
              + table
              + " has a row in format "
              + format
              + " (expected: "
              + FORMAT
              + "). Upgrade this node");
    }
  }
}
