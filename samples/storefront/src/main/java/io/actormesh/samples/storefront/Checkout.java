package io.actormesh.samples.storefront;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.samples.storefront.Inventory.Reserved;
import io.actormesh.samples.storefront.Orders.Step;
import io.actormesh.samples.storefront.Pricing.Price;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/**
 * The checkout service. It reserves the items of an order, calculates the total price, and cancels
 * the reservation if pricing fails. Each step is recorded in {@link Orders}, which streams the
 * order's progress to clients.
 */
public final class Checkout {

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

  /** Messages that the actor sends to itself. They are not part of the contract. */
  private sealed interface Internal extends Command {}

  private record ReserveResult(
      PlaceOrder order, @Nullable Reserved reserved, @Nullable Throwable failure)
      implements Internal {}

  private record QuoteResult(
      PlaceOrder order, Reserved reserved, @Nullable Price price, @Nullable Throwable failure)
      implements Internal {}

  private record HistoryWritten(PlaceOrder order, StatusReply<Receipt> reply) implements Internal {}

  private record PutBackResult(PlaceOrder order, @Nullable Throwable failure) implements Internal {}

  /** The inventory operations that checkout depends on. */
  public interface Stock {
    /**
     * Reserves the items of an order. The call inherits the call context, such as the deadline, of
     * the checkout request that is being processed.
     */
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
    /**
     * Calculates the total price of the given order lines.
     *
     * @param onBehalfOf the {@code replyTo} of the checkout request, whose call context, such as
     *     the deadline, the pricing call inherits
     */
    CompletionStage<Price> quote(List<Line> lines, ActorRef<?> onBehalfOf);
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

  private final ActorContext<Command> context;
  private final Stock stock;
  private final Prices prices;
  private final History history;

  private Checkout(ActorContext<Command> context, Stock stock, Prices prices, History history) {
    this.context = context;
    this.stock = stock;
    this.prices = prices;
    this.history = history;
  }

  public static Behavior<Command> create(Stock stock, Prices prices, History history) {
    return Behaviors.setup(context -> new Checkout(context, stock, prices, history).behavior());
  }

  private Behavior<Command> behavior() {
    return Behaviors.receive(Command.class)
        .onMessage(PlaceOrder.class, this::onPlaceOrder)
        .onMessage(ReserveResult.class, this::onReserveResult)
        .onMessage(QuoteResult.class, this::onQuoteResult)
        .onMessage(HistoryWritten.class, Checkout::onHistoryWritten)
        .onMessage(PutBackResult.class, this::onPutBackResult)
        .build();
  }

  private Behavior<Command> onPlaceOrder(PlaceOrder order) {
    context.pipeToSelf(
        stock.reserve(order.orderId(), order.lines()),
        (reserved, failure) -> new ReserveResult(order, reserved, failure));
    return Behaviors.same();
  }

  private Behavior<Command> onReserveResult(ReserveResult result) {
    PlaceOrder order = result.order();
    Reserved reserved = result.reserved();
    if (reserved == null) {
      reject(order, "Failed to reserve the items", result.failure());
      return Behaviors.same();
    }
    CompletionStage<Done> written = history.write(order, Step.RESERVED, reserved.warehouse());
    context.pipeToSelf(
        prices.quote(order.lines(), order.replyTo()).thenCombine(written, (price, done) -> price),
        (price, failure) -> new QuoteResult(order, reserved, price, failure));
    return Behaviors.same();
  }

  private Behavior<Command> onQuoteResult(QuoteResult result) {
    PlaceOrder order = result.order();
    Price price = result.price();
    if (price == null) {
      reject(order, "Failed to calculate the price", result.failure());
      putBack(order);
      return Behaviors.same();
    }
    Receipt receipt = new Receipt(order.orderId(), result.reserved().warehouse(), price.cents());
    complete(order, Step.PLACED, price.cents() + " cents", StatusReply.success(receipt));
    return Behaviors.same();
  }

  private void reject(PlaceOrder order, String problem, @Nullable Throwable failure) {
    String reason = problem + ": " + (failure == null ? "no reply" : Reasons.of(failure));
    complete(order, Step.REFUSED, reason, StatusReply.error(reason));
  }

  /**
   * Records the final step and then replies, so that the order's history already contains the step
   * when the client receives the reply.
   */
  private void complete(PlaceOrder order, Step step, String note, StatusReply<Receipt> reply) {
    context.pipeToSelf(
        history.write(order, step, note), (done, ignored) -> new HistoryWritten(order, reply));
  }

  private static Behavior<Command> onHistoryWritten(HistoryWritten written) {
    written.order().replyTo().tell(written.reply());
    return Behaviors.same();
  }

  private void putBack(PlaceOrder order) {
    context.pipeToSelf(
        stock.putBack(order.orderId(), order.lines()),
        (done, failure) -> new PutBackResult(order, failure));
  }

  private Behavior<Command> onPutBackResult(PutBackResult result) {
    Throwable failure = result.failure();
    if (failure != null) {
      // The call is not retried, because it may have succeeded and a retry could restock the items
      // twice.
      String order = result.order().orderId();
      context
          .getLog()
          .warn(
              "Failed to confirm that the items of order {} were returned to stock: {}",
              order,
              Reasons.of(failure));
    }
    return Behaviors.same();
  }
}
