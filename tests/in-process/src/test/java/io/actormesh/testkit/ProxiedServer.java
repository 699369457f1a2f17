package io.actormesh.testkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** An HTTP service behind the proxy. The last segment of the path selects its behavior. */
final class ProxiedServer implements AutoCloseable {

  /** The request lines that the server has received. */
  final List<String> requests = new CopyOnWriteArrayList<>();

  /** The number of bytes that the endless responses have written. */
  final AtomicLong written = new AtomicLong();

  final AtomicInteger aborted = new AtomicInteger();
  private final Set<String> dropped = ConcurrentHashMap.newKeySet();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpServer server;

  ProxiedServer() throws IOException {
    this(0);
  }

  ProxiedServer(int port) throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.setExecutor(threads);
    server.createContext("/", this::serve);
    server.start();
  }

  int port() {
    return server.getAddress().getPort();
  }

  private void serve(HttpExchange http) throws IOException {
    String target = http.getRequestURI().toString();
    requests.add(http.getRequestMethod() + " " + target);
    String path = http.getRequestURI().getPath();
    try {
      switch (path.substring(path.lastIndexOf('/') + 1)) {
        case "echo" -> echo(http);
        case "count" ->
            reply(
                http,
                200,
                Long.toString(http.getRequestBody().transferTo(OutputStream.nullOutputStream())));
        case "drop-once" -> dropOnce(http, target);
        case "hang" -> new CountDownLatch(1).await();
        case "endless" -> endless(http);
        case "truncated" -> {
          http.sendResponseHeaders(200, 0);
          http.getResponseBody().write(new byte[200_000]);
          throw new IOException("Closes the connection");
        }
        case "teapot" -> {
          http.getResponseHeaders().put("Set-Cookie", List.of("a=1", "b=2"));
          http.getResponseHeaders().add("Content-Type", "text/x-tea; strength=high");
          http.getResponseHeaders().add("Connection", "X-Hop");
          http.getResponseHeaders().add("X-Hop", "1");
          reply(http, 599, "tea");
        }
        default -> {
          StringBuilder seen = new StringBuilder(target).append('\n');
          http.getRequestHeaders()
              .forEach(
                  (name, values) ->
                      seen.append(name.toLowerCase(Locale.ROOT))
                          .append('=')
                          .append(String.join(",", values))
                          .append('\n'));
          reply(http, 200, seen.toString());
        }
      }
      http.close();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private static void reply(HttpExchange http, int status, String body) throws IOException {
    if (http.getRequestMethod().equals("HEAD")) {
      http.getResponseHeaders().add("Content-Length", Integer.toString(body.length()));
      http.sendResponseHeaders(status, -1);
    } else {
      http.sendResponseHeaders(status, body.length());
      http.getResponseBody().write(body.getBytes(ISO_8859_1));
    }
  }

  private static void echo(HttpExchange http) throws IOException {
    byte[] body = http.getRequestBody().readAllBytes();
    http.sendResponseHeaders(200, 0);
    http.getResponseBody().write(body);
  }

  private void dropOnce(HttpExchange http, String target) throws IOException {
    byte[] body = http.getRequestBody().readAllBytes();
    if (dropped.add(target)) {
      throw new IOException("Closes the connection");
    }
    reply(http, 200, new String(body, ISO_8859_1));
  }

  private void endless(HttpExchange http) throws IOException {
    http.sendResponseHeaders(200, 0);
    try {
      while (true) {
        http.getResponseBody().write(new byte[16_384]);
        written.addAndGet(16_384);
      }
    } finally {
      aborted.incrementAndGet();
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
