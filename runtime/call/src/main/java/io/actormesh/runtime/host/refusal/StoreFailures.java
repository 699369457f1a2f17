package io.actormesh.runtime.host.refusal;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import scala.util.control.NonFatal;

/** Describes failures of persistent actors to their callers. */
public final class StoreFailures {

  /** The maximum number of causes to inspect, because a chain of causes can be circular. */
  private static final int MAX_CAUSES = 16;

  private static final String STORING_DECLARATION = "Placement.keyed(...).storing(...)";

  private StoreFailures() {}

  /** Returns whether an exception or one of its causes reports a failed recovery or write. */
  public static boolean isStoreFailure(Throwable failure) {
    // The classes are matched by name, because nodes without persistent actors do not have them on
    // the class path.
    return causes(failure).stream()
        .anyMatch(
            cause ->
                cause instanceof RecoveryFailedException
                    || cause.getClass().getName().startsWith("org.apache.pekko.persistence."));
  }

  /** Returns whether an {@link Error} has failed a recovery or write, which is never an outage. */
  public static boolean isCausedByError(Throwable failure) {
    return isStoreFailure(failure)
        && causes(failure).stream()
            .anyMatch(cause -> cause instanceof Error || !NonFatal.apply(cause));
  }

  /** Returns an exception followed by its causes. */
  static List<Throwable> causes(Throwable failure) {
    List<Throwable> causes = new ArrayList<>();
    for (Throwable next = failure;
        next != null && causes.size() < MAX_CAUSES;
        next = next.getCause()) {
      causes.add(next);
    }
    return causes;
  }

  /**
   * Returns a description of a failure for callers. It omits the database's error message, which
   * can contain stored values and the names of users, hosts and tables.
   */
  static String describe(Throwable failure) {
    List<SQLException> sql =
        causes(failure).stream()
            .filter(SQLException.class::isInstance)
            .map(SQLException.class::cast)
            .toList();
    if (sql.isEmpty()) {
      String described = describeFully(failure);
      return described + suggestedFix(described);
    }
    String state =
        sql.stream()
            .map(SQLException::getSQLState)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse("08000");
    return describeSqlState(state)
        + " (SQLSTATE "
        + state
        + "); see the serving node's log for details";
  }

  /**
   * Returns a description of a failure for the log. It includes the root cause, which Pekko's
   * messages omit.
   */
  public static String describeFully(Throwable failure) {
    List<Throwable> causes = causes(failure);
    Throwable root = causes.get(causes.size() - 1);
    // Only the first line is used, because later lines may contain stored values.
    String firstLine =
        Objects.requireNonNullElse(root.getMessage(), "").lines().findFirst().orElse("");
    String described = RefusalMessages.describe(failure);
    String text = described.contains(firstLine) ? described : described + ", due to: " + firstLine;
    // The message of an error, such as the name of a missing class, means little without its type.
    String type = root.getClass().getName();
    return root instanceof Error && !text.contains(type) ? text + " (" + type + ")" : text;
  }

  private static String describeSqlState(String sqlState) {
    if (sqlState.startsWith("23")) {
      return "another actor of this key has stored events, or stored events are missing";
    }
    if (sqlState.equals("55P03")) {
      return "an earlier write of this key has not ended in the database";
    }
    if (sqlState.startsWith("22")) {
      return "the database rejected a value";
    }
    return sqlState.startsWith("08")
        ? "the database is unreachable"
        : "the database reported an error";
  }

  /**
   * Returns the suggested fix if the description indicates a missing {@code storing(...)}
   * declaration, or an empty string otherwise.
   */
  static String suggestedFix(String description) {
    if (description.contains("plugin is not configured")) {
      return ". The service has a persistent behavior, so list its event and state types in "
          + STORING_DECLARATION;
    }
    boolean noSerializer =
        description.contains("No configured serialization-bindings")
            || description.contains("allow-java-serialization");
    return noSerializer ? ". Add this type to " + STORING_DECLARATION : "";
  }
}
