package io.actormesh.benchmarks.peers;

import io.actormesh.benchmarks.application.HotelData;
import io.actormesh.benchmarks.application.HttpLoad;
import io.actormesh.benchmarks.calls.ProcessMeter;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The JVMs of one implementation of the hotel search, which are killed when this JVM exits.
 *
 * @param firstResponse the body of the first successful response
 * @param startSeconds the time from the start of the processes until that response
 * @param startCpuSeconds the CPU time of all processes until that response
 */
record Deployment(
    Topology topology,
    List<Process> processes,
    HttpLoad load,
    String firstResponse,
    double startSeconds,
    double startCpuSeconds) {

  private static final int START_TIMEOUT_SECONDS = 120;
  private static final int POLL_MILLIS = 100;

  /** Starts all JVMs concurrently, and waits for a successful response from each ingress. */
  static Deployment start(Topology topology) throws IOException, InterruptedException {
    List<Integer> ports = freePorts();
    long startNanos = System.nanoTime();
    List<Process> processes = new ArrayList<>();
    for (List<String> command : topology.commands(ports.stream().map(String::valueOf).toList())) {
      Process process =
          new ProcessBuilder(command)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
      processes.add(process);
    }
    List<Integer> ingresses = ports.subList(0, topology.ingresses());
    String response = "";
    for (int port : ingresses) {
      response = awaitResponse(port, processes);
    }
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    double cpuSeconds = processes.stream().mapToDouble(ProcessMeter::cpuSeconds).sum();
    return new Deployment(
        topology,
        processes,
        new HttpLoad(ingresses, HotelData.REQUEST_TARGET),
        response,
        seconds,
        cpuSeconds);
  }

  void stop() {
    processes.forEach(Process::destroyForcibly);
  }

  double cpuSeconds() {
    return processes.stream().mapToDouble(ProcessMeter::cpuSeconds).sum();
  }

  double residentMebibytes() {
    return processes.stream()
        .mapToDouble(process -> ProcessMeter.residentMebibytes(process.pid()))
        .sum();
  }

  private static String awaitResponse(int port, List<Process> processes)
      throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + port + HotelData.REQUEST_TARGET);
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_TIMEOUT_SECONDS);
    while (true) {
      URLConnection connection = uri.toURL().openConnection();
      connection.setRequestProperty("Accept", "application/json");
      connection.setReadTimeout(START_TIMEOUT_SECONDS * 1000);
      try (InputStream body = connection.getInputStream()) {
        return new String(body.readAllBytes(), StandardCharsets.UTF_8);
      } catch (IOException notReady) {
        if (!processes.stream().allMatch(Process::isAlive)) {
          throw new IOException("A JVM of the hotel search exited during startup", notReady);
        }
        if (System.nanoTime() - deadline > 0) {
          throw new IOException(
              "Timed out after " + START_TIMEOUT_SECONDS + " s waiting for " + uri, notReady);
        }
        Thread.sleep(POLL_MILLIS);
      }
    }
  }

  /** Returns free ports. The JVMs start concurrently, so they cannot report their ports. */
  private static List<Integer> freePorts() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket first = new ServerSocket(0, 1, loopback);
        ServerSocket second = new ServerSocket(0, 1, loopback);
        ServerSocket third = new ServerSocket(0, 1, loopback);
        ServerSocket fourth = new ServerSocket(0, 1, loopback)) {
      return List.of(
          first.getLocalPort(), second.getLocalPort(), third.getLocalPort(), fourth.getLocalPort());
    }
  }
}
