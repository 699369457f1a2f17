package io.actormesh.benchmarks.cold;

import io.actormesh.benchmarks.calls.ProcessMeter;
import java.io.IOException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** JVMs that start concurrently. Closing it kills them, as does the exit of this JVM. */
final class Deployment implements AutoCloseable {

  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(120);
  private static final long POLL_MILLIS = 50;

  private final List<Process> processes = new CopyOnWriteArrayList<>();
  private final List<Path> logs = new ArrayList<>();
  private final long startNanos = System.nanoTime();

  Deployment() {
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
  }

  void launch(ProcessBuilder command, Path log) throws IOException {
    logs.add(log);
    processes.add(command.redirectErrorStream(true).redirectOutput(log.toFile()).start());
  }

  /** Repeats a request until it succeeds. */
  void awaitSuccess(String url) throws IOException, InterruptedException {
    while (true) {
      URLConnection connection = URI.create(url).toURL().openConnection();
      connection.setRequestProperty("Accept", "application/json");
      connection.setReadTimeout(10_000);
      try {
        connection.getInputStream().close();
        return;
      } catch (IOException notReady) {
        if (!processes.stream().allMatch(Process::isAlive) || remainingNanos() < 0) {
          throw new IOException("No successful response from " + url + ". See " + logs, notReady);
        }
        Thread.sleep(POLL_MILLIS);
      }
    }
  }

  /** Waits until every JVM has exited with status 0. */
  void awaitExit() throws IOException, InterruptedException {
    for (Process process : processes) {
      if (!process.waitFor(remainingNanos(), TimeUnit.NANOSECONDS) || process.exitValue() != 0) {
        throw new IOException("A JVM did not exit with status 0 within 120 s. See " + logs);
      }
    }
  }

  private long remainingNanos() {
    return TIMEOUT_NANOS - (System.nanoTime() - startNanos);
  }

  double elapsedSeconds() {
    return (System.nanoTime() - startNanos) / 1e9;
  }

  double cpuSeconds() {
    return processes.stream().mapToDouble(ProcessMeter::cpuSeconds).sum();
  }

  double residentMebibytes() {
    return processes.stream().mapToDouble(jvm -> ProcessMeter.residentMebibytes(jvm.pid())).sum();
  }

  @Override
  public void close() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }
}
