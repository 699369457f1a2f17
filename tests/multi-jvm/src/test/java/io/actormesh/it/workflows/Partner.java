package io.actormesh.it.workflows;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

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
    IN_PROGRESS
  }

  private final HttpServer server;
  private final List<Request> requests = new ArrayList<>();
  private final List<Request> effects = new ArrayList<>();
  private final Set<String> appliedKeys = new HashSet<>();
  private final Set<String> approved = new HashSet<>();
  private Function<Request, Treatment> treatments = request -> Treatment.USUAL;
  private Predicate<Request> toWithhold = request -> false;
  private CompletableFuture<Request> withheld = new CompletableFuture<>();

  Partner() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 256);
    server.createContext("/", this::handle);
    server.start();
  }

  String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  /** Applies the next matching request without ever responding to it, and returns that request. */
  synchronized CompletableFuture<Request> withholdResponse(Predicate<Request> filter) {
    toWithhold = filter;
    withheld = new CompletableFuture<>();
    return withheld;
  }

  /** Selects the treatment of each later request. */
  synchronized void treat(Function<Request, Treatment> selector) {
    treatments = selector;
  }

  /** Asserts that all attempts of a step have had the same key, which no other step has had. */
  synchronized void assertOneKeyPerStep() {
    Map<String, Set<String>> keys =
        requests.stream()
            .collect(
                groupingBy(r -> r.order() + " " + r.operation(), mapping(Request::key, toSet())));
    assertThat(keys).allSatisfy((step, ofStep) -> assertThat(ofStep).as(step).hasSize(1));
    assertThat(keys.values()).doesNotHaveDuplicates().doesNotContain(Set.of(""));
  }

  synchronized void onApproved(String order) {
    approved.add(order);
  }

  synchronized List<Request> requests() {
    return List.copyOf(requests);
  }

  synchronized long attempts(String order, String operation) {
    return requests.stream()
        .filter(request -> request.order().equals(order) && request.operation().equals(operation))
        .count();
  }

  /** Returns the operations that have taken effect for an order, oldest first. */
  synchronized List<String> effects(String order) {
    return effects.stream()
        .filter(request -> request.order().equals(order))
        .map(Request::operation)
        .toList();
  }

  private synchronized void handle(HttpExchange exchange) throws IOException {
    Request request =
        new Request(
            new String(exchange.getRequestBody().readAllBytes(), UTF_8),
            exchange.getRequestURI().getPath().substring(1),
            exchange.getRequestHeaders().getOrDefault("Idempotency-Key", List.of("")).get(0),
            Long.parseLong(exchange.getRequestHeaders().getOrDefault(PID, List.of("0")).get(0)));
    requests.add(request);
    Treatment treatment = treatments.apply(request);
    if (treatment == Treatment.IN_PROGRESS && appliedKeys.add(request.key())) {
      effects.add(request);
      return;
    }
    int status =
        switch (treatment) {
          case USUAL -> apply(request);
          case REFUSED -> 429;
          case IN_PROGRESS -> 409;
        };
    if (!withheld.isDone() && toWithhold.test(request)) {
      withheld.complete(request);
      return;
    }
    exchange.sendResponseHeaders(status, -1);
    exchange.close();
  }

  /** Records the effect of a request unless it is refused, and returns the response status. */
  private int apply(Request request) {
    OrderKind kind = OrderKind.of(request.order());
    long attempt = attempts(request.order(), request.operation());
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
    if (appliedKeys.add(request.key())) {
      effects.add(request);
    }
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
