package io.actormesh.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.maven.shared.invoker.DefaultInvocationRequest;
import org.apache.maven.shared.invoker.DefaultInvoker;
import org.apache.maven.shared.invoker.InvocationRequest;
import org.apache.maven.shared.invoker.InvocationResult;
import org.apache.maven.shared.invoker.MavenInvocationException;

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
    StringBuilder output = new StringBuilder();
    InvocationRequest request = new DefaultInvocationRequest();
    request.setBaseDirectory(directory.toFile());
    request.setLocalRepositoryDirectory(BuiltRepository.directory().toFile());
    request.addArgs(List.of(arguments));
    request.setBatchMode(true);
    request.setNoTransferProgress(true);
    request.setMavenOpts("-Xmx512m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
    request.setTimeoutInSeconds(600);
    request.setInputStream(null);
    request.setOutputHandler(line -> output.append(line).append('\n'));
    try {
      InvocationResult result = new DefaultInvoker().execute(request);
      assertThat(result.getExitCode()).as("%s", output).isZero();
      assertThat(result.getExecutionException()).as("%s", output).isNull();
    } catch (MavenInvocationException e) {
      throw new IllegalStateException(e);
    }
    return output.toString();
  }

  /** Resolves a path against the project directory. */
  Path file(String name) {
    return directory.resolve(name);
  }
}
