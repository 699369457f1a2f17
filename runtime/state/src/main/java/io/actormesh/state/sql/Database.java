package io.actormesh.state.sql;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** The databases that the Pekko JDBC plugin supports. */
public enum Database {
  H2("h2", "H2Profile", "org.h2.Driver", "com.h2database:h2", true),
  POSTGRESQL(
      "postgresql", "PostgresProfile", "org.postgresql.Driver", "org.postgresql:postgresql", true),
  MYSQL("mysql", "MySQLProfile", "com.mysql.cj.jdbc.Driver", "com.mysql:mysql-connector-j", true),
  MARIADB(
      "mariadb",
      "MySQLProfile",
      "org.mariadb.jdbc.Driver",
      "org.mariadb.jdbc:mariadb-java-client",
      true),
  SQLSERVER(
      "sqlserver",
      "SQLServerProfile",
      "com.microsoft.sqlserver.jdbc.SQLServerDriver",
      "com.microsoft.sqlserver:mssql-jdbc",
      false),
  ORACLE(
      "oracle",
      "OracleProfile",
      "oracle.jdbc.OracleDriver",
      "com.oracle.database.jdbc:ojdbc11",
      false);

  private final String scheme;
  private final String profile;
  private final String driver;
  private final String artifact;
  private final boolean plainScript;

  Database(String scheme, String profile, String driver, String artifact, boolean plainScript) {
    this.scheme = scheme;
    this.profile = profile;
    this.driver = driver;
    this.artifact = artifact;
    this.plainScript = plainScript;
  }

  /** Returns the database that a JDBC URL refers to, or empty if it is not supported. */
  public static Optional<Database> of(String url) {
    return Arrays.stream(values())
        .filter(each -> url.startsWith("jdbc:" + each.scheme + ":"))
        .findFirst();
  }

  /** Returns the database with the given JDBC subprotocol name, such as {@code postgresql}. */
  public static Optional<Database> named(String name) {
    return Arrays.stream(values())
        .filter(each -> each.scheme.equals(name.toLowerCase(Locale.ROOT)))
        .findFirst();
  }

  public static String names() {
    return Arrays.stream(values()).map(each -> each.scheme).collect(Collectors.joining(", "));
  }

  /** Returns the class name of the Slick profile that the JDBC plugin uses for this database. */
  public String profile() {
    return "slick.jdbc." + profile + "$";
  }

  public String driver() {
    return driver;
  }

  /** Returns the Maven coordinates of the JDBC driver. */
  public String artifact() {
    return artifact;
  }

  /** Returns whether this is MariaDB or MySQL, for which the plugin has no durable state table. */
  public boolean isMySqlDialect() {
    return this == MARIADB || this == MYSQL;
  }

  /**
   * Returns whether the schema script consists of plain statements that are separated by
   * semicolons.
   */
  public boolean plainScript() {
    return plainScript;
  }

  /** Returns whether the periodic statements evaluate {@link Signals}. */
  public boolean hasSignals() {
    return this == POSTGRESQL || isMySqlDialect();
  }

  /** Returns a string literal for a signal, whatever the session's rules for backslashes. */
  public String literal(String text) {
    return isMySqlDialect()
        ? "_utf8mb4 X'" + HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8)) + "'"
        : "E'" + text.replace("\\", "\\\\").replace("'", "''") + "'";
  }

  /** Returns the clause that follows ORDER BY and selects a range of rows. */
  public String limit(int offset, int rows) {
    return isMySqlDialect()
        ? " LIMIT " + rows + " OFFSET " + offset
        : " OFFSET " + offset + " ROWS FETCH NEXT " + rows + " ROWS ONLY";
  }

  /**
   * Returns a query whose only column is the database's time in milliseconds since the epoch,
   * whatever the time zones of the server and the session.
   */
  public String timeQuery() {
    return switch (this) {
      case H2 -> "SELECT FLOOR(EXTRACT(EPOCH FROM CURRENT_TIMESTAMP) * 1000)";
      case POSTGRESQL -> "SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint";
      case MARIADB, MYSQL ->
          "SELECT TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(3)) DIV 1000";
      case SQLSERVER ->
          "SELECT CAST(DATEDIFF(DAY, '19700101', t) AS BIGINT) * 86400000"
              + " + DATEDIFF(MILLISECOND, CAST(t AS DATE), t)"
              + " FROM (SELECT SYSUTCDATETIME() AS t) AS clock";
      case ORACLE ->
          "SELECT ROUND((CAST(SYS_EXTRACT_UTC(SYSTIMESTAMP) AS DATE) - DATE '1970-01-01') * 86400)"
              + " * 1000 + TO_NUMBER(TO_CHAR(SYSTIMESTAMP, 'FF3')) FROM dual";
    };
  }

  /** Returns the resource path of the schema script in the plugin's JAR. */
  public String script() {
    String name =
        switch (this) {
          case POSTGRESQL -> "postgres";
          case MARIADB -> "mysql";
          default -> scheme;
        };
    return "/schema/" + name + "/" + name + "-create-schema.sql";
  }
}
