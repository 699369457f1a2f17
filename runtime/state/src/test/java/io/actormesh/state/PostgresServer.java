package io.actormesh.state;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.Prerequisites;
import io.actormesh.test.UnusedPorts;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A real PostgreSQL server on the loopback interface, with a temporary data directory. */
public final class PostgresServer implements AutoCloseable {

  /**
   * The command prefix that switches to the user {@code nobody}, because PostgreSQL refuses to run
   * as root.
   */
  private static final List<String> AS_NOBODY =
      List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups");

  private final Path bin;
  private final Path folder;
  private final int port;
  private @Nullable Process process;

  private PostgresServer(Path bin, Path folder, int port) {
    this.bin = bin;
    this.folder = folder;
    this.port = port;
  }

  /**
   * Starts a server and waits until it accepts connections. Skips the test if PostgreSQL is not
   * installed.
   */
  public static PostgresServer start() throws IOException, InterruptedException {
    Optional<Path> bin = findBinDirectory();
    Prerequisites.require(bin.isPresent(), "PostgreSQL");
    PostgresServer server = new PostgresServer(bin.orElseThrow(), newFolder(), UnusedPorts.next());
    server.runAndWait(
        "initdb", "-D", server.data(), "-U", "shop", "-A", "trust", "-E", "UTF8", "-N");
    try {
      server.startProcess();
      return server;
    } catch (RuntimeException | Error failed) {
      server.close();
      throw failed;
    }
  }

  /** Starts an asynchronous streaming replica of this server. */
  PostgresServer startStandby() throws IOException, InterruptedException {
    PostgresServer standby = new PostgresServer(bin, newFolder(), UnusedPorts.next());
    standby.runAndWait(
        "pg_basebackup",
        "-D",
        standby.data(),
        "-h",
        "127.0.0.1",
        "-p",
        Integer.toString(port),
        "-U",
        "shop",
        "--write-recovery-conf",
        "--checkpoint=fast",
        "--no-sync");
    standby.startProcess();
    return standby;
  }

  /** Starts a new server and copies this database into it with pg_dump and pg_restore. */
  public PostgresServer dumpAndRestore() throws IOException, InterruptedException {
    String dump = folder.resolve("dump").toString();
    runAndWait("pg_dump", "--format=custom", "--no-sync", "--file=" + dump, "--dbname=" + uri());
    PostgresServer restored = start();
    try {
      restored.runAndWait("pg_restore", "--exit-on-error", "--dbname=" + restored.uri(), dump);
      return restored;
    } catch (IOException | InterruptedException | RuntimeException | Error failed) {
      restored.close();
      throw failed;
    }
  }

  private String uri() {
    return "postgresql://shop@127.0.0.1:" + port + "/postgres";
  }

  /** Requires password authentication for the given user. */
  void requirePassword(String user) throws IOException, SQLException {
    Path rules = Path.of(data(), "pg_hba.conf");
    Files.writeString(rules, "host all " + user + " all scram-sha-256\n" + Files.readString(rules));
    execute("select pg_reload_conf()");
  }

  private static Path newFolder() throws IOException {
    Path folder = Files.createTempDirectory("postgres");
    // Make the directory writable for everyone, because the server may run as another user.
    return Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
  }

  private void runAndWait(String program, String... arguments)
      throws IOException, InterruptedException {
    Process started = run(program, arguments);
    assertThat(started.waitFor(120, SECONDS)).isTrue();
    assertThat(started.exitValue()).describedAs(log()).isZero();
  }

  private static Optional<Path> findBinDirectory() throws IOException {
    List<Path> candidates = new ArrayList<>();
    for (String directory : System.getenv("PATH").split(File.pathSeparator, -1)) {
      candidates.add(Path.of(directory));
    }
    candidates.add(Path.of(System.getProperty("user.home"), ".cache/actormesh/postgresql/bin"));
    Path debian = Path.of("/usr/lib/postgresql");
    if (Files.isDirectory(debian)) {
      try (DirectoryStream<Path> versions = Files.newDirectoryStream(debian)) {
        versions.forEach(version -> candidates.add(0, version.resolve("bin")));
      }
    }
    return candidates.stream()
        .filter(directory -> Files.isExecutable(directory.resolve("initdb")))
        .filter(directory -> Files.isExecutable(directory.resolve("postgres")))
        .findFirst();
  }

  private String data() {
    return folder.resolve("data").toString();
  }

  private Process run(String program, String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    if (System.getProperty("user.name").equals("root")) {
      command.addAll(AS_NOBODY);
    }
    command.add(bin.resolve(program).toString());
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command)
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(Redirect.appendTo(folder.resolve("log").toFile()))
        .start();
  }

  /**
   * Starts the server process on the existing data directory and waits until it accepts
   * connections.
   */
  public void startProcess() throws IOException {
    process =
        run(
            "postgres",
            "-D",
            data(),
            "-p",
            Integer.toString(port),
            "-c",
            "listen_addresses=127.0.0.1",
            "-k",
            folder.toString(),
            "-c",
            "max_connections=60");
    await().atMost(120, SECONDS).ignoreExceptions().until(() -> count("pg_database") > 0);
  }

  /** Stops the server without a clean shutdown, to simulate a crash. */
  public void crash() throws InterruptedException {
    Process running = process;
    if (running != null) {
      // SIGQUIT also stops the child processes. SIGKILL would leak them and their shared memory.
      signal(running, "-QUIT");
      assertThat(running.waitFor(30, SECONDS)).isTrue();
      process = null;
    }
  }

  private static void signal(Process running, String signal) throws InterruptedException {
    try {
      Process sent =
          new ProcessBuilder("kill", signal, Long.toString(running.pid())).inheritIO().start();
      assertThat(sent.waitFor(10, SECONDS)).isTrue();
    } catch (IOException notSent) {
      throw new AssertionError(notSent);
    }
  }

  int port() {
    return port;
  }

  public String url() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres";
  }

  /** Returns the node settings that use this server as the state database. */
  String settings() {
    return settings(url());
  }

  /** Returns the node settings that use the given URL as the state database. */
  static String settings(String url) {
    return "actormesh.state { url = \"" + url + "\", user = shop }\n";
  }

  public long count(String table) throws SQLException {
    return Sql.count(url(), table);
  }

  public void execute(String sql) throws SQLException {
    Sql.execute(url(), sql);
  }

  public String log() throws IOException {
    return Files.readString(folder.resolve("log"));
  }

  @Override
  public void close() {
    try {
      crash();
      try (Stream<Path> files = Files.walk(folder)) {
        files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
      }
    } catch (InterruptedException | IOException failed) {
      throw new AssertionError(failed);
    }
  }
}
