package io.actormesh.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.Program;
import io.actormesh.test.RunningProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A shell that runs the code blocks of a page as a reader would, and tracks the working directory.
 * Nodes bind to free ports, which are substituted for the ports that the page names.
 */
final class Terminal implements AutoCloseable {
  private static final Pattern PORT = Pattern.compile("\\b(MESH_(?:HTTP_|ADMIN_)?PORT)=(\\d+)");
  private static final Pattern EXCHANGE = Pattern.compile("(?m)^\\$ (.*)\\n((?:[^$].*\\n)*)");
  private static final Map<String, String> DEFAULT_PORTS =
      Map.of("MESH_PORT", "7355", "MESH_HTTP_PORT", "8080", "MESH_ADMIN_PORT", "7626");
  private static final String READY = "is ready: cluster \\S+:(\\d+), .*http (\\d+), admin (\\d+)";
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final Map<String, String> ports = new HashMap<>();
  private final List<RunningProgram> nodes = new ArrayList<>();
  private Path folder;

  Terminal(Path folder) {
    this.folder = folder;
  }

  Path folder() {
    return folder;
  }

  /**
   * Runs commands to completion and returns their output. Their final working directory is used for
   * subsequent commands.
   */
  String run(String commands) throws Exception {
    return run(commands, TIMEOUT);
  }

  String run(String commands, Duration timeout) throws Exception {
    Path directoryFile = Files.createTempFile("end", null);
    String script = "set -e\n" + withRealPorts(commands) + "\npwd >" + directoryFile;
    String output = bash(script).timeout(timeout).run().assertSuccess();
    folder = Path.of(Files.readString(directoryFile).strip());
    return output;
  }

  /**
   * Runs each line that starts with {@code $} as a command, and compares the command's output with
   * the lines that follow it in the block.
   */
  void verifySession(String block) throws Exception {
    for (MatchResult exchange : EXCHANGE.matcher(block).results().toList()) {
      assertThat(run(exchange.group(1)).strip()).isEqualTo(exchange.group(2).strip());
    }
  }

  /** Starts a node and waits until it logs that it is ready. */
  void start(String command) {
    Map<String, String> documentedPorts = new HashMap<>(DEFAULT_PORTS);
    PORT.matcher(command)
        .results()
        .forEach(port -> documentedPorts.put(port.group(1), port.group(2)));
    String onFreePorts = withRealPorts(PORT.matcher(command).replaceAll("$1=0")).strip();
    RunningProgram node = bash("exec env " + onFreePorts).timeout(TIMEOUT).start();
    nodes.add(node);
    MatchResult ready = node.awaitOutput(READY);
    ports.put(documentedPorts.get("MESH_PORT"), ready.group(1));
    ports.put(documentedPorts.get("MESH_HTTP_PORT"), ready.group(2));
    ports.put(documentedPorts.get("MESH_ADMIN_PORT"), ready.group(3));
  }

  /** Sends SIGTERM to the most recently started node, and returns its exit code. */
  int stopLastNode() {
    try (RunningProgram node = nodes.remove(nodes.size() - 1)) {
      node.signal("TERM");
      return node.awaitExit().exitCode();
    }
  }

  @Override
  public void close() {
    nodes.forEach(RunningProgram::kill);
  }

  private String withRealPorts(String commands) {
    String real = commands;
    for (Map.Entry<String, String> port : ports.entrySet()) {
      real = real.replaceAll(":" + port.getKey() + "\\b", ":" + port.getValue());
    }
    return real;
  }

  private Program bash(String script) {
    Program bash =
        Program.of("bash", "-c", script)
            .in(folder)
            .withoutEnv("MESH_")
            .env("JAVA_HOME", System.getProperty("java.home"))
            .env("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC")
            .env("MAVEN_OPTS", "-Dmaven.repo.local=" + BuiltRepository.directory());
    DEFAULT_PORTS.keySet().forEach(port -> bash.env(port, "0"));
    String maven = System.getProperty("maven.home");
    return maven == null ? bash : bash.prependPath(Path.of(maven, "bin"));
  }
}
