package io.actormesh.test.database;

import io.actormesh.test.InstalledServers;
import io.actormesh.test.Needs;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import io.actormesh.test.RunningProgram;
import java.io.File;
import java.io.IOException;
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
@Needs("postgresql")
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
  private final Set<RunningProgram> supervisors = ConcurrentHashMap.newKeySet();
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
  Path initialize() throws IOException {
    Path folder = newFolder();
    run(folder, "initdb", "-D", "data", "-U", "shop", "-A", "trust", "-E", "UTF8", "-N");
    return folder;
  }

  /** Creates a folder with a copy of an initialized data directory, which is faster than initdb. */
  synchronized Path copyTemplate() throws IOException {
    if (template == null) {
      template = initialize();
    }
    Path folder = newFolder();
    program(folder, "cp", "-Rp", template.resolve("data").toString(), "data").run().assertSuccess();
    return folder;
  }

  /** Runs one of PostgreSQL's programs in a folder, and asserts that it succeeds. */
  public void run(Path folder, String program, String... arguments) {
    program(folder, bin.resolve(program).toString()).arguments(arguments).run().assertSuccess();
  }

  /** Runs shell commands as the user {@code shop} of a server, and asserts that all succeed. */
  public void runScript(Path folder, int port, String script) {
    String environment =
        "export PATH=\"$0:$PATH\" PGHOST=127.0.0.1 PGUSER=shop PGPORT=" + port + "\n";
    program(folder, "sh", "-ec", environment + script, bin.toString()).run().assertSuccess();
  }

  /** Starts the server of a folder, and returns the process to pass to {@link #stop}. */
  public RunningProgram startServer(Path folder, List<String> options) {
    RunningProgram supervisor =
        program(folder, "sh", "-c", SUPERVISOR, root.toString())
            .arguments(bin.resolve("postgres").toString(), "-D", "data")
            .arguments(options)
            .start();
    supervisors.add(supervisor);
    return supervisor;
  }

  /** Stops a server without a clean shutdown, and waits until it has exited. */
  public void stop(RunningProgram supervisor) {
    if (supervisors.remove(supervisor) && supervisor.isAlive()) {
      supervisor.closeInput("\n");
    }
    supervisor.awaitExit();
  }

  public static String log(Path folder) throws IOException {
    return Files.readString(folder.resolve("log"));
  }

  static void delete(Path folder) {
    Program.of("rm", "-rf", folder.toString()).run();
  }

  private static Program program(Path folder, String... command) {
    return Program.of(command)
        .prefix(isRoot() ? AS_NOBODY : List.of())
        .in(folder)
        .appendLog(folder.resolve("log"));
  }

  private void cleanUp() {
    supervisors.forEach(this::stop);
    delete(root);
  }
}
