package io.actormesh.samples.pipeline;

import static java.util.concurrent.TimeUnit.SECONDS;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.function.ObjIntConsumer;

/** An HTTP server outside the mesh, which accepts {@code POST /<node>/<job>}. */
final class Partner implements AutoCloseable {

  private final HttpServer server;

  /**
   * Starts the server on the loopback interface.
   *
   * @param recorder receives the node's name and the job's number for each call
   */
  Partner(int port, ObjIntConsumer<String> recorder) throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String[] path = exchange.getRequestURI().getPath().split("/", -1);
            boolean valid = path.length == 3 && path[2].matches("\\d{1,9}");
            if (valid) {
              recorder.accept(path[1], Integer.parseInt(path[2]));
            }
            exchange.sendResponseHeaders(valid ? 204 : 404, -1);
          }
        });
    server.start();
  }

  /** Starts a partner that prints the number of calls from each node once per second. */
  static void run(int port) throws IOException {
    Map<String, Integer> calls = new TreeMap<>();
    Partner partner =
        new Partner(
            port,
            (node, job) -> {
              synchronized (calls) {
                calls.merge(node, 1, Integer::sum);
              }
            });
    System.out.println("Listening on " + partner.uri());
    Runnable report =
        () -> {
          synchronized (calls) {
            int total = calls.values().stream().mapToInt(Integer::intValue).sum();
            System.out.printf("%3d calls per second %s%n", total, calls);
            calls.clear();
          }
        };
    var unused =
        Executors.newSingleThreadScheduledExecutor().scheduleAtFixedRate(report, 1, 1, SECONDS);
  }

  URI uri() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
