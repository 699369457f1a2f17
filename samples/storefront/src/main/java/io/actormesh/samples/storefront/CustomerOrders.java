package io.actormesh.samples.storefront;

import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.view.View;
import io.actormesh.runtime.view.ViewClient;
import io.actormesh.runtime.view.ViewPage;
import io.actormesh.samples.storefront.Orders.Reported;
import io.actormesh.samples.storefront.Orders.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.pattern.StatusReply;

/**
 * The service that lists a customer's orders. {@link Orders} is keyed by order ID, so this service
 * queries a view that has one row per order and an index on the customer.
 */
public final class CustomerOrders {

  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("customer-orders", Command.class)
          .operation(ListOrders.class, OperationBuilder::idempotent)
          .build();

  static final View<OrderRow> VIEW =
      View.of("customer-orders", 1, Orders.CONTRACT, OrderRow.class)
          .fold(Reported.class, CustomerOrders::fold)
          .index("customer", "createdAt");

  public sealed interface Command {}

  /**
   * Lists a customer's orders, newest first, in pages of 20.
   *
   * @param cursor the value of {@code next} in the previous page
   * @param including the ID of an order whose latest step must be included, such as an order that
   *     the customer has just placed
   */
  public record ListOrders(
      String customer,
      Optional<String> cursor,
      Optional<String> including,
      ActorRef<StatusReply<ViewPage<OrderRow>>> replyTo)
      implements Command {}

  /** An order with its latest step. */
  public record OrderRow(String orderId, String customer, Instant createdAt, Step step) {}

  private static final int PAGE_SIZE = 20;
  private static final Duration MAX_WAIT = Duration.ofSeconds(2);

  private CustomerOrders() {}

  /** Returns an order's row after an event. An order without a customer has no row. */
  static Optional<OrderRow> fold(Optional<OrderRow> row, Event<Reported> event) {
    Instant createdAt = row.map(OrderRow::createdAt).orElse(event.timestamp());
    return row.map(OrderRow::customer)
        .or(event.value()::customer)
        .map(customer -> new OrderRow(event.key(), customer, createdAt, event.value().step()));
  }

  public static Behavior<Command> create(ServiceClients clients) {
    return clients
        .handlers(CONTRACT)
        .onStatusAsync(ListOrders.class, ListOrders::replyTo, CustomerOrders::list)
        .build();
  }

  private static CompletionStage<ViewPage<OrderRow>> list(ListOrders list, ServiceClients clients) {
    ViewClient<OrderRow> view = clients.view(VIEW);
    return list.including()
        .map(order -> view.awaiting(order, MAX_WAIT))
        .orElse(view)
        .where("customer", list.customer())
        .orderByDescending("createdAt")
        .page(PAGE_SIZE, list.cursor().orElse(""));
  }
}
