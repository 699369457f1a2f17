package io.actormesh.it.workloads;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * A mock of the stock, payment and shipping systems. It applies an operation once per {@code
 * Idempotency-Key}, so a retry with another key appears as a second effect. Thread-safe.
 */
final class Partner implements AutoCloseable {
  /** The header with the process ID of the calling node. */
  static final String PID = "X-Pid";

  record Request(String order, String operation, String key, long pid) {}

  /** The handling of a request. */
  enum Treatment {
    /** The kind of the order determines the response. */
    USUAL,
    /** The request gets 429, and has no effect. */
    REFUSED,
    /** The request takes effect without a response. A repeat gets 409. */
    IN_PROGRESS,
    /** The request is handled as usual, but gets no response. */
    WITHHELD
  }

  private final HttpServer server;
  private final Map<String, List<Request>> requests = new HashMap<>();
  private final Map<String, List<String>> effects = new HashMap<>();
  private final Set<String> appliedKeys = new HashSet<>();
  private final Set<String> approved = new HashSet<>();
  private final Map<String, Function<Request, Treatment>> treatments = new HashMap<>();

  Partner() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 256);
    server.createContext("/", this::handle);
    server.start();
  }

  String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  /** Selects the treatment of an order's later requests for one operation. Others are usual. */
  synchronized void treat(String order, String operation, LongFunction<Treatment> byPid) {
    treatments.put(
        order,
        request ->
            request.operation().equals(operation) ? byPid.apply(request.pid()) : Treatment.USUAL);
  }

  synchronized void treatAllAsUsual() {
    treatments.clear();
  }

  synchronized void onApproved(String order) {
    approved.add(order);
  }

  synchronized List<Request> requests(String order) {
    return List.copyOf(requests.getOrDefault(order, List.of()));
  }

  List<Request> attempts(String order, String operation) {
    return requests(order).stream().filter(each -> each.operation().equals(operation)).toList();
  }

  /** Returns the operations that have taken effect for an order, oldest first. */
  synchronized List<String> effects(String order) {
    return List.copyOf(effects.getOrDefault(order, List.of()));
  }

  private synchronized void handle(HttpExchange exchange) throws IOException {
    Request request =
        new Request(
            new String(exchange.getRequestBody().readAllBytes(), UTF_8),
            exchange.getRequestURI().getPath().substring(1),
            exchange.getRequestHeaders().getOrDefault("Idempotency-Key", List.of("")).get(0),
            Long.parseLong(exchange.getRequestHeaders().getOrDefault(PID, List.of("0")).get(0)));
    requests.computeIfAbsent(request.order(), order -> new ArrayList<>()).add(request);
    Treatment treatment =
        treatments.getOrDefault(request.order(), any -> Treatment.USUAL).apply(request);
    if (treatment == Treatment.IN_PROGRESS && recordEffect(request)) {
      return;
    }
    int status =
        switch (treatment) {
          case USUAL, WITHHELD -> apply(request);
          case REFUSED -> 429;
          case IN_PROGRESS -> 409;
        };
    if (treatment != Treatment.WITHHELD) {
      exchange.sendResponseHeaders(status, -1);
      exchange.close();
    }
  }

  /** Records the effect of a request, and returns false if its key has already had one. */
  @CanIgnoreReturnValue
  private boolean recordEffect(Request request) {
    return appliedKeys.add(request.key())
        && effects
            .computeIfAbsent(request.order(), order -> new ArrayList<>())
            .add(request.operation());
  }

  /** Records the effect of a request unless it is refused, and returns the response status. */
  private int apply(Request request) {
    OrderKind kind = OrderKind.of(request.order());
    long attempt = attempts(request.order(), request.operation()).size();
    boolean charge = request.operation().equals("charge");
    boolean ship = request.operation().equals("ship");
    if (charge && kind == OrderKind.DECLINED) {
      return 402;
    }
    if (charge && kind == OrderKind.UNAUTHORIZED_ONCE && attempt == 1) {
      return 401;
    }
    if (charge && kind == OrderKind.APPROVED_EARLY && !approved.contains(request.order())) {
      return 503;
    }
    // A refund also voids a charge that is still in flight.
    if ((charge
            && !appliedKeys.contains(request.key())
            && effects(request.order()).contains("refund"))
        || (ship && kind == OrderKind.NOT_SHIPPABLE)) {
      return 422;
    }
    recordEffect(request);
    if (charge && (kind == OrderKind.DOWN || (kind == OrderKind.FLAKY && attempt <= 2))) {
      return 503;
    }
    if (ship && kind == OrderKind.IN_PROGRESS && attempt <= 2) {
      return attempt == 1 ? 504 : 409;
    }
    return 200;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
