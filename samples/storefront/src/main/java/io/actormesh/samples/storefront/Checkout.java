package io.actormesh.samples.storefront;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.samples.storefront.Inventory.Reserved;
import io.actormesh.samples.storefront.Orders.Step;
import io.actormesh.samples.storefront.Pricing.Price;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The checkout service. It reserves the items of an order, calculates the total price, and cancels
 * the reservation if pricing fails. Each step is recorded in {@link Orders}, which streams the
 * order's progress to clients.
 */
public record Checkout(Stock stock, Prices prices, History history) {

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

  /** The inventory operations that checkout depends on. */
  public interface Stock {
    CompletionStage<Reserved> reserve(String orderId, List<Line> lines);

    /**
     * Returns the items of an order to stock. The call does not inherit the deadline of the
     * checkout request.
     */
    CompletionStage<Done> putBack(String orderId, List<Line> lines);
  }

  /** The pricing operation that checkout depends on. */
  @FunctionalInterface
  public interface Prices {
    CompletionStage<Price> quote(List<Line> lines);
  }

  /** The order history operation that checkout depends on. */
  @FunctionalInterface
  public interface History {
    /**
     * Records a step of an order. The returned stage never fails, so the order proceeds even if the
     * step could not be recorded.
     */
    CompletionStage<Done> write(PlaceOrder order, Step step, String note);
  }

  private static final Logger LOG = LoggerFactory.getLogger(Checkout.class);

  public static Behavior<Command> create(Stock stock, Prices prices, History history) {
    Checkout checkout = new Checkout(stock, prices, history);
    return Behaviors.receive(Command.class).onMessage(PlaceOrder.class, checkout::onOrder).build();
  }

  /** Replies after the final step is recorded, so that the client finds it in the history. */
  private Behavior<Command> onOrder(PlaceOrder order) {
    MeshReplies.replyWithStatus(
        order.replyTo(),
        stock
            .reserve(order.orderId(), order.lines())
            .exceptionallyCompose(failure -> reject(order, "Failed to reserve the items", failure))
            .thenCompose(reserved -> place(order, reserved.warehouse())));
    return Behaviors.same();
  }

  private CompletionStage<Receipt> place(PlaceOrder order, String warehouse) {
    CompletionStage<Done> written = history.write(order, Step.RESERVED, warehouse);
    return prices
        .quote(order.lines())
        .thenCombine(
            written, (price, done) -> new Receipt(order.orderId(), warehouse, price.cents()))
        .exceptionallyCompose(failure -> cancel(order, failure))
        .thenCompose(
            receipt ->
                history
                    .write(order, Step.PLACED, receipt.cents() + " cents")
                    .thenApply(done -> receipt));
  }

  private CompletionStage<Receipt> cancel(PlaceOrder order, Throwable failure) {
    // A failed call is not retried, because it may have succeeded and would restock items twice.
    var unused = stock.putBack(order.orderId(), order.lines()).exceptionally(e -> warn(order, e));
    return reject(order, "Failed to calculate the price", failure);
  }

  private <T> CompletionStage<T> reject(PlaceOrder order, String problem, Throwable failure) {
    String reason = problem + ": " + Reasons.of(failure);
    return history
        .write(order, Step.REFUSED, reason)
        .thenCompose(done -> CompletableFuture.failedStage(new StatusReply.ErrorMessage(reason)));
  }

  private static Done warn(PlaceOrder order, Throwable failure) {
    LOG.warn(
        "Failed to confirm that the items of order {} were returned to stock: {}",
        order.orderId(),
        Reasons.of(failure));
    return Done.getInstance();
  }
}
