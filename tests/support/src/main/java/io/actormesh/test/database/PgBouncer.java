package io.actormesh.test.database;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.InstalledServers;
import io.actormesh.test.Needs;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import io.actormesh.test.RunningProgram;
import io.actormesh.test.UnusedPorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A real PgBouncer in transaction mode, with the documented settings. */
@Needs("pgbouncer")
public record PgBouncer(RunningProgram process, String url, Path settings)
    implements AutoCloseable {

  /** Starts PgBouncer and waits until it accepts connections, or skips the test without it. */
  public static PgBouncer start(PostgresDatabase database, Path folder, int poolSize)
      throws IOException {
    return start(database, folder, poolSize, "shop");
  }

  /** Starts PgBouncer, which connects to the server as the given user, with further settings. */
  public static PgBouncer start(
      PostgresDatabase database, Path folder, int poolSize, String user, String... options)
      throws IOException {
    Optional<Path> program = InstalledServers.findExecutable("pgbouncer", "pgbouncer/usr/sbin");
    Prerequisites.require(program.isPresent(), "PgBouncer");
    int serverPort = URI.create(database.url().substring("jdbc:".length())).getPort();
    int port = UnusedPorts.next();
    List<String> lines =
        new ArrayList<>(
            List.of(
                "[databases]",
                database.name() + " = host=127.0.0.1 user=" + user + " port=" + serverPort,
                "[pgbouncer]",
                "listen_addr = 127.0.0.1",
                "listen_port = " + port,
                "unix_socket_dir =",
                "auth_type = any",
                "pool_mode = transaction",
                "default_pool_size = " + poolSize,
                DatabasesPage.find("```ini\n([^`]+)```")));
    lines.addAll(List.of(options));
    if (System.getProperty("user.name").equals("root")) {
      // PgBouncer refuses to run as root.
      lines.add("user = nobody");
    }
    Path settings = Files.write(folder.resolve("pgbouncer.ini"), lines);
    Program command =
        InstalledServers.withLibraries(program.orElseThrow())
            .arguments(settings.toString())
            .log(folder.resolve("log"));
    String url = "jdbc:postgresql://127.0.0.1:" + port + "/" + database.name();
    PgBouncer started = new PgBouncer(command.start(), url, settings);
    try {
      await().atMost(30, SECONDS).ignoreExceptions().until(() -> started.count("pg_class") > 0);
      return started;
    } catch (RuntimeException failed) {
      started.close();
      throw failed;
    }
  }

  /** Returns the URL for clients other than a node, which do not detect the pooler. */
  public String plainUrl() {
    return url + "?prepareThreshold=0";
  }

  private long count(String table) throws SQLException {
    return Sql.count(plainUrl(), table);
  }

  /** Sends the next transactions to another server, without closing the connections of clients. */
  public void redirect(PostgresServer server) throws Exception {
    Files.writeString(
        settings, Files.readString(settings).replaceFirst(" port=\\d+", " port=" + server.port()));
    // PgBouncer may have switched to another user.
    Files.setPosixFilePermissions(
        settings.getParent(), PosixFilePermissions.fromString("rwxr-xr-x"));
    process.signal("HUP");
    await()
        .atMost(60, SECONDS)
        .ignoreExceptions()
        .until(() -> count("pg_database where inet_server_port() = " + server.port()) > 0);
  }

  @Override
  public void close() {
    process.kill();
  }
}
