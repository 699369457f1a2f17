package io.actormesh.state.connection;

import io.actormesh.runtime.config.DatabaseUrl;
import io.actormesh.runtime.logging.Untraced;
import io.actormesh.runtime.secrets.CredentialFile;
import io.actormesh.runtime.secrets.CredentialFileException;
import io.actormesh.runtime.secrets.ReloadingFile;
import io.actormesh.state.sql.Database;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A JDBC driver that delegates to the real driver. For every new connection, it reads the password
 * file, {@link PostgresSession#configure configures} the session and verifies the node's marker. It
 * is implemented as a driver because the JDBC plugin's connection pool offers no other hook. It
 * accepts only the URLs that {@link #wrap} returns, so it never handles the application's
 * connections.
 */
public final class StateDriver implements Driver {

  /** The connection property that names the password file. */
  static final String PASSWORD_FILE = "actormeshPasswordFile";

  private static final String PASSWORD_SETTING = "actormesh.state.password-file";

  /** The password files with their last valid content. A pool can pass only strings to a driver. */
  private static final Map<Path, ReloadingFile<String>> PASSWORD_FILES = new ConcurrentHashMap<>();

  private static final String PREFIX = "jdbc:actormesh:";

  static {
    try {
      // HikariCP warns about drivers that are not registered.
      DriverManager.registerDriver(new StateDriver());
    } catch (SQLException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  /** Wraps a JDBC URL so that this driver handles it, with the markers of the given store. */
  public static String wrap(String storeId, String url) {
    return PREFIX + storeId + ":" + url;
  }

  /** Creates the driver. The connection pool calls this constructor. */
  public StateDriver() {}

  @Override
  public @Nullable Connection connect(String url, Properties info) throws SQLException {
    if (!acceptsURL(url)) {
      return null;
    }
    int separator = url.indexOf(':', PREFIX.length());
    Optional<JdbcStoreMarkers> markers =
        JdbcStoreMarkers.of(url.substring(PREFIX.length(), separator));
    return markers.isPresent()
        ? markers.get().connect(info)
        : Connections.open(url.substring(separator + 1), info);
  }

  /** Opens a connection, given the URL of the real driver. */
  static Connection open(String url, Properties info) throws SQLException {
    Properties properties = new Properties();
    properties.putAll(info);
    if (properties.remove(PASSWORD_FILE) instanceof String file) {
      properties.setProperty("password", readPassword(Path.of(file)));
    }
    String durable = DurableCommits.withoutDelay(url);
    Connection connection;
    try {
      connection =
          UntracedConnection.wrap(
              Untraced.call(() -> DriverManager.getConnection(durable, properties)));
    } catch (SQLException e) {
      throw ConnectFailures.translate(durable, e);
    }
    try {
      return configure(connection, url);
    } catch (SQLException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  private static Connection configure(Connection connection, String url) throws SQLException {
    switch (Database.of(url).orElseThrow()) {
      case POSTGRESQL -> {
        return PostgresSession.configure(connection, DatabaseUrl.parameters(url));
      }
      case H2 -> DurableCommits.requireOnH2(connection, url);
      case MARIADB, MYSQL -> DurableCommits.requireOnMariaDb(connection);
      case SQLSERVER, ORACLE -> {}
    }
    return connection;
  }

  public static ReloadingFile<String> passwordFile(Path file) {
    return PASSWORD_FILES.computeIfAbsent(
        file, path -> new ReloadingFile<>(PASSWORD_SETTING, path, CredentialFile::password));
  }

  private static String readPassword(Path file) throws SQLException {
    try {
      return passwordFile(file).read();
    } catch (CredentialFileException e) {
      throw new SQLException("Failed to read " + PASSWORD_SETTING + ": " + e.problem(), "28000", e);
    }
  }

  @Override
  public boolean acceptsURL(String url) {
    return url.startsWith(PREFIX);
  }

  @Override
  public DriverPropertyInfo[] getPropertyInfo(String url, Properties info) {
    return new DriverPropertyInfo[0];
  }

  @Override
  public int getMajorVersion() {
    return 1;
  }

  @Override
  public int getMinorVersion() {
    return 0;
  }

  @Override
  public boolean jdbcCompliant() {
    return false;
  }

  @Override
  public Logger getParentLogger() throws SQLFeatureNotSupportedException {
    throw new SQLFeatureNotSupportedException();
  }
}
