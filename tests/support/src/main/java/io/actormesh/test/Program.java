package io.actormesh.test;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A builder for the processes that tests start. Every wait for such a process has a timeout.
 *
 * <p>The input and the output are files instead of pipes, so neither the test nor the program can
 * block on them. By default, standard error is merged into standard output.
 */
public final class Program {

  private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(2);

  private final ProcessBuilder builder;
  private Duration timeout = DEFAULT_TIMEOUT;
  private @Nullable String input;
  private @Nullable Redirect log;

  private Program(List<String> command) {
    builder = new ProcessBuilder(new ArrayList<>(command)).redirectErrorStream(true);
  }

  public static Program of(List<String> command) {
    return new Program(command);
  }

  public static Program of(String... command) {
    return of(List.of(command));
  }

  public static Program of(Path executable, String... arguments) {
    return of(executable.toString()).arguments(arguments);
  }

  /** Returns the {@code java} command of the JDK that runs the test. */
  public static Program java(String... arguments) {
    return of(Path.of(System.getProperty("java.home"), "bin", "java"), arguments);
  }

  /** Appends arguments to the command. */
  public Program arguments(String... arguments) {
    return arguments(List.of(arguments));
  }

  /** Appends arguments to the command. */
  public Program arguments(List<String> arguments) {
    builder.command().addAll(arguments);
    return this;
  }

  /** Prepends a command that runs the program, such as {@link NodeNetwork#isolated}. */
  public Program prefix(List<String> command) {
    builder.command().addAll(0, command);
    return this;
  }

  /** Sets the working directory. */
  public Program in(Path directory) {
    builder.directory(directory.toFile());
    return this;
  }

  public Program env(String name, String value) {
    return env(Map.of(name, value));
  }

  public Program env(Map<String, String> variables) {
    builder.environment().putAll(variables);
    return this;
  }

  /** Removes the variables whose names have a prefix, whether inherited or set earlier. */
  public Program withoutEnv(String prefix) {
    builder.environment().keySet().removeIf(name -> name.startsWith(prefix));
    return this;
  }

  /** Prepends a directory to the {@code PATH} that the program sees. */
  public Program prependPath(Path directory) {
    builder
        .environment()
        .merge("PATH", directory.toString(), (path, first) -> first + File.pathSeparator + path);
    return this;
  }

  /** Sets the complete standard input. */
  public Program input(String text) {
    input = text;
    return this;
  }

  /**
   * Sets the timeout of {@link #run}, and of each wait of a {@link RunningProgram}. The default is
   * 2 minutes.
   */
  public Program timeout(Duration timeout) {
    this.timeout = timeout;
    return this;
  }

  /** Writes the output to a file, whose content it replaces, instead of a temporary file. */
  public Program log(Path file) {
    log = Redirect.to(file.toFile());
    return this;
  }

  /** Appends the output to a file. The program's output then includes the earlier content. */
  public Program appendLog(Path file) {
    log = Redirect.appendTo(file.toFile());
    return this;
  }

  /** Captures standard error in {@link Result#errors} instead of the output. */
  public Program separateErrors() {
    builder.redirectErrorStream(false);
    return this;
  }

  /**
   * Runs the program until it exits. Standard input is empty unless {@link #input} has set it.
   *
   * @throws AssertionError if the timeout expires, after stopping the process and its descendants
   */
  public Result run() {
    try (RunningProgram running = start()) {
      running.closeInput();
      return running.awaitExit();
    }
  }

  /** Runs the program, and returns whether it could be started and exited with code 0. */
  public boolean succeeds() {
    try {
      return run().exitCode() == 0;
    } catch (UncheckedIOException notInstalled) {
      return false;
    }
  }

  /**
   * Starts the program, which the caller must close or kill. Standard input stays open unless
   * {@link #input} has set it.
   */
  public RunningProgram start() {
    String command = String.join(" ", builder.command());
    ProgramFile out = log == null ? ProgramFile.temporary("") : ProgramFile.log(log.file());
    ProgramFile errors =
        builder.redirectErrorStream() ? ProgramFile.EMPTY : ProgramFile.temporary("");
    builder.redirectOutput(log == null ? Redirect.appendTo(out.file()) : log);
    builder.redirectError(Redirect.appendTo(errors.file()));
    try (ProgramFile in = input == null ? null : ProgramFile.temporary(input)) {
      if (in != null) {
        builder.redirectInput(in.file());
        command += " with the input:\n" + input;
      }
      return new RunningProgram(builder.start(), command, timeout, out, errors);
    } catch (IOException e) {
      out.close();
      errors.close();
      throw new UncheckedIOException("Failed to start " + command, e);
    }
  }

  /**
   * The outcome of a program that has exited.
   *
   * @param errors standard error, which is empty without {@link Program#separateErrors}
   */
  public record Result(String command, int exitCode, String output, String errors) {

    /** Asserts that the exit code is 0, and returns the output. */
    public String assertSuccess() {
      return assertExitCode(0);
    }

    /** Asserts the exit code, and returns the output. */
    public String assertExitCode(int expected) {
      if (exitCode != expected) {
        throw new AssertionError(
            "Exit code %d (expected: %d) of %s%nOutput:%n%s%s"
                .formatted(exitCode, expected, command, output, errors));
      }
      return output;
    }
  }
}
