package io.actormesh.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * A standalone Maven project that is built in a separate process against {@link BuiltRepository}.
 */
final class MavenProject {

  private final Path directory;

  /**
   * Creates a project for an existing directory.
   *
   * @param directory the directory that contains the pom.xml. It must be outside this repository,
   *     or Maven would apply the repository's {@code .mvn} settings.
   */
  MavenProject(Path directory) {
    this.directory = directory;
  }

  /**
   * Copies a project from {@code src/test/projects}, and replaces {@code @actormesh.version@} in
   * its POM with the version of this build.
   */
  static MavenProject copy(String name, Path directory) {
    return copy(Path.of("src/test/projects", name), directory)
        .replace("pom.xml", "@actormesh.version@", BuiltRepository.version());
  }

  /** Copies a project without its build output. */
  static MavenProject copy(Path source, Path directory) {
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file :
          files
              .filter(
                  each -> Files.isRegularFile(each) && !each.startsWith(source.resolve("target")))
              .toList()) {
        Path copy = directory.resolve(source.relativize(file).toString());
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new MavenProject(directory);
  }

  /** Replaces text in a file of the project. Fails if the file does not contain the text. */
  MavenProject replace(String file, String text, String replacement) {
    Path path = directory.resolve(file);
    try {
      String before = Files.readString(path);
      assertThat(before).contains(text);
      Files.writeString(path, before.replace(text, replacement));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return this;
  }

  /**
   * Runs Maven with the given goals and options, asserts that the build succeeds, and returns its
   * output.
   */
  String build(String... arguments) {
    String home = System.getProperty("maven.home");
    return Program.of(home == null ? "mvn" : Path.of(home, "bin", "mvn").toString())
        .arguments(
            "-B", "--no-transfer-progress", "-Dmaven.repo.local=" + BuiltRepository.directory())
        .arguments(arguments)
        .in(directory)
        .env("MAVEN_OPTS", "-Xmx512m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC")
        .timeout(Duration.ofMinutes(10))
        .run()
        .assertSuccess();
  }

  /** Resolves a path against the project directory. */
  Path file(String name) {
    return directory.resolve(name);
  }
}
