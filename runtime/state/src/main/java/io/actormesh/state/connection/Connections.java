package io.actormesh.state.connection;

import com.zaxxer.hikari.HikariConfig;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.state.HistoryGate;
import io.actormesh.state.sql.Database;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

/** Utility methods and properties that are common to all database connections of a node. */
public final class Connections {

  /**
   * The default properties for PostgreSQL, with timeouts in seconds. Without {@code
   * targetServerType}, a URL with several hosts would let the driver connect to a standby, and the
   * pool would keep that connection. URL parameters override these properties.
   */
  private static final Map<String, String> POSTGRESQL =
      Map.of(
          "connectTimeout",
          "2",
          "socketTimeout",
          "10",
          "tcpKeepAlive",
          "true",
          "targetServerType",
          "primary");

  /** The default properties for MariaDB and MySQL, with timeouts in milliseconds. */
  private static final Map<String, String> MARIADB =
      Map.of("connectTimeout", "2000", "socketTimeout", "10000");

  private static final int CONNECT_TIMEOUT_MILLIS = 2000;

  private Connections() {}

  /** Returns the properties for {@link StateDriver}, without the user and password. */
  public static Map<String, String> properties(Database database, StateSettings settings) {
    Map<String, String> properties = new HashMap<>();
    if (database == Database.POSTGRESQL) {
      properties.putAll(POSTGRESQL);
    } else if (database.isMySqlDialect()) {
      properties.putAll(MARIADB);
    }
    settings
        .passwordFile()
        .ifPresent(file -> properties.put(StateDriver.PASSWORD_FILE, file.toString()));
    return properties;
  }

  /** Returns the configuration of a pool that opens connections only on demand. */
  public static HikariConfig lazyPool(
      String name, String storeId, String url, StateSettings settings) {
    HikariConfig pool = new HikariConfig();
    pool.setPoolName(name);
    pool.setJdbcUrl(StateDriver.wrap(storeId, url));
    pool.setDriverClassName(StateDriver.class.getName());
    pool.setUsername(settings.user());
    pool.setPassword(settings.password());
    pool.setMaximumPoolSize(settings.connections());
    pool.setMinimumIdle(0);
    pool.setConnectionTimeout(CONNECT_TIMEOUT_MILLIS);
    // Do not fail if the database is unreachable, because it may start later than the node.
    pool.setInitializationFailTimeout(-1);
    properties(Database.of(url).orElseThrow(), settings).forEach(pool::addDataSourceProperty);
    return pool;
  }

  /** Opens an unpooled connection. */
  public static Connection open(String url, StateSettings settings) throws SQLException {
    return open(url, credentials(url, settings));
  }

  /** Opens a connection without verifying the database. */
  static Connection open(String url, Properties properties) throws SQLException {
    return Database.of(url).orElseThrow() == Database.POSTGRESQL
        ? new Primaries(url, new HistoryGate()).open(properties).connection()
        : StateDriver.open(url, properties);
  }

  /** Returns all properties of an unpooled connection, including the user and password. */
  static Properties credentials(String url, StateSettings settings) {
    Properties properties = new Properties();
    properties.putAll(properties(Database.of(url).orElseThrow(), settings));
    if (!settings.user().isEmpty()) {
      properties.put("user", settings.user());
    }
    if (!settings.password().isEmpty()) {
      properties.put("password", settings.password());
    }
    return properties;
  }
}
