package io.actormesh.test.database;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.InstalledServers;
import io.actormesh.test.Prerequisites;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Runs PostgreSQL's programs in temporary folders. Each folder has a data directory and a log. When
 * the JVM exits or is killed, the servers stop and the folders are deleted. Thread-safe.
 */
public final class PostgresInstallation {

  /**
   * The command prefix that switches to the user {@code nobody}, because PostgreSQL refuses to run
   * as root.
   */
  private static final List<String> AS_NOBODY =
      List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups");

  /**
   * The script that runs a server until a line arrives on standard input. If the input ends
   * instead, the JVM has been killed, and the script also deletes the folder {@code $0}. SIGQUIT
   * stops the server's child processes, whereas SIGKILL would leak them and their shared memory.
   */
  private static final String SUPERVISOR =
      """
      "$@" &
      read -r line
      orphaned=$?
      kill -QUIT $!
      wait
      [ $orphaned = 0 ] || rm -rf "$0"
      """;

  private static @Nullable PostgresInstallation instance;

  private final Path bin;
  private final Path root;
  private final Set<Process> supervisors = ConcurrentHashMap.newKeySet();
  private @Nullable Path template;

  private PostgresInstallation(Path bin, Path root) {
    this.bin = bin;
    this.root = root;
  }

  /** Returns the installation, or skips the test if there is none. */
  public static synchronized PostgresInstallation get() throws IOException {
    if (instance == null) {
      Optional<Path> bin = findBinDirectory();
      Prerequisites.require(bin.isPresent(), "PostgreSQL");
      // The user that runs the servers must own the folder to be able to delete it.
      Path root = Files.createTempDirectory("postgres");
      if (isRoot()) {
        Files.setAttribute(root, "unix:uid", 65534);
      }
      instance = new PostgresInstallation(bin.orElseThrow(), root);
      Runtime.getRuntime().addShutdownHook(new Thread(instance::cleanUp, "postgres-cleanup"));
    }
    return instance;
  }

  private static Optional<Path> findBinDirectory() throws IOException {
    List<Path> candidates = new ArrayList<>();
    for (String directory : System.getenv("PATH").split(File.pathSeparator, -1)) {
      candidates.add(Path.of(directory));
    }
    candidates.add(InstalledServers.cache().resolve("postgresql/bin"));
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

  private static boolean isRoot() {
    return System.getProperty("user.name").equals("root");
  }

  /** Creates a folder without a data directory. */
  Path newFolder() throws IOException {
    Path folder = Files.createTempDirectory(root, "");
    // Make the directory writable for everyone, because the server may run as another user.
    return Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
  }

  /** Creates a folder whose data directory has a new system identifier. */
  Path initialize() throws IOException, InterruptedException {
    Path folder = newFolder();
    run(folder, "initdb", "-D", "data", "-U", "shop", "-A", "trust", "-E", "UTF8", "-N");
    return folder;
  }

  /** Creates a folder with a copy of an initialized data directory, which is faster than initdb. */
  synchronized Path copyTemplate() throws IOException, InterruptedException {
    if (template == null) {
      template = initialize();
    }
    Path folder = newFolder();
    awaitSuccess(folder, List.of("cp", "-Rp", template.resolve("data").toString(), "data"));
    return folder;
  }

  /** Runs one of PostgreSQL's programs in a folder, and asserts that it succeeds. */
  public void run(Path folder, String program, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(bin.resolve(program).toString()));
    command.addAll(List.of(arguments));
    awaitSuccess(folder, command);
  }

  /** Runs shell commands as the user {@code shop} of a server, and asserts that all succeed. */
  public void runScript(Path folder, int port, String script)
      throws IOException, InterruptedException {
    String environment =
        "export PATH=\"$0:$PATH\" PGHOST=127.0.0.1 PGUSER=shop PGPORT=" + port + "\n";
    awaitSuccess(folder, List.of("sh", "-ec", environment + script, bin.toString()));
  }

  /** Starts the server of a folder, and returns the process to pass to {@link #stop}. */
  public Process startServer(Path folder, List<String> options) throws IOException {
    List<String> command = new ArrayList<>(List.of("sh", "-c", SUPERVISOR, root.toString()));
    command.addAll(List.of(bin.resolve("postgres").toString(), "-D", "data"));
    command.addAll(options);
    Process supervisor = start(folder, command);
    supervisors.add(supervisor);
    return supervisor;
  }

  /** Stops a server without a clean shutdown, and waits until it has exited. */
  public void stop(Process supervisor) throws IOException, InterruptedException {
    if (supervisors.remove(supervisor) && supervisor.isAlive()) {
      supervisor.getOutputStream().write('\n');
      supervisor.getOutputStream().close();
    }
    assertThat(supervisor.waitFor(30, SECONDS)).as("PostgreSQL has stopped").isTrue();
  }

  public static String log(Path folder) throws IOException {
    return Files.readString(folder.resolve("log"));
  }

  static void delete(Path folder) throws IOException, InterruptedException {
    Process rm = new ProcessBuilder("rm", "-rf", folder.toString()).start();
    assertThat(rm.waitFor(120, SECONDS)).as("%s has been deleted", folder).isTrue();
  }

  private static void awaitSuccess(Path folder, List<String> command)
      throws IOException, InterruptedException {
    Process process = start(folder, command);
    try {
      assertThat(process.waitFor(120, SECONDS)).as("%s has ended", command).isTrue();
      assertThat(process.exitValue()).as("%s: %s", command, log(folder)).isZero();
    } finally {
      process.destroy();
    }
  }

  private static Process start(Path folder, List<String> command) throws IOException {
    List<String> complete = new ArrayList<>(isRoot() ? AS_NOBODY : List.of());
    complete.addAll(command);
    return new ProcessBuilder(complete)
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(Redirect.appendTo(folder.resolve("log").toFile()))
        .start();
  }

  private void cleanUp() {
    try {
      for (Process supervisor : supervisors) {
        stop(supervisor);
      }
      delete(root);
    } catch (IOException | InterruptedException failed) {
      throw new AssertionError("Failed to stop the PostgreSQL servers in " + root, failed);
    }
  }
}
