package io.actormesh.samples.storefront;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.samples.storefront.Orders.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.pattern.StatusReply;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The checkout service. It reserves the items of an order, calculates the total price, and cancels
 * the reservation if pricing fails. Each step is recorded in {@link Orders}, which streams the
 * order's progress to clients.
 *
 * @param order the order that is being placed
 * @param clients the clients that are bound to the order's request
 */
public record Checkout(PlaceOrder order, ServiceClients clients) {

  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("checkout", Command.class);

  public sealed interface Command {}

  /**
   * Places an order.
   *
   * @param orderId the order ID, which must be unique and must never be reused
   * @param customer the customer, or empty for a guest, who earns no loyalty points
   */
  public record PlaceOrder(
      String orderId,
      List<Line> lines,
      Optional<String> customer,
      ActorRef<StatusReply<Receipt>> replyTo)
      implements Command {

    public PlaceOrder {
      customer.ifPresent(Customers::checkName);
    }
  }

  /**
   * The confirmation of a placed order.
   *
   * @param warehouse the warehouse that supplies the items
   * @param cents the total price in cents
   */
  public record Receipt(String orderId, String warehouse, long cents) {}

  private static final Duration PUT_BACK_DEADLINE = Duration.ofSeconds(10);
  private static final Logger LOG = LoggerFactory.getLogger(Checkout.class);

  public static Behavior<Command> create(ServiceClients clients) {
    return clients
        .handlers(CONTRACT)
        .onStatusAsync(
            PlaceOrder.class,
            PlaceOrder::replyTo,
            (order, bound) -> new Checkout(order, bound).start())
        .build();
  }

  /** Replies after the final step is recorded, so that the client finds it in the history. */
  private CompletionStage<Receipt> start() {
    return clients
        .client(Inventory.CONTRACT)
        .askWithStatus(Inventory.Reserve::new, order.orderId(), order.lines())
        .exceptionallyCompose(failure -> reject("Failed to reserve the items", failure))
        .thenCompose(reserved -> place(reserved.warehouse()));
  }

  private CompletionStage<Receipt> place(String warehouse) {
    CompletionStage<Done> written = write(Step.RESERVED, warehouse);
    return clients
        .client(Pricing.CONTRACT)
        .askWithStatus(Pricing.Quote::new, order.lines())
        .thenCombine(
            written, (price, done) -> new Receipt(order.orderId(), warehouse, price.cents()))
        .exceptionallyCompose(this::cancel)
        .thenCompose(
            receipt -> write(Step.PLACED, receipt.cents() + " cents").thenApply(done -> receipt));
  }

  private CompletionStage<Receipt> cancel(Throwable failure) {
    // The call is detached, because the deadline of the request may have expired. It is not
    // retried, because it may have succeeded and would restock items twice.
    var unused =
        clients
            .client(Inventory.CONTRACT)
            .detached(PUT_BACK_DEADLINE)
            .tell(new Inventory.PutBack(order.orderId(), order.lines()))
            .exceptionally(this::warn);
    return reject("Failed to calculate the price", failure);
  }

  private <T> CompletionStage<T> reject(String problem, Throwable failure) {
    String reason = problem + ": " + Reasons.of(failure);
    return write(Step.REFUSED, reason)
        .thenCompose(done -> CompletableFuture.failedStage(new StatusReply.ErrorMessage(reason)));
  }

  private CompletionStage<Done> write(Step step, String note) {
    return new RemoteHistory(clients.client(Orders.CONTRACT)).write(order, step, note);
  }

  private Done warn(Throwable failure) {
    LOG.warn(
        "Failed to confirm that the items of order {} were returned to stock: {}",
        order.orderId(),
        Reasons.of(failure));
    return Done.getInstance();
  }
}
