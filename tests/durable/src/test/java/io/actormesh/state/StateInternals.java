package io.actormesh.state;

import io.actormesh.state.connection.MarkerTable;
import io.actormesh.state.membership.ArbiterSchema;
import io.actormesh.state.schema.Schema;
import io.actormesh.state.schema.ViewSchema;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.SqlErrors;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** The only access of this module's tests to the package-private classes of the state module. */
public final class StateInternals {

  private StateInternals() {}

  /** Returns the script that {@link PrintTables} prints for the given arguments. */
  public static String script(String... arguments) {
    return PrintTables.script(arguments);
  }

  public static String arbiterScriptWithoutGrants() {
    return ArbiterSchema.SCRIPT;
  }

  /** Returns the script for the tables of the JDBC plugin alone. */
  public static String h2PersistenceScript() {
    return Schema.persistence(Database.H2);
  }

  /** Returns the ID that the first node has stored in a PostgreSQL database. */
  public static Optional<String> postgresIdentity(Connection connection) throws SQLException {
    return new MarkerTable(Database.POSTGRESQL).identity(connection);
  }

  public static String quote(String identifier) {
    return ViewSchema.quote(identifier);
  }

  public static boolean isMissingTable(SQLException failure) {
    return SqlErrors.isMissingTable(failure);
  }
}
