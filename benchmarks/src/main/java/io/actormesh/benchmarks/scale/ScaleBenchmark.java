package io.actormesh.benchmarks.scale;

import io.actormesh.benchmarks.calls.Backends;
import io.actormesh.benchmarks.calls.ClosedLoop;
import io.actormesh.benchmarks.calls.Comparison;
import io.actormesh.benchmarks.calls.Contender;
import io.actormesh.benchmarks.ingress.HttpServers;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures how the cost of a call grows with the number of nodes, endpoints and services, and the
 * heap usage of an endpoint, a node and an HTTP connection.
 */
public final class ScaleBenchmark {

  private static final int LINKS = 31;
  private static final int SERVICES = 500;
  private static final int BURST = 64;
  private static final int ENDPOINTS = 10_000;
  private static final int CONNECTIONS = 2_000;

  private ScaleBenchmark() {}

  /**
   * Runs the benchmark. Arguments: warm-up seconds per mesh (default 8), seconds per measurement
   * (default 3), number of rounds (default 3).
   */
  public static void main(String[] arguments) throws Exception {
    double warmUp = arguments.length > 0 ? Double.parseDouble(arguments[0]) : 8;
    double seconds = arguments.length > 1 ? Double.parseDouble(arguments[1]) : 3;
    int rounds = arguments.length > 2 ? Integer.parseInt(arguments[2]) : 3;
    Servers servers = new Servers(LINKS, SERVICES);
    List<Contender> meshes = new ArrayList<>();
    for (int nodes : new int[] {2, 8, 32}) {
      meshes.add(mesh(nodes + " nodes", new SimulatedMesh(servers, nodes - 1, nodes - 1, 1)));
    }
    for (int endpoints : new int[] {16, 1_000}) {
      meshes.add(mesh(endpoints + " endpoints", new SimulatedMesh(servers, 15, endpoints, 1)));
    }
    long before = heap();
    SimulatedMesh large = new SimulatedMesh(servers, 15, ENDPOINTS, 1);
    ClosedLoop.run(large::call, 64, warmUp);
    long perEndpoint = (heap() - before) / ENDPOINTS;
    meshes.add(mesh(ENDPOINTS + " endpoints", large));
    for (int services : new int[] {1, 50}) {
      meshes.add(mesh(services + " services", new SimulatedMesh(servers, 3, 3, services)));
    }
    // Bursts separate the cost of having many services from the cost of switching between them.
    SimulatedMesh wide = new SimulatedMesh(servers, 3, 3, SERVICES);
    meshes.add(mesh(SERVICES + " services", wide));
    meshes.add(
        new Contender(
            SERVICES + " services, bursts", number -> wide.call(number, BURST), List.of()));
    meshes.forEach(mesh -> ClosedLoop.run(mesh.call(), 64, warmUp));
    Comparison comparison = new Comparison(seconds, rounds);
    comparison.measure(meshes, 64, 512);
    comparison.print(meshes.get(0));
    System.out.printf("%nheap per active endpoint: %d bytes%n", perEndpoint);
    measureNodeMemory();
    Runtime.getRuntime().halt(0);
  }

  private static Contender mesh(String name, SimulatedMesh mesh) {
    return new Contender(name, mesh::call, List.of());
  }

  private static long heap() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }

  private static void measureNodeMemory() throws Exception {
    Backends.Running node = Backends.run(HttpServers.class, "local");
    int port = Integer.parseInt(node.readyInfo().split(" ", -1)[0]);
    List<Socket> sockets = new ArrayList<>();
    sockets.add(openConnection(port));
    long idle = liveBytes(node.process().pid());
    for (int i = 0; i < CONNECTIONS; i++) {
      sockets.add(openConnection(port));
    }
    long connected = liveBytes(node.process().pid());
    System.out.printf("heap of an idle node: %d MB%n", idle >> 20);
    System.out.printf(
        "heap per idle HTTP connection: %d bytes%n", (connected - idle) / CONNECTIONS);
    for (Socket socket : sockets) {
      socket.close();
    }
    node.process().destroyForcibly();
  }

  /** Opens a connection and completes one request on it. */
  private static Socket openConnection(int port) throws Exception {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    OutputStream out = socket.getOutputStream();
    out.write(
        "GET /echo?text=a&number=1 HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(StandardCharsets.UTF_8));
    InputStream in = socket.getInputStream();
    if (in.read(new byte[4096]) < 0) {
      throw new IllegalStateException("The node closed the connection without a response");
    }
    return socket;
  }

  /** Returns the total size of the live objects in a JVM, in bytes. */
  private static long liveBytes(long pid) throws Exception {
    Process jcmd = new ProcessBuilder("jcmd", Long.toString(pid), "GC.class_histogram").start();
    String histogram = new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    String total = histogram.substring(histogram.lastIndexOf("Total")).strip();
    return Long.parseLong(total.split("\\s+", -1)[2]);
  }
}
