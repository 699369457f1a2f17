package io.actormesh.test;

import static java.util.stream.Collectors.joining;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * The previous release, which a test obtains with {@link UsesRelease}. It is built from its own
 * POMs, so its nodes run with the dependency versions that they were released with.
 */
public final class EarlierRelease {

  private static final String COMMIT = "da9ce0aca";

  private final Path folder = cache().resolve(COMMIT);

  EarlierRelease() {}

  /** Returns the directory that has a folder for each release that has been built. */
  static Path cache() {
    return InstalledServers.cache().resolve("releases");
  }

  public String commit() {
    return COMMIT;
  }

  /** Returns the root of this release's source tree, which tests must not change. */
  public Path sources() {
    return folder.resolve("source");
  }

  boolean isBuilt() {
    return Files.isDirectory(folder.resolve("lib"));
  }

  /**
   * Compiles test classes of the current module against this release, and returns the JVM options
   * that run them.
   */
  public String[] jvmOptionsFor(Class<?>... programs) {
    List<Path> sources =
        Stream.of(programs)
            .map(type -> Path.of("src/test/java", type.getName().replace('.', '/') + ".java"))
            .toList();
    return new String[] {
      "-cp",
      compile(sources),
      // The release has no class data sharing archive. Without bytecode verification, its nodes
      // need a fifth less CPU time to start.
      "-XX:+UnlockDiagnosticVMOptions",
      "-XX:-BytecodeVerificationRemote"
    };
  }

  /** Returns a class path with the compiled sources and this release. */
  private String compile(List<Path> sources) {
    try (Stream<Path> files = Files.list(folder.resolve("lib"))) {
      String release = files.map(Path::toString).sorted().collect(joining(File.pathSeparator));
      Path classes =
          Files.createTempDirectory(Path.of("target"), "release-" + COMMIT + "-").toAbsolutePath();
      // The sources may also refer to test classes that only the test's own JVM loads.
      String visible = release + File.pathSeparator + System.getProperty("java.class.path");
      List<String> arguments =
          new ArrayList<>(
              List.of("-parameters", "-proc:none", "-cp", visible, "-d", classes.toString()));
      sources.forEach(source -> arguments.add(source.toString()));
      javac(arguments);
      return classes + File.pathSeparator + release;
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to compile " + sources + " against " + COMMIT, e);
    }
  }

  private static void javac(List<String> arguments) throws IOException {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output, true);
    ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
    if (javac.run(writer, writer, arguments.toArray(String[]::new)) != 0) {
      throw new IOException(output.toString());
    }
  }
}
