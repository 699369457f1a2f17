package io.actormesh.it.workloads;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/** The target of all jobs, with one path for each lane. It records every request. Thread-safe. */
final class Receiver implements AutoCloseable {
  static final String FLOODED = "flooded";
  static final String HANGING = "hanging";
  static final String FAILING = "failing";
  static final String QUIET = "quiet";

  /** The header with the start of a request's attempt, in milliseconds since the epoch. */
  static final String STARTED = "Attempt-Started";

  /** The time for which a request of the flooded lane stays in flight. */
  private static final long WORK_MILLIS = 20;

  /**
   * A request, with the process ID of its node and the time at which its attempt {@link #STARTED}.
   * The limits of a lane apply to that time, and a busy node can take seconds to send the request.
   */
  record Request(String path, String job, String key, long pid, long millis, boolean accepted) {}

  private final HttpServer server;
  private final ScheduledExecutorService responses = Executors.newSingleThreadScheduledExecutor();
  private final List<Request> requests = new ArrayList<>();
  private final Map<String, Integer> inFlight = new HashMap<>();
  private final Map<String, Integer> maxInFlight = new HashMap<>();
  private boolean repaired;

  Receiver() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 256);
    server.createContext("/", this::handle);
    server.start();
  }

  String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  /** Accepts all later requests of the hanging and the failing lane. */
  synchronized void repair() {
    repaired = true;
  }

  synchronized List<Request> requests(String path) {
    return requests.stream().filter(request -> request.path().equals(path)).toList();
  }

  synchronized List<Request> requests() {
    return List.copyOf(requests);
  }

  /** Returns the jobs that have been accepted at least once. */
  List<String> accepted(String path) {
    return requests(path).stream().filter(Request::accepted).map(Request::job).distinct().toList();
  }

  synchronized int maxInFlight(String path) {
    return maxInFlight.getOrDefault(path, 0);
  }

  private synchronized void handle(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath().substring(1);
    String job = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    String key = String.valueOf(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
    boolean accepted = repaired || !(path.equals(HANGING) || path.equals(FAILING));
    long pid = Long.parseLong(exchange.getRequestHeaders().getFirst(Partner.PID));
    long millis = Long.parseLong(exchange.getRequestHeaders().getFirst(STARTED));
    requests.add(new Request(path, job, key, pid, millis, accepted));
    if (accepted || path.equals(FAILING)) {
      maxInFlight.merge(path, inFlight.merge(path, 1, Integer::sum), Math::max);
      var unused =
          responses.schedule(
              () -> respond(exchange, path, accepted ? 204 : 500),
              path.equals(FLOODED) ? WORK_MILLIS : 0,
              MILLISECONDS);
    }
  }

  private synchronized boolean respond(HttpExchange exchange, String path, int status)
      throws IOException {
    inFlight.merge(path, -1, Integer::sum);
    try (exchange) {
      exchange.sendResponseHeaders(status, -1);
    }
    return true;
  }

  @Override
  public void close() {
    server.stop(0);
    responses.shutdownNow();
  }
}
