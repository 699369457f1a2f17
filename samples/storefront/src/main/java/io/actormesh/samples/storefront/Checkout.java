package io.actormesh.samples.storefront;

import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.WorkflowClient;
import io.actormesh.runtime.node.WorkflowStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.pattern.StatusReply;

/**
 * The checkout service. It starts an {@link OrderPlacement} for each order, and replies with its
 * result. The workflow continues if the request times out or its node crashes.
 */
public final class Checkout {

  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("checkout", Command.class)
          .operation(PlaceOrder.class, OperationBuilder::idempotent)
          .build();

  public sealed interface Command {}

  /**
   * Places an order. A repeated request receives the result of the first, and a different order
   * with the same ID is rejected.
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
      if (orderId.isEmpty() || orderId.length() > MAX_ID_LENGTH) {
        throw new IllegalArgumentException(
            "orderId: " + orderId.length() + " characters (expected: 1 to " + MAX_ID_LENGTH + ")");
      }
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

  /** The longest deadline that the ingress accepts, so the request's deadline expires first. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(30);

  private static final int MAX_ID_LENGTH = 200;

  private Checkout() {}

  public static Behavior<Command> create(ServiceClients clients) {
    return clients
        .handlers(CONTRACT)
        .onStatusAsync(PlaceOrder.class, PlaceOrder::replyTo, Checkout::place)
        .build();
  }

  private static CompletionStage<Receipt> place(PlaceOrder order, ServiceClients clients) {
    Optional<String> region =
        MeshRequest.of(order.replyTo())
            .context()
            .map(context -> context.baggage().get(Inventory.REGION_HEADER));
    WorkflowClient<Purchase> placements = OrderPlacement.WORKFLOW.client(clients);
    return placements
        .start(order.orderId(), Purchase.of(order.lines(), order.customer(), region))
        .thenCompose(started -> placements.result(order.orderId(), MAX_WAIT))
        .thenApply(result -> toReceipt(order.orderId(), result));
  }

  private static Receipt toReceipt(String orderId, WorkflowStatus<Purchase> result) {
    if (result.phase() != WorkflowStatus.Phase.COMPLETED) {
      throw new StatusReply.ErrorMessage(Reasons.forCustomer(result.reason().orElseThrow()));
    }
    return new Receipt(orderId, result.state().warehouse(), result.state().cents());
  }
}
