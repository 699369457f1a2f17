package io.actormesh.consumers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A user application that runs in a separate JVM. Its node binds to free ports. */
final class Application implements AutoCloseable {

  /** A generous timeout for busy machines. It does not slow down passing tests. */
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  static final List<String> ALL_PORTS = List.of("MESH_PORT", "MESH_HTTP_PORT", "MESH_ADMIN_PORT");

  private final Process process;
  private final Path output;

  private Application(Process process, Path output) {
    this.process = process;
    this.output = output;
  }

  /** Runs {@code java} with the given arguments in the project directory. */
  static Application java(MavenProject project, String... arguments) {
    return java(project, ALL_PORTS, arguments);
  }

  /** Runs {@code java} with only the given port variables, each of which is set to 0. */
  static Application java(MavenProject project, List<String> ports, String... arguments) {
    Map<String, String> variables =
        ports.stream().collect(Collectors.toMap(port -> port, port -> "0"));
    return java(project.file("application.log"), variables, List.of(arguments));
  }

  /**
   * Runs {@code java} in the directory of its log, with only the given {@code MESH_*} variables.
   */
  static Application java(Path output, Map<String, String> variables, List<String> arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m"));
    command.addAll(arguments);
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(output.resolveSibling("").toFile())
            .redirectErrorStream(true)
            .redirectOutput(Redirect.to(output.toFile()));
    builder.environment().keySet().removeIf(name -> name.startsWith("MESH_"));
    builder.environment().putAll(variables);
    try {
      return new Application(builder.start(), output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Waits until the output matches the regular expression, and returns the first capturing group.
   */
  String awaitOutput(String regex) {
    Pattern pattern = Pattern.compile(regex);
    await()
        .atMost(TIMEOUT)
        .failFast(
            () -> {
              boolean alive = process.isAlive();
              assertThat(alive || pattern.matcher(output()).find()).as(this::output).isTrue();
            })
        .until(() -> pattern.matcher(output()).find());
    Matcher found = pattern.matcher(output());
    assertThat(found.find()).isTrue();
    return found.group(1);
  }

  /** Sends SIGTERM. */
  void terminate() {
    process.destroy();
  }

  /** Sends a signal, such as {@code STOP}. */
  void signal(String name) throws IOException, InterruptedException {
    assertThat(
            new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).start().waitFor())
        .isZero();
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Waits for the process to exit and returns its exit code. */
  int exitCode() {
    await().atMost(TIMEOUT).until(() -> !process.isAlive());
    return process.exitValue();
  }

  String output() {
    try {
      return Files.readString(output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
