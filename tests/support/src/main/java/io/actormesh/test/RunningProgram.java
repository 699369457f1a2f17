package io.actormesh.test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A process that {@link Program#start} has started. A wait that exceeds the program's timeout or is
 * interrupted stops the process and its descendants, and throws an {@link AssertionError}.
 */
public final class RunningProgram implements AutoCloseable {

  private static final Duration GRACE_PERIOD = Duration.ofSeconds(10);
  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private final Process process;
  private final String command;
  private final Duration timeout;
  private final ProgramFile output;
  private final ProgramFile errors;

  RunningProgram(
      Process process, String command, Duration timeout, ProgramFile output, ProgramFile errors) {
    this.process = process;
    this.command = command;
    this.timeout = timeout;
    this.output = output;
    this.errors = errors;
  }

  public long pid() {
    return process.pid();
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** Returns the output so far. */
  public String output() {
    return output.text();
  }

  public void closeInput() {
    closeInput("");
  }

  /** Writes a text to standard input, and closes it. The text must fit into a pipe's buffer. */
  public void closeInput(String text) {
    try (OutputStream in = process.getOutputStream()) {
      if (!text.isEmpty()) {
        in.write(text.getBytes(UTF_8));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits for the first match of a regular expression. Fails if the program exits without one. */
  public MatchResult awaitOutput(String regex) {
    Pattern pattern = Pattern.compile(regex);
    long start = System.nanoTime();
    boolean exited = false;
    while (true) {
      Matcher matcher = pattern.matcher(output());
      if (matcher.find()) {
        return matcher.toMatchResult();
      }
      if (exited) {
        throw stopAndFail("Exit code " + process.exitValue() + " before the output " + regex);
      }
      if (System.nanoTime() - start > timeout.toNanos() || isInterrupted()) {
        throw waitFailed("the output " + regex);
      }
      exited = exitsWithin(POLL_INTERVAL);
    }
  }

  public Program.Result awaitExit() {
    if (!exitsWithin(timeout)) {
      throw waitFailed("the exit");
    }
    return new Program.Result(command, process.exitValue(), output(), errors.text());
  }

  /** Sends a signal, such as {@code TERM} or {@code STOP}, to the process alone. */
  public void signal(String name) {
    Program.of("sh", "-c", "kill -" + name + " " + pid()).run().assertSuccess();
  }

  /** Sends SIGKILL to the process and its descendants, and waits until the process has exited. */
  public void kill() {
    kill(descendants());
  }

  /**
   * Sends SIGTERM to the process and its descendants, and kills those that remain when the process
   * has exited or 10 seconds have passed.
   */
  @Override
  public void close() {
    // The descendants are listed first, because they get another parent when the process exits.
    List<ProcessHandle> descendants = descendants();
    process.destroy();
    descendants.forEach(ProcessHandle::destroy);
    if (!exitsWithin(GRACE_PERIOD)) {
      descendants().forEach(ProcessHandle::destroyForcibly);
    }
    kill(descendants);
  }

  private void kill(List<ProcessHandle> descendants) {
    process.destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
    boolean exited = exitsWithin(KILL_TIMEOUT);
    output.close();
    errors.close();
    if (!exited && !isInterrupted()) {
      throw new AssertionError(
          "Still running " + KILL_TIMEOUT.toSeconds() + " s after SIGKILL: " + command);
    }
  }

  private List<ProcessHandle> descendants() {
    // After the exit, the pid may belong to an unrelated process.
    return isAlive() ? process.descendants().toList() : List.of();
  }

  /** Returns false immediately if the thread is interrupted, and keeps its interrupt status. */
  private boolean exitsWithin(Duration limit) {
    try {
      return process.waitFor(limit.toNanos(), NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static boolean isInterrupted() {
    return Thread.currentThread().isInterrupted();
  }

  private AssertionError waitFailed(String awaited) {
    String cause =
        isInterrupted() ? "Interrupted" : "Timed out after " + timeout.toMillis() + " ms";
    return stopAndFail(cause + " while waiting for " + awaited);
  }

  private AssertionError stopAndFail(String problem) {
    close();
    return new AssertionError(
        "%s of %s%nOutput:%n%s%s".formatted(problem, command, output(), errors.text()));
  }
}
