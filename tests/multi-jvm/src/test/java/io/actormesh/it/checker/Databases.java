package io.actormesh.it.checker;

import io.actormesh.test.database.PostgresServer;
import java.io.IOException;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The PostgreSQL servers of a deployment: the primary, and a standby if a failover needs one. */
final class Databases implements AutoCloseable {

  private final Set<PostgresServer> started = new HashSet<>();
  private volatile @Nullable PostgresServer primary;
  private @Nullable PostgresServer standby;
  private String url = "";

  /** Closes a server together with the others. */
  void adopt(PostgresServer server) {
    started.add(server);
  }

  /** Adopts a server, makes it the primary of new nodes, and stops the others. */
  void use(PostgresServer server, boolean withStandby) throws IOException, SQLException {
    adopt(server);
    started.stream().filter(other -> !other.equals(server)).forEach(PostgresServer::crash);
    primary = server;
    standby = null;
    url = server.url();
    if (withStandby) {
      // The standby must be able to continue after a restart of the primary.
      configure("wal_keep_size = '256MB'");
      PostgresServer replica = server.startStandby();
      adopt(replica);
      standby = replica;
      url = url.replace("/postgres", ",127.0.0.1:" + replica.port() + "/postgres");
    }
  }

  PostgresServer primary() {
    PostgresServer server = primary;
    if (server == null) {
      throw new IllegalStateException("No database has been started");
    }
    return server;
  }

  /** Returns the JDBC URL of the nodes, which lists the primary and the standby. */
  String url() {
    return url;
  }

  /** Waits until the standby has all commits, and makes each later commit wait for it. */
  void replicateSynchronously() throws SQLException {
    configure("synchronous_standby_names = '*'");
    Run.await(
        "a synchronous standby",
        () -> primary().count("pg_stat_replication WHERE sync_state = 'sync'") == 1);
    primary().execute("SELECT pg_logical_emit_message(true, 'checker', 'synchronized')");
  }

  /** Crashes the primary, and promotes the standby. */
  void failOver() throws SQLException {
    PostgresServer successor = standby;
    if (successor == null) {
      throw new IllegalStateException("No standby is left. Put a restore between two failovers");
    }
    primary().crash();
    successor.execute("SELECT pg_promote()");
    primary = successor;
    standby = null;
  }

  private void configure(String setting) throws SQLException {
    primary().execute("ALTER SYSTEM SET " + setting);
    primary().execute("SELECT pg_reload_conf()");
  }

  @Override
  public void close() {
    started.forEach(PostgresServer::close);
  }
}
