package io.actormesh.it.checker;

import static io.actormesh.runtime.node.EntityDecision.persist;

import io.actormesh.it.checker.Account.Deposit;
import io.actormesh.it.checker.Account.Deposited;
import io.actormesh.it.checker.Account.Receipt;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.StepContext;
import io.actormesh.runtime.node.Workflow;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.pattern.StatusReply;

/**
 * The application of {@link CheckerNode} with a workflow, whose steps store their effects in a
 * {@link DurableEntity}. Tests also compile this class against the previous release.
 */
public final class OrdersNode {

  /** The service that stores one event for each effect of a step, with the order as its account. */
  static final ServiceContract<Account.Command> BOOKS = CheckerNode.contract("books");

  private static final int BOOK_COUNT = 8;

  /** The state of an order, and also the signal that replaces it. */
  public record Order(boolean approved) {}

  private OrdersNode() {}

  /** Starts a node with the arguments of {@link CheckerNode#main}. */
  public static void main(String[] args) {
    Workflow<Order> orders =
        Workflow.builder("orders", Order.class)
            .step("reserve", (order, run) -> book(run, "reserve"))
            .undo((order, run) -> book(run, "release"))
            .await("decision", Order.class, Duration.ofDays(1), (order, decision) -> decision)
            .delay("packing", Duration.ofMillis(500))
            .step("ship", OrdersNode::ship)
            .build();
    CheckerNode.builder(args)
        .host(
            DurableEntity.builder(BOOKS, Deposited.class, Receipt.class)
                .emptyState(id -> new Receipt(0))
                .fold((last, event) -> new Receipt(last.sequenceNumber() + 1))
                .on(
                    Deposit.class,
                    Deposit::replyTo,
                    (last, deposit) ->
                        persist(new Deposited(deposit.account(), deposit.write()), next -> next))
                .build(),
            Placement.keyed("id"))
        .host(orders)
        .expose(orders)
        .start();
  }

  private static CompletionStage<?> ship(Order order, StepContext run) {
    if (!order.approved()) {
      throw new StatusReply.ErrorMessage("The order was declined");
    }
    return book(run, "ship");
  }

  private static CompletionStage<Receipt> book(StepContext run, String effect) {
    String book = "book" + Math.floorMod(run.id().hashCode(), BOOK_COUNT);
    return run.client(BOOKS).ask(replyTo -> new Deposit(book, run.id(), effect, replyTo));
  }
}
