package io.actormesh.it.workloads;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.it.checker.Client;
import io.actormesh.it.checker.Client.Response;
import io.actormesh.it.checker.Workload;
import io.actormesh.it.workloads.WorkflowWorkload.Approval;
import io.actormesh.it.workloads.WorkflowWorkload.Order;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** The HTTP clients of the orders. They repeat a failed request on another node. Thread-safe. */
final class Customers {

  static final String APPROVER = "ann";

  private final Workload workload;
  private final Client client;
  private final Partner partner;
  private final AtomicInteger ids = new AtomicInteger();
  private final List<String> orders = new CopyOnWriteArrayList<>();

  Customers(Workload workload, Client client, Partner partner) {
    this.workload = workload;
    this.client = client;
    this.partner = partner;
  }

  /** Returns the ID of a new order, which the caller must start. */
  String newOrder(OrderKind kind, String label) {
    String order = kind + "-" + label + "-" + ids.incrementAndGet();
    orders.add(order);
    return order;
  }

  List<String> orders() {
    return List.copyOf(orders);
  }

  /** Starts an order, and approves or cancels it according to its kind. */
  void place(OrderKind kind) throws Exception {
    String order = newOrder(kind, "regular");
    start(order);
    switch (kind) {
      case DECLINED, DOWN, NOT_APPROVED -> {}
      case APPROVED_EARLY -> approve(order);
      case CANCELED -> {
        awaitAttempt(order, "reserve");
        cancel(order);
      }
      default -> {
        awaitAttempt(order, "charge");
        approve(order);
      }
    }
  }

  void start(String order) throws Exception {
    send("PUT", order, "", new Order(""));
  }

  void cancel(String order) throws Exception {
    send("POST", order, "/cancel", Map.of("reason", "changed my mind"));
  }

  void approve(String order) throws Exception {
    send("POST", order, "/signals/approval", new Approval(APPROVER));
    partner.onApproved(order);
  }

  JsonNode status(String order) throws Exception {
    return send("GET", order, "", "").json();
  }

  /** Waits until an order has been charged, and waits for its approval. */
  void awaitApprovalStep(String order) {
    await(order + " at the approval", () -> status(order).path("step").asText().equals("approval"));
  }

  void awaitAttempt(String order, String operation) {
    await(operation + " of " + order, () -> !partner.attempts(order, operation).isEmpty());
  }

  void await(String description, Callable<Boolean> condition) {
    workload.await(description, condition);
  }

  @CanIgnoreReturnValue
  private Response send(String method, String order, String suffix, Object body) throws Exception {
    String path = "/" + OrderKind.workflowOf(order) + "/" + order + suffix;
    return client.sendUntilOk(method, path, "", body);
  }
}
