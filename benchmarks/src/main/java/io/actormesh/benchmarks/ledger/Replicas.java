package io.actormesh.benchmarks.ledger;

import io.actormesh.benchmarks.calls.ProcessMeter;
import io.actormesh.benchmarks.calls.Wakeups;
import io.actormesh.benchmarks.durable.EventStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The two JVMs of a contender. */
public final class Replicas implements AutoCloseable {
  /** A name for the loopback address, which the {@code prod} profile would reject. */
  public static final String HOST = "ledger.test";

  private static final long START_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(120);

  private final List<Process> processes = new ArrayList<>();
  private final List<Integer> httpPorts = new ArrayList<>();

  private Replicas() {}

  /**
   * Starts both JVMs concurrently, and waits until they are ready. Their logs go to a directory.
   */
  static Replicas start(
      Contender contender, EventStore database, List<String> options, Path directory)
      throws IOException, InterruptedException {
    Path hosts =
        Files.writeString(
            directory.resolve("hosts"),
            "127.0.0.1 " + HOST + " localhost " + InetAddress.getLocalHost().getHostName() + "\n");
    Replicas replicas = new Replicas();
    Runtime.getRuntime().addShutdownHook(new Thread(replicas::close));
    List<Integer> free = freePorts(8);
    List<List<Integer>> ports = List.of(free.subList(0, 4), free.subList(4, 8));
    for (List<Integer> own : ports) {
      List<String> command =
          new ArrayList<>(
              List.of(
                  ProcessHandle.current().info().command().orElse("java"),
                  "-Xmx384m",
                  "-XX:+UseG1GC",
                  "-Djdk.net.hosts.file=" + hosts));
      command.addAll(options);
      command.addAll(contender.arguments(database, own, directory));
      Path log = directory.resolve(contender + "-" + (replicas.processes.size() + 1) + ".log");
      replicas.processes.add(
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start());
      replicas.httpPorts.add(own.get(0));
    }
    for (List<Integer> own : ports) {
      replicas.awaitSuccess(contender.readinessUrl(own), directory);
    }
    replicas.awaitSuccess("http://127.0.0.1:" + free.get(0) + "/accounts/1", directory);
    return replicas;
  }

  private void awaitSuccess(String url, Path logs) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + START_TIMEOUT_NANOS;
    while (true) {
      URLConnection connection = URI.create(url).toURL().openConnection();
      connection.setRequestProperty("Accept", "application/json");
      connection.setReadTimeout(10_000);
      try {
        connection.getInputStream().close();
        return;
      } catch (IOException notReady) {
        if (!processes.stream().allMatch(Process::isAlive) || System.nanoTime() - deadline > 0) {
          throw new IOException(
              "The replicas did not become ready. Their logs are in " + logs, notReady);
        }
        Thread.sleep(200);
      }
    }
  }

  /** Returns free ports. The JVMs start concurrently, so they cannot report their ports. */
  public static List<Integer> freePorts(int count) throws IOException {
    Set<Integer> ports = new LinkedHashSet<>();
    while (ports.size() < count) {
      try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        ports.add(socket.getLocalPort());
      }
    }
    return List.copyOf(ports);
  }

  List<Integer> httpPorts() {
    return List.copyOf(httpPorts);
  }

  /** Sends SIGTERM to the first JVM, which receives no further requests. */
  void drainFirst() {
    processes.get(0).destroy();
    httpPorts.remove(0);
  }

  @Override
  public void close() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }

  Wakeups wakeups() {
    return Wakeups.of(processes.stream().filter(Process::isAlive).map(Process::pid).toList());
  }

  /** Returns the CPU time of the running JVMs, including their JIT compilers. */
  double cpuSeconds() {
    return processes.stream().filter(Process::isAlive).mapToDouble(ProcessMeter::cpuSeconds).sum();
  }
}
