package io.actormesh.demo;

import io.actormesh.demo.HttpConnection.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A client that sends one request at a time over keep-alive connections. It switches to another
 * node when a connection attempt fails or a response has {@code Connection: close}. It never
 * retries a request that may have been sent. Not thread-safe.
 */
final class Customer implements AutoCloseable {

  private static final Duration AVOID_AFTER_REFUSAL = Duration.ofSeconds(1);
  private static final Duration AVOID_AFTER_CLOSE = Duration.ofSeconds(3);

  private final int number;
  private final IngressOrder ingresses;
  private final Outcomes outcomes;
  private final Map<Node, HttpConnection> connections = new HashMap<>();

  Customer(int number, List<Node> nodes, Outcomes outcomes) {
    this.number = number;
    this.ingresses = new IngressOrder(nodes, number, System.nanoTime());
    this.outcomes = outcomes;
  }

  /** Sends a request and records its outcome. */
  void run(ShopRequest request) {
    long start = System.nanoTime();
    List<Node> order = ingresses.at(start);
    for (Node node : order) {
      HttpConnection connection;
      try {
        connection = connectionTo(node);
      } catch (IOException notConnected) {
        ingresses.avoid(node, AVOID_AFTER_REFUSAL, System.nanoTime());
        continue;
      }
      record(request, node, start, send(request, node, connection));
      return;
    }
    Verdict unreachable = new Verdict(Outcome.Kind.LOST, "no node reachable", "no", "");
    record(request, order.get(0), start, unreachable);
  }

  private HttpConnection connectionTo(Node node) throws IOException {
    HttpConnection existing = connections.get(node);
    if (existing != null) {
      if (existing.isUsable()) {
        return existing;
      }
      existing.close();
    }
    HttpConnection opened = HttpConnection.open(node.http(), ShopRequest.TIMEOUT);
    connections.put(node, opened);
    return opened;
  }

  private Verdict send(ShopRequest request, Node node, HttpConnection connection) {
    try {
      Response response = connection.send(request.encode(node.http()));
      if (response.closing()) {
        ingresses.avoid(node, AVOID_AFTER_CLOSE, System.nanoTime());
      }
      return Verdict.of(response, request.order());
    } catch (IOException failure) {
      return Verdict.of(failure);
    }
  }

  private void record(ShopRequest request, Node node, long start, Verdict verdict) {
    outcomes.add(
        new Outcome(
            number,
            node.name(),
            request.operation(),
            request.order(),
            start,
            System.nanoTime(),
            verdict.kind(),
            verdict.code(),
            verdict.started(),
            verdict.detail()));
  }

  @Override
  public void close() {
    connections.values().forEach(HttpConnection::close);
  }
}
