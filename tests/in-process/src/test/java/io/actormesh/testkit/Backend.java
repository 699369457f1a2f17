package io.actormesh.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** An HTTP server that stands in for an instance of an external service. */
final class Backend implements AutoCloseable {

  final AtomicInteger requests = new AtomicInteger();
  final AtomicInteger mirrored = new AtomicInteger();
  volatile int status = 200;
  volatile int healthStatus = 200;

  private final String name;
  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final CountDownLatch closed = new CountDownLatch(1);

  Backend(String name) {
    this(name, 0);
  }

  Backend(String name, int port) {
    this.name = name;
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.setExecutor(threads);
    server.createContext("/", this::handle);
    server.start();
  }

  String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  /** Returns the element of the {@code endpoints} setting, with the name as the version. */
  String endpoint() {
    return "{ address = \"" + address() + "\", version = " + name + " }";
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      String path = exchange.getRequestURI().toString();
      if (path.equals("/health")) {
        exchange.sendResponseHeaders(healthStatus, -1);
        return;
      }
      (exchange.getRequestHeaders().containsKey("mesh-mirror") ? mirrored : requests)
          .incrementAndGet();
      if (path.equals("/drop")) {
        return;
      }
      if (path.equals("/slow")) {
        awaitClose();
      }
      exchange.getResponseHeaders().set("x-name", name);
      exchange
          .getResponseHeaders()
          .set("x-trace", String.valueOf(exchange.getRequestHeaders().getFirst("traceparent")));
      String text = exchange.getRequestMethod() + " " + path + " " + body;
      byte[] bytes = path.equals("/large") ? new byte[2048] : text.getBytes(UTF_8);
      exchange.sendResponseHeaders(path.startsWith("/missing") ? 404 : status, bytes.length);
      if (path.equals("/slow-body")) {
        exchange.getResponseBody().flush();
        awaitClose();
      }
      exchange.getResponseBody().write(bytes);
    }
  }

  private void awaitClose() {
    try {
      var unused = closed.await(60, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    closed.countDown();
    server.stop(0);
    threads.shutdownNow();
  }
}
