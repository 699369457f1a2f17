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
 * The class paths of earlier releases. {@code ./test --all} builds each release from its own POMs,
 * so its nodes run with the dependency versions that they were released with. A release that has
 * not been built is a missing {@linkplain Prerequisites prerequisite}.
 */
public final class EarlierRelease {

  /**
   * A JVM option for the nodes of earlier releases. By default, they fail the calls in flight to a
   * node that is silent for one second, which happens when several JVMs start on two cores.
   */
  public static final String LONG_LINK_TIMEOUT = "-Dactormesh.link.dead-after=15s";

  private EarlierRelease() {}

  /**
   * Compiles programs from the sources of a release, and returns a class path with both.
   *
   * @param programs the simple names of integration test classes at that commit
   */
  public static String classPath(String commit, String... programs) {
    Path sources = folder(commit).resolve("source/integration-tests/src/test/java/io/actormesh/it");
    return compile(
        commit, Stream.of(programs).map(name -> sources.resolve(name + ".java")).toList());
  }

  /**
   * Compiles test classes of the current module against a release, and returns a class path with
   * both.
   */
  public static String classPathWith(String commit, List<Class<?>> programs) {
    return compile(
        commit,
        programs.stream()
            .map(type -> Path.of("src/test/java", type.getName().replace('.', '/') + ".java"))
            .toList());
  }

  private static Path folder(String commit) {
    return InstalledServers.cache().resolve("releases").resolve(commit);
  }

  private static String compile(String commit, List<Path> sources) {
    Path jars = folder(commit).resolve("lib");
    Prerequisites.require(
        Files.isDirectory(jars),
        "release " + commit + ", which ./test --all builds from the Git history");
    try (Stream<Path> files = Files.list(jars)) {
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
