package io.actormesh.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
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
  private static final Pattern READY =
      Pattern.compile("is ready: cluster \\S+:(\\d+), .*http (\\d+), admin (\\d+)");
  private static final int TIMEOUT_SECONDS = 300;

  private final Map<String, String> ports = new HashMap<>();
  private final List<Process> nodes = new ArrayList<>();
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
    return run(commands, Duration.ofSeconds(TIMEOUT_SECONDS));
  }

  String run(String commands, Duration timeout) throws Exception {
    Path out = Files.createTempFile("out", null);
    Path directoryFile = Files.createTempFile("end", null);
    String script = "set -e\n" + withRealPorts(commands) + "\npwd >" + directoryFile;
    Process process = process(script, out.toFile()).start();
    try {
      assertThat(process.waitFor(timeout.toSeconds(), TimeUnit.SECONDS))
          .as(() -> "commands complete in time: " + commands + "\n" + Page.read(out))
          .isTrue();
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
    assertThat(process.exitValue()).as(commands + "\n" + Files.readString(out)).isZero();
    folder = Path.of(Files.readString(directoryFile).strip());
    return Files.readString(out);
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
  void start(String command) throws Exception {
    Map<String, String> documentedPorts = new HashMap<>(DEFAULT_PORTS);
    PORT.matcher(command)
        .results()
        .forEach(port -> documentedPorts.put(port.group(1), port.group(2)));
    String onFreePorts = withRealPorts(PORT.matcher(command).replaceAll("$1=0")).strip();
    Path log = Files.createTempFile("node", ".log");
    Process node = process("exec env " + onFreePorts, log.toFile()).start();
    nodes.add(node);
    Matcher ready = READY.matcher("");
    for (int i = 0; i < 10 * TIMEOUT_SECONDS && node.isAlive() && !ready.find(); i++) {
      node.waitFor(100, TimeUnit.MILLISECONDS);
      ready.reset(Files.readString(log));
    }
    assertThat(ready.reset(Files.readString(log)).find()).as(Files.readString(log)).isTrue();
    ports.put(documentedPorts.get("MESH_PORT"), ready.group(1));
    ports.put(documentedPorts.get("MESH_HTTP_PORT"), ready.group(2));
    ports.put(documentedPorts.get("MESH_ADMIN_PORT"), ready.group(3));
  }

  /** Sends SIGTERM to the most recently started node, and returns its exit code. */
  int stopLastNode() throws InterruptedException {
    Process node = nodes.remove(nodes.size() - 1);
    node.destroy();
    assertThat(node.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
    return node.exitValue();
  }

  @Override
  public void close() {
    nodes.forEach(Process::destroyForcibly);
  }

  private String withRealPorts(String commands) {
    String real = commands;
    for (Map.Entry<String, String> port : ports.entrySet()) {
      real = real.replaceAll(":" + port.getKey() + "\\b", ":" + port.getValue());
    }
    return real;
  }

  private ProcessBuilder process(String script, File out) {
    ProcessBuilder process = new ProcessBuilder("bash", "-c", script);
    process.directory(folder.toFile()).redirectErrorStream(true).redirectOutput(out);
    Map<String, String> environment = process.environment();
    environment.keySet().removeIf(variable -> variable.startsWith("MESH_"));
    DEFAULT_PORTS.keySet().forEach(port -> environment.put(port, "0"));
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    environment.put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
    environment.put("MAVEN_OPTS", "-Dmaven.repo.local=" + BuiltRepository.directory());
    String maven = System.getProperty("maven.home");
    if (maven != null) {
      environment.merge("PATH", maven + "/bin", (path, bin) -> bin + File.pathSeparator + path);
    }
    return process;
  }
}
