package io.actormesh.test.database;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.InstalledServers;
import io.actormesh.test.Needs;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import io.actormesh.test.RunningProgram;
import io.actormesh.test.UnusedPorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A real MariaDB server on the loopback interface. It runs from the Debian packages that {@code
 * ./test --all} unpacks.
 */
@Needs("mariadb")
public final class MariaDbServer {

  private final Path folder;
  private final int port;
  private final RunningProgram process;

  private MariaDbServer(Path folder, int port, RunningProgram process) {
    this.folder = folder;
    this.port = port;
    this.process = process;
  }

  /**
   * Starts a server and waits until it accepts connections. Skips the test if MariaDB is not
   * installed.
   */
  public static MariaDbServer start() throws IOException {
    Optional<Path> program = InstalledServers.findExecutable("mariadbd", "mariadb/usr/sbin");
    Prerequisites.require(program.isPresent(), "MariaDB");
    Path folder = Files.createTempDirectory("mariadb");
    int port = UnusedPorts.next();
    Program command =
        InstalledServers.withLibraries(program.orElseThrow())
            .arguments("--no-defaults", "--user=" + System.getProperty("user.name"))
            .arguments("--datadir=" + Files.createDirectory(folder.resolve("data")))
            .arguments("--socket=" + folder.resolve("socket"), "--bind-address=127.0.0.1")
            .arguments("--port=" + port, "--skip-grant-tables", "--innodb-log-file-size=16M")
            // These are Debian's defaults, under which "ann" and "Ann" compare as equal.
            .arguments("--character-set-server=utf8mb4", "--collation-server=utf8mb4_general_ci");
    MariaDbServer server = new MariaDbServer(folder, port, command.start());
    try {
      await()
          .atMost(120, SECONDS)
          .ignoreExceptions()
          .until(() -> Sql.count(server.url(""), "information_schema.schemata") > 0);
      return server;
    } catch (RuntimeException notStarted) {
      server.stop();
      throw new AssertionError(server.process.output(), notStarted);
    }
  }

  /** Creates an empty database and returns its URL. */
  public String createDatabase(String name) throws SQLException {
    Sql.execute(url(""), "create database " + name);
    return url(name);
  }

  private String url(String database) {
    return "jdbc:mariadb://127.0.0.1:" + port + "/" + database;
  }

  public void stop() throws IOException {
    process.kill();
    try (Stream<Path> files = Files.walk(folder)) {
      files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
    }
  }
}
