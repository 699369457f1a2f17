package io.actormesh.state.sql;

import java.sql.SQLException;
import java.util.Set;

/** Utility methods that classify database errors by their SQLSTATE. */
public final class SqlErrors {

  /**
   * The SQLSTATE codes with which PostgreSQL, MariaDB, H2 and SQL Server report a missing table.
   */
  private static final Set<String> NO_TABLE = Set.of("42P01", "42S02", "42S03", "42S04", "S0002");

  /**
   * The vendor code with which Oracle reports a missing table. Oracle's SQLSTATE for this error is
   * generic.
   */
  private static final int ORACLE_NO_TABLE = 942;

  private SqlErrors() {}

  /**
   * Returns whether the failure is a data exception (SQLSTATE class 22) or a constraint violation
   * (class 23).
   */
  static boolean rejectsRow(Throwable failure) {
    return sqlState(failure).startsWith("22") || violatesConstraint(failure);
  }

  public static boolean violatesConstraint(Throwable failure) {
    return sqlState(failure).startsWith("23");
  }

  /**
   * Returns whether repeating a DDL statement cannot help: a privilege is missing, the server is
   * too old for the statement, or an H2 server cannot load a trigger class.
   */
  public static boolean isPermanent(SQLException failure) {
    return Set.of("42501", "42601", "22023", "0A000", "90040", "90043", "90096")
        .contains(sqlState(failure));
  }

  /** Returns whether PostgreSQL canceled a statement because of {@code lock_timeout}. */
  public static boolean isLockTimeout(Throwable failure) {
    return sqlState(failure).equals("55P03");
  }

  public static boolean isReadOnly(Throwable failure) {
    return sqlState(failure).equals("25006");
  }

  public static boolean isMissingTable(SQLException failure) {
    return NO_TABLE.contains(sqlState(failure)) || failure.getErrorCode() == ORACLE_NO_TABLE;
  }

  /**
   * Returns the first line of the underlying SQL error message. Later lines are omitted because
   * they may quote stored values.
   */
  public static String describe(SQLException failure) {
    // The pool's exception reports only a connection timeout. The driver's last error is attached
    // as its cause.
    SQLException error = failure.getCause() instanceof SQLException cause ? cause : failure;
    String line = String.valueOf(error.getMessage()).lines().findFirst().orElse("");
    // Callers continue the sentence or add their own period.
    return line.endsWith(".") ? line.substring(0, line.length() - 1) : line;
  }

  /**
   * Returns the exception for a write that does not continue from the actor's highest stored
   * sequence number.
   */
  public static SQLException sequenceConflict() {
    return new SQLException(
        "Sequence number conflict: the write does not follow the last stored event. Either another"
            + " actor has stored events for this key, or the database lost events in a failover or"
            + " restore",
        "23505");
  }

  /**
   * Returns the exception for a recovery that an earlier write of the same actor could still
   * change.
   */
  public static SQLException openWrite() {
    return new SQLException(
        "An earlier write of this entity has neither committed nor rolled back. Check the"
            + " database for a stalled commit, such as one that waits for a synchronous standby",
        "55P03");
  }

  private static String sqlState(Throwable failure) {
    return failure instanceof SQLException sql && sql.getSQLState() != null
        ? sql.getSQLState()
        : "";
  }
}
