package io.actormesh.it.checker;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.it.checker.Client.Response;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The client of the workflow of {@link OrdersNode}. It places and decides orders in the background,
 * approves every second one, and never repeats a request.
 */
final class Orders implements AutoCloseable {

  private static final int PAUSE_MILLIS = 400;
  private static final int WAITING_ORDERS = 6;

  private final Run run;
  private final AtomicInteger placed = new AtomicInteger();
  private final Queue<Integer> waiting = new ConcurrentLinkedQueue<>();
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private final Future<?> background;

  /** Starts to place orders. */
  Orders(Run run) {
    this.run = run;
    background = thread.submit(this::placeUntilStopped);
  }

  private boolean placeUntilStopped() throws InterruptedException {
    while (!stopped.await(PAUSE_MILLIS, MILLISECONDS)) {
      decide(place());
    }
    return true;
  }

  /** Places orders, and returns when they have run their first step and wait for a decision. */
  void placeWaitingOrders() throws InterruptedException {
    for (int i = 0; i < WAITING_ORDERS; i++) {
      waiting.add(place());
    }
    waiting.forEach(order -> awaitStatus(order, "step", "decision"));
  }

  /** Decides the waiting orders, and returns when they have ended. */
  void finishWaitingOrders() throws InterruptedException {
    for (int order : waiting) {
      decide(order);
    }
    waiting.forEach(this::awaitEnd);
    waiting.clear();
  }

  /** Stops the client, waits for the end of all orders, and returns their number. */
  int stop() throws Exception {
    stopped.countDown();
    background.get(Deployment.TIMEOUT.toSeconds(), SECONDS);
    // A repeated check of each order would take longer than the orders themselves.
    run.awaitCondition("the effects of all orders", () -> effectCount() >= 2L * placed.get());
    run.awaitEmptyBacklog();
    for (int order = 0; order < placed.get(); order++) {
      assertThat(status(order, "phase")).as(id(order)).isEqualTo(finalPhase(order));
    }
    return placed.get();
  }

  /** Asserts that each step of each order has taken effect exactly once, and in order. */
  void assertEffects() throws Exception {
    Map<String, List<String>> expected = new TreeMap<>();
    for (int order = 0; order < placed.get(); order++) {
      expected.put(id(order), List.of("reserve", isApproved(order) ? "ship" : "release"));
    }
    assertThat(effects()).isEqualTo(expected);
  }

  private long effectCount() throws Exception {
    return effects().values().stream().mapToLong(List::size).sum();
  }

  private Map<String, List<String>> effects() throws Exception {
    return new StoredData(run.deployment().database()).journal(OrdersNode.BOOKS.name());
  }

  private int place() throws InterruptedException {
    int order = placed.getAndIncrement();
    send("PUT", order, "", "{\"approved\":false}");
    return order;
  }

  private void decide(int order) throws InterruptedException {
    send("POST", order, "/signals/decision", "{\"approved\":" + isApproved(order) + "}");
  }

  private void awaitEnd(int order) {
    awaitStatus(order, "phase", finalPhase(order));
  }

  private void awaitStatus(int order, String field, String value) {
    run.awaitCondition(id(order) + " at " + value, () -> status(order, field).equals(value));
  }

  private String status(int order, String field) throws Exception {
    return send("GET", order, "", "").json().path(field).asText();
  }

  private Response send(String method, int order, String suffix, String body)
      throws InterruptedException {
    String path = "/orders/" + id(order) + suffix;
    Response response = run.client().request(method, path, body);
    assertThat(response.ok()).as("%s %s: %s", method, path, response).isTrue();
    return response;
  }

  private static String id(int order) {
    return "order" + order;
  }

  private static boolean isApproved(int order) {
    return order % 2 == 0;
  }

  private static String finalPhase(int order) {
    return isApproved(order) ? "COMPLETED" : "COMPENSATED";
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
