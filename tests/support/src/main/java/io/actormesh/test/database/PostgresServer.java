package io.actormesh.test.database;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.RunningProgram;
import io.actormesh.test.UnusedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.List;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A private PostgreSQL server on the loopback interface, and its database {@code postgres}. It is
 * for tests that crash, replicate or reconfigure the server. Other tests use {@link
 * PostgresDatabase#create}.
 */
public final class PostgresServer implements PostgresDatabase {

  private final PostgresInstallation installation;
  private final Path folder;
  private final boolean fsync;
  private final int port = UnusedPorts.next();
  private String addresses = "127.0.0.1";
  private @Nullable RunningProgram process;

  private PostgresServer(PostgresInstallation installation, Path folder, boolean fsync) {
    this.installation = installation;
    this.folder = folder;
    this.fsync = fsync;
  }

  /**
   * Starts a server and waits until it accepts connections. Skips the test if PostgreSQL is not
   * installed. The server does not call fsync. Its commits still survive a {@link #crash}, because
   * the operating system keeps running.
   */
  public static PostgresServer start() throws IOException {
    return start(PostgresInstallation.get().copyTemplate(), false);
  }

  private static PostgresServer start(Path folder, boolean fsync) throws IOException {
    PostgresServer server = new PostgresServer(PostgresInstallation.get(), folder, fsync);
    try {
      server.startProcess();
      return server;
    } catch (IOException | RuntimeException | Error failed) {
      server.close();
      throw failed;
    }
  }

  /** Starts a server that flushes each commit to disk, for tests that measure latency. */
  public static PostgresServer startWithFsync() throws IOException {
    return start(PostgresInstallation.get().copyTemplate(), true);
  }

  /** Starts an empty server whose system identifier differs from that of all other servers. */
  public static PostgresServer startUnrelated() throws IOException {
    return start(PostgresInstallation.get().initialize(), false);
  }

  /** Starts an unrelated server and copies a database into it with pg_dump and pg_restore. */
  public static PostgresServer restore(PostgresDatabase source) throws IOException {
    PostgresInstallation installation = PostgresInstallation.get();
    Path folder = installation.initialize();
    installation.run(folder, "pg_dump", "--format=custom", "--no-sync", "--file=dump", uri(source));
    PostgresServer restored = start(folder, false);
    try {
      installation.run(folder, "pg_restore", "--exit-on-error", uri(restored), "dump");
      return restored;
    } catch (RuntimeException | Error failed) {
      restored.close();
      throw failed;
    }
  }

  /** Starts an asynchronous streaming replica of this server. */
  public PostgresServer startStandby() throws IOException {
    Path standby = installation.newFolder();
    installation.run(
        standby,
        "pg_basebackup",
        "--pgdata=data",
        uri(this),
        "--write-recovery-conf",
        "--checkpoint=fast",
        "--no-sync");
    return start(standby, fsync);
  }

  /** Returns the option that connects PostgreSQL's programs to a database. */
  private static String uri(PostgresDatabase database) {
    return "--dbname=" + database.url().replace("jdbc:postgresql://", "postgresql://shop@");
  }

  /** Runs shell commands, whose PostgreSQL programs connect to this server. */
  public void runScript(String script) {
    installation.runScript(folder, port, script);
  }

  /** Restarts the server so that it also accepts clients at an address of a test's own network. */
  public void listenAlsoAt(String address) throws IOException {
    Files.writeString(
        folder.resolve("data/pg_hba.conf"),
        "host all all samenet trust\n",
        StandardOpenOption.APPEND);
    addresses += "," + address;
    crash();
    startProcess();
  }

  /** Creates the user {@code app} without special rights, who may create tables. */
  public void addPlainUser() throws SQLException {
    execute("CREATE ROLE app LOGIN; GRANT CREATE ON SCHEMA public TO app");
  }

  /** Requires password authentication for the given user. */
  public void requirePassword(String user) throws IOException, SQLException {
    Path rules = folder.resolve("data/pg_hba.conf");
    Files.writeString(rules, "host all " + user + " all scram-sha-256\n" + Files.readString(rules));
    execute("select pg_reload_conf()");
  }

  /**
   * Starts the server process on the existing data directory and waits until it accepts
   * connections.
   */
  public void startProcess() throws IOException {
    process =
        installation.startServer(
            folder,
            List.of(
                "--port=" + port,
                "--listen_addresses=" + addresses,
                "--unix_socket_directories=",
                "--max_connections=100",
                "--fsync=" + fsync));
    try {
      await().atMost(120, SECONDS).ignoreExceptions().until(this::acceptsConnections);
    } catch (ConditionTimeoutException timeout) {
      throw new AssertionError("PostgreSQL did not start:\n" + log(), timeout);
    }
  }

  /** Returns whether this server, and not that of another JVM, answers on the port. */
  private boolean acceptsConnections() throws IOException, SQLException {
    String data = folder.resolve("data").toRealPath().toString();
    return count("pg_settings where name = 'data_directory' and setting = '" + data + "'") > 0;
  }

  /** Stops the server without a clean shutdown, to simulate a crash. */
  public void crash() {
    RunningProgram running = process;
    if (running != null) {
      installation.stop(running);
      process = null;
    }
  }

  /** Stops the server with a clean shutdown, which sends the remaining log to its standbys. */
  public void shutDown() {
    runScript("pg_ctl stop --pgdata=data --mode=fast");
    crash();
  }

  public int port() {
    return port;
  }

  @Override
  public String name() {
    return "postgres";
  }

  @Override
  public String url() {
    return url(name());
  }

  /** Returns the JDBC URL of another database of this server. */
  public String url(String database) {
    return "jdbc:postgresql://127.0.0.1:" + port + "/" + database;
  }

  @Override
  public String log() throws IOException {
    return PostgresInstallation.log(folder);
  }

  @Override
  public void close() {
    crash();
    PostgresInstallation.delete(folder);
  }
}
