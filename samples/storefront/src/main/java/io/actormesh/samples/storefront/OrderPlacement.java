package io.actormesh.samples.storefront;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.StepContext;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.samples.storefront.Orders.Step;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.pattern.StatusReply;

/**
 * The workflow that places an order. It has one instance per order ID. Each instance either records
 * the order as placed, or returns its items to stock and records it as refused, even if the node
 * that runs it crashes.
 *
 * <p>A step runs again after a failure or a crash, so every step is safe to repeat. {@link Orders}
 * stores a repeated report once, and a warehouse reserves and restocks an order once. The first
 * step stores a session, so that every attempt to reserve the items reaches the same warehouse.
 */
final class OrderPlacement {

  static final Workflow<Purchase> WORKFLOW =
      Workflow.builder("order-placement", Purchase.class)
          .step("select-warehouse", OrderPlacement::selectWarehouse)
          .undo((p, run) -> refuse(p, run, run.reason().orElseThrow()))
          .giveUpAfter(
              Duration.ofMinutes(1), (p, run) -> refuse(p, run, run.reason().orElseThrow()))
          .step("reserve", OrderPlacement::reserve)
          .undo(OrderPlacement::restock)
          .step("record-reservation", (p, run) -> record(p, run, Step.RESERVED, p.warehouse()))
          .step("price", OrderPlacement::price)
          // A quote has no effect, so giving up leaves nothing to settle.
          .giveUpAfter(Duration.ofMinutes(1), (p, run) -> CompletableFuture.completedStage(p))
          .step("record-placement", (p, run) -> record(p, run, Step.PLACED, p.cents() + " cents"))
          .build();

  private OrderPlacement() {}

  private static CompletionStage<Purchase> selectWarehouse(Purchase purchase, StepContext run) {
    // The selection has no effect that a retry must recognize, so it is outside the delivery.
    ServiceClient<Inventory.Command> inventory = inventory(purchase, run.asService());
    return inventory
        .ask(Inventory.Select::new)
        .thenApply(selected -> purchase.withSession(inventory.session()))
        .exceptionallyCompose(failure -> refuseIfNoWarehouse(purchase, run, failure));
  }

  /**
   * Rejects the first step if no warehouse serves the order. A rejected step is not compensated, so
   * it records the refusal itself. Any other failure is passed on, and the step is retried.
   */
  private static CompletionStage<Purchase> refuseIfNoWarehouse(
      Purchase purchase, StepContext run, Throwable failure) {
    if (!(failure.getCause() instanceof MeshFailure cause
        && cause.code() == FailureCode.NO_ROUTE)) {
      return CompletableFuture.failedStage(failure);
    }
    String reason = cause.code().code() + ": " + cause.detail().message();
    return refuse(purchase, run, "select-warehouse: " + reason)
        .thenCompose(done -> CompletableFuture.failedStage(new StatusReply.ErrorMessage(reason)));
  }

  private static CompletionStage<Purchase> reserve(Purchase purchase, StepContext run) {
    ServiceClient<Inventory.Command> inventory = inventory(purchase, run);
    return inventory
        .askWithStatus(Inventory.Reserve::new, run.id(), purchase.lines())
        // The session moves to another warehouse if the selected one has stopped.
        .thenApply(
            reserved ->
                purchase.withWarehouse(reserved.warehouse()).withSession(inventory.session()));
  }

  /** Returns the items to their warehouse, or to any other if that one has stopped. */
  private static CompletionStage<?> restock(Purchase purchase, StepContext run) {
    return run.client(Inventory.CONTRACT)
        .inSession(purchase.session())
        .tell(new Inventory.PutBack(run.id(), purchase.lines()));
  }

  private static CompletionStage<Purchase> price(Purchase purchase, StepContext run) {
    return run.client(Pricing.CONTRACT)
        .askWithStatus(Pricing.Quote::new, purchase.lines())
        .thenApply(price -> purchase.withCents(price.cents()));
  }

  /**
   * Ends the order's history. An error reply means that it has already ended, and is discarded,
   * because a compensation is repeated until it succeeds.
   */
  private static CompletionStage<Done> refuse(Purchase purchase, StepContext run, String reason) {
    String note = Reasons.forCustomer(reason);
    return run.client(Orders.CONTRACT)
        .<StatusReply<Orders.OrderStatus>>ask(
            replyTo ->
                new Orders.Report(run.id(), Step.REFUSED, note, purchase.customer(), replyTo))
        .thenApply(reply -> Done.getInstance());
  }

  private static CompletionStage<Orders.OrderStatus> record(
      Purchase purchase, StepContext run, Step step, String note) {
    return run.client(Orders.CONTRACT)
        .askWithStatus(
            replyTo -> new Orders.Report(run.id(), step, note, purchase.customer(), replyTo));
  }

  private static ServiceClient<Inventory.Command> inventory(
      Purchase purchase, ServiceClients clients) {
    ServiceClient<Inventory.Command> inventory = clients.client(Inventory.CONTRACT);
    return purchase
        .region()
        .map(region -> inventory.withHeader(Inventory.REGION_HEADER, region))
        .orElse(inventory)
        .inSession(purchase.session());
  }
}
