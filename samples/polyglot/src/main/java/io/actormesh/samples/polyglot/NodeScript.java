package io.actormesh.samples.polyglot;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A running Node.js program. It inherits {@code NODE_PATH}, which locates the gRPC libraries. */
final class NodeScript implements AutoCloseable {
  private final Process process;
  private final BufferedReader output;

  NodeScript(Path script, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("node", script.toString()));
    command.addAll(List.of(arguments));
    process = new ProcessBuilder(command).redirectErrorStream(true).start();
    output = process.inputReader(UTF_8);
  }

  /** Returns the next line of output, or empty if the program has exited. */
  Optional<String> readLine() throws IOException {
    return Optional.ofNullable(output.readLine());
  }

  boolean succeeded() {
    return process.onExit().join().exitValue() == 0;
  }

  /** Kills the program with SIGKILL. */
  void kill() {
    process.destroyForcibly();
  }

  @Override
  public void close() {
    kill();
  }
}
