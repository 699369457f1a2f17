package io.actormesh.test;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Locates the executables of the external servers that tests run alongside the nodes. */
public final class InstalledServers {

  private InstalledServers() {}

  /** Returns the directory into which {@code ./test} installs programs and libraries. */
  public static Path cache() {
    return Path.of(
        Optional.ofNullable(System.getenv("XDG_CACHE_HOME"))
            .orElse(System.getProperty("user.home") + "/.cache"),
        "actormesh");
  }

  /**
   * Finds an executable on the {@code PATH} or in the cache into which {@code ./test} installs it.
   *
   * @param folder the directory of the executable, relative to the cache of {@code ./test}
   */
  public static Optional<Path> findExecutable(String name, String folder) {
    return Stream.concat(
            Stream.of(System.getenv("PATH").split(File.pathSeparator, -1)),
            Stream.of(cache().resolve(folder).toString()))
        .map(directory -> Path.of(directory, name))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /**
   * Returns the program of an executable that was extracted from a package. Its {@code
   * LD_LIBRARY_PATH} has the shared libraries that were extracted with it.
   */
  public static Program withLibraries(Path executable) {
    String architecture = System.getProperty("os.arch").replace("amd64", "x86_64");
    Path libraries = executable.resolveSibling("../lib/" + architecture + "-linux-gnu");
    return Program.of(executable).env("LD_LIBRARY_PATH", libraries.toString());
  }
}
