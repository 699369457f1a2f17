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
import java.util.Set;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * An earlier release, which a test obtains with {@link UsesRelease}. It is built from its own POMs,
 * so its nodes run with the dependency versions that they were released with.
 */
public final class EarlierRelease {

  /**
   * The releases that by default fail the calls in flight to a node that is silent for one second,
   * which happens when several JVMs start on two cores.
   */
  private static final Set<String> SHORT_LINK_TIMEOUT = Set.of("d3ca69f", "74b6f80b", "ad6db57e");

  private final String commit;
  private final Path folder;

  EarlierRelease(String commit) {
    this.commit = commit;
    this.folder = cache().resolve(commit);
  }

  /** Returns the directory that has a folder for each release that has been built. */
  static Path cache() {
    return InstalledServers.cache().resolve("releases");
  }

  public String commit() {
    return commit;
  }

  /** Returns the root of this release's source tree, which tests must not change. */
  public Path sources() {
    return folder.resolve("source");
  }

  boolean isBuilt() {
    return Files.isDirectory(folder.resolve("lib"));
  }

  /**
   * Compiles programs from the sources of this release, and returns the JVM options that run them.
   *
   * @param programs the simple names of multi-JVM test classes at that commit
   */
  public String[] jvmOptions(String... programs) {
    Path module = folder.resolve("source/tests/multi-jvm");
    Path sources =
        (Files.isDirectory(module) ? module : folder.resolve("source/integration-tests"))
            .resolve("src/test/java/io/actormesh/it");
    return options(Stream.of(programs).map(name -> sources.resolve(name + ".java")).toList());
  }

  /**
   * Compiles test classes of the current module against this release, and returns the JVM options
   * that run them.
   */
  public String[] jvmOptionsFor(Class<?>... programs) {
    return options(
        Stream.of(programs)
            .map(type -> Path.of("src/test/java", type.getName().replace('.', '/') + ".java"))
            .toList());
  }

  private String[] options(List<Path> sources) {
    List<String> options = new ArrayList<>(List.of("-cp", compile(sources)));
    // A release has no class data sharing archive. Without bytecode verification, its nodes need a
    // fifth less CPU time to start.
    options.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"));
    if (SHORT_LINK_TIMEOUT.contains(commit)) {
      options.add("-Dactormesh.link.dead-after=15s");
    }
    return options.toArray(String[]::new);
  }

  /** Returns a class path with the compiled sources and this release. */
  private String compile(List<Path> sources) {
    try (Stream<Path> files = Files.list(folder.resolve("lib"))) {
      String release = files.map(Path::toString).sorted().collect(joining(File.pathSeparator));
      Path classes =
          Files.createTempDirectory(Path.of("target"), "release-" + commit + "-").toAbsolutePath();
      List<String> arguments =
          new ArrayList<>(
              List.of("-parameters", "-proc:none", "-cp", release, "-d", classes.toString()));
      sources.forEach(source -> arguments.add(source.toString()));
      javac(arguments);
      // The first release has no logging configuration for tests.
      Path logging = Path.of("../../tests/support/src/main/resources").toAbsolutePath();
      return String.join(File.pathSeparator, classes.toString(), logging.toString(), release);
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to compile " + sources + " against " + commit, e);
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
