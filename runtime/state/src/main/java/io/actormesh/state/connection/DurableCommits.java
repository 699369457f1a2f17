package io.actormesh.state.connection;

import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.UnmetRequirement;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Keeps H2 and MariaDB from acknowledging a commit that they have not written. {@link
 * PostgresSession} does so for PostgreSQL.
 */
final class DurableCommits {

  private static final Pattern H2_DELAY = Pattern.compile("(?i);WRITE_DELAY=(?!0(;|$))[^;]*");

  private static final Pattern H2_IN_MEMORY =
      Pattern.compile("jdbc:h2:((tcp|ssl):(//)?[^/]*/)?mem:");

  private static final String H2_HAS_DELAY =
      "SELECT 1 FROM INFORMATION_SCHEMA.SETTINGS WHERE SETTING_NAME = 'WRITE_DELAY' AND SETTING_VALUE <> '0'";

  private static final int H2_ADMIN_REQUIRED = 90_040;

  private static final String FLUSH = "innodb_flush_log_at_trx_commit";

  /** Unlike a query of {@code @@wsrep_on}, this statement accepts a variable that is missing. */
  private static final String MARIADB_SETTINGS =
      "SHOW VARIABLES WHERE Variable_name IN ('"
          + FLUSH
          + "', 'wsrep_on', 'default_storage_engine')";

  private DurableCommits() {}

  /** Returns whether a server at this URL can have a setting that the node cannot correct. */
  static boolean mayRefuse(String url) {
    return Database.of(url).filter(Database::isMySqlDialect).isPresent()
        || url.matches("jdbc:h2:(tcp|ssl):.*");
  }

  /** Removes a write delay from an H2 URL, which each new connection would set for all others. */
  static String withoutDelay(String url) {
    return url.startsWith("jdbc:h2:") ? H2_DELAY.matcher(url).replaceAll("") : url;
  }

  /** Switches off the write delay of H2, which is 500 ms by default. */
  static void requireOnH2(Connection connection, String url) throws SQLException {
    if (H2_IN_MEMORY.matcher(url).lookingAt() || !Jdbc.exists(connection, H2_HAS_DELAY)) {
      return;
    }
    try {
      Jdbc.execute(connection, "SET WRITE_DELAY 0");
    } catch (SQLException e) {
      if (e.getErrorCode() != H2_ADMIN_REQUIRED) {
        throw e;
      }
      throw new UnmetRequirement(
          "The H2 database has a WRITE_DELAY (expected: 0), so a crash would lose acknowledged writes",
          "Connect as an administrator, or let one run: SET WRITE_DELAY 0");
    }
  }

  /** Fails if the server delays its log, and selects a transactional engine for new tables. */
  static void requireOnMariaDb(Connection connection) throws SQLException {
    Map<String, String> settings =
        Jdbc.query(
                connection,
                MARIADB_SETTINGS,
                row -> Map.entry(row.getString(1), row.getString(2).toUpperCase(Locale.ROOT)))
            .stream()
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    String flush = settings.getOrDefault(FLUSH, "1");
    // Galera acknowledges a commit only after its other servers have received it.
    if (List.of("0", "2").contains(flush) && !"ON".equals(settings.get("wsrep_on"))) {
      throw new UnmetRequirement(
          ("The server has " + FLUSH + " = " + flush + " (expected: 1),")
              + " so a crash would lose acknowledged writes",
          "Run SET GLOBAL " + FLUSH + " = 1, and set that value in the server's configuration");
    }
    if (List.of("MYISAM", "ARIA", "MEMORY")
        .contains(settings.getOrDefault("default_storage_engine", ""))) {
      Jdbc.execute(connection, "SET default_storage_engine = InnoDB");
    }
  }
}
