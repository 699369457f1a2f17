package io.actormesh.demo;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A node of the shop, which runs in its own JVM. It can be restarted after it has exited. */
final class Node {

  private static final List<String> OPTIONS =
      List.of(
          // A fixed heap size and a large initial metaspace avoid full GCs during startup.
          "-Xms256m",
          "-Xmx256m",
          "-XX:MetaspaceSize=128m",
          "-XX:+UseSerialGC",
          // The C2 compiler is disabled because it pays off only after several minutes and competes
          // with the other JVMs for CPU time until then.
          "-XX:TieredStopAtLevel=1",
          // Partitions move one at a time, so the default of 64 would keep these few nodes
          // rebalancing for most of the demo.
          "-Dactormesh.keyed.partitions=12");

  private final String name;
  private final String warehouse;
  private final Path jar;
  private final Path logs;
  private final Path log;
  private final String database;
  private final int clusterPort;
  private final int httpPort;
  private final int adminPort;
  private volatile @Nullable Process process;
  private volatile boolean stopRequested;
  private int earlierLines;
  private boolean closed;

  /**
   * Creates a node without starting it.
   *
   * @param warehouse the label that routes calls to the warehouse on this node
   * @param database the JDBC URL of the database that all nodes share
   */
  Node(String name, String warehouse, Path jar, Path logs, String database, FreePorts ports) {
    this.database = database;
    this.name = name;
    this.warehouse = warehouse;
    this.jar = jar.toAbsolutePath();
    this.logs = logs;
    this.log = logs.resolve(name + ".log");
    this.clusterPort = ports.next();
    this.httpPort = ports.next();
    this.adminPort = ports.next();
  }

  String name() {
    return name;
  }

  String warehouse() {
    return warehouse;
  }

  /** Returns the address through which other nodes join. */
  String seed() {
    return "127.0.0.1:" + clusterPort;
  }

  /** Returns the address of the HTTP ingress. */
  URI http() {
    return URI.create("http://127.0.0.1:" + httpPort);
  }

  URI admin() {
    return URI.create("http://127.0.0.1:" + adminPort);
  }

  /** Starts the node, unless the demo is exiting. */
  void start(String seeds, Map<String, String> extraVariables) {
    Path archive = ClassArchive.of(jar);
    // The class data sharing archive is passed only if it exists, because a missing file would also
    // disable the JDK's default archive.
    start(
        seeds,
        extraVariables,
        Files.exists(archive) ? List.of("-XX:SharedArchiveFile=" + archive) : List.of());
  }

  /** Starts the node with additional JVM options, unless the demo is exiting. */
  synchronized void start(
      String seeds, Map<String, String> extraVariables, List<String> jvmOptions) {
    if (closed) {
      return;
    }
    ProcessBuilder builder = new ProcessBuilder(command(jvmOptions));
    Map<String, String> environment = builder.environment();
    environment.keySet().removeIf(variable -> variable.startsWith("MESH_"));
    environment.putAll(variables(seeds));
    environment.putAll(extraVariables);
    builder
        .directory(logs.toFile())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    earlierLines = process == null ? 0 : logLines().size();
    stopRequested = false;
    try {
      process = builder.start();
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to start " + name + ": " + e.getMessage(), e);
    }
  }

  /** Sends SIGKILL and waits for the process to exit. */
  void kill() {
    stopRequested = true;
    started().destroyForcibly();
    awaitExit(DemoMesh.TIMEOUT);
  }

  /** Sends SIGTERM, which makes the node drain and exit. */
  void terminate() {
    stopRequested = true;
    started().destroy();
  }

  /** Kills the node and prevents further starts. */
  synchronized void close() {
    closed = true;
    if (alive()) {
      kill();
    }
  }

  boolean wasStarted() {
    return process != null;
  }

  boolean alive() {
    Process current = process;
    return current != null && current.isAlive();
  }

  /** Returns whether the process exited unexpectedly. */
  boolean crashed() {
    return wasStarted() && !alive() && !stopRequested;
  }

  /** Returns a description of the exit code and the reason why the process exited. */
  synchronized String exitReason() {
    List<String> lines = logLines();
    return ExitReason.of(started().exitValue(), lines.subList(earlierLines, lines.size()));
  }

  long pid() {
    return started().pid();
  }

  /** Waits for the process to exit, and returns whether it exited within the timeout. */
  boolean awaitExit(Duration timeout) {
    try {
      return started().waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Returns the log lines of this node, including those from before a restart. */
  List<String> logLines() {
    try {
      return Files.readAllLines(log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Process started() {
    return requireNonNull(process, "not started");
  }

  private Map<String, String> variables(String seeds) {
    return Map.of(
        "MESH_NODE",
        name,
        "MESH_VERSION",
        "1.0.0",
        "MESH_LABELS",
        "warehouse=" + warehouse,
        "MESH_PORT",
        Integer.toString(clusterPort),
        "MESH_HTTP_PORT",
        Integer.toString(httpPort),
        "MESH_ADMIN_PORT",
        Integer.toString(adminPort),
        "MESH_SEEDS",
        seeds,
        "MESH_STATE_URL",
        database);
  }

  private List<String> command(List<String> jvmOptions) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(OPTIONS);
    command.addAll(jvmOptions);
    command.add("-jar");
    command.add(jar.toString());
    return command;
  }
}
