package io.actormesh.demo;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * A client that continuously reads the catalog through every node and does not back off when it is
 * rate-limited.
 */
final class Crawler implements AutoCloseable {

  /** The value of the {@code User-Agent} header. */
  static final String NAME = "crawler";

  private static final Duration INTERVAL = Duration.ofMillis(40);

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<Visit> visits = new CopyOnWriteArrayList<>();
  private final List<Thread> threads;

  Crawler(List<Node> nodes) {
    threads = nodes.stream().map(node -> new Thread(() -> read(node), "crawler")).toList();
    threads.forEach(thread -> thread.setDaemon(true));
    threads.forEach(Thread::start);
  }

  /** Returns the results of all requests so far. */
  Visits visits() {
    return new Visits(visits);
  }

  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
  }

  private void read(Node node) {
    HttpRequest request =
        HttpRequest.newBuilder(node.http().resolve("/catalog"))
            .timeout(ShopRequest.TIMEOUT)
            .header("User-Agent", NAME)
            .build();
    try {
      while (true) {
        long sent = System.nanoTime();
        visits.add(new Visit(node.name(), status(request), System.nanoTime()));
        TimeUnit.NANOSECONDS.sleep(sent + INTERVAL.toNanos() - System.nanoTime());
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private int status(HttpRequest request) throws InterruptedException {
    try {
      return http.send(request, BodyHandlers.discarding()).statusCode();
    } catch (IOException noResponse) {
      return 0;
    }
  }

  /**
   * The result of one request.
   *
   * @param status the HTTP status code, or 0 if no response arrived
   */
  record Visit(String node, int status, long endNanos) {}
}
