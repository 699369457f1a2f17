package io.actormesh.consumers;

import io.actormesh.test.Program;
import io.actormesh.test.RunningProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A user application that runs in a separate JVM. Its node binds to free ports. */
final class Application implements AutoCloseable {

  /** A generous timeout for busy machines. It does not slow down passing tests. */
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  static final List<String> ALL_PORTS = List.of("MESH_PORT", "MESH_HTTP_PORT", "MESH_ADMIN_PORT");

  private final RunningProgram process;

  private Application(RunningProgram process) {
    this.process = process;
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
    return new Application(
        Program.java("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m")
            .arguments(arguments)
            .in(output.resolveSibling(""))
            .log(output)
            .withoutEnv("MESH_")
            .env(variables)
            .timeout(TIMEOUT)
            .start());
  }

  /**
   * Waits until the output matches the regular expression, and returns the first capturing group.
   */
  String awaitOutput(String regex) {
    return process.awaitOutput(regex).group(1);
  }

  /** Sends SIGTERM. */
  void terminate() {
    signal("TERM");
  }

  /** Sends a signal, such as {@code STOP}. */
  void signal(String name) {
    process.signal(name);
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Waits for the process to exit and returns its exit code. */
  int exitCode() {
    return process.awaitExit().exitCode();
  }

  String output() {
    return process.output();
  }

  @Override
  public void close() {
    process.kill();
  }
}
