package io.actormesh.samples.storefront;

import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.samples.storefront.Catalog.Product;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.pattern.StatusReply;

/**
 * The pricing service, which calculates the total price of an order from the unit prices in the
 * catalog. Its only operation is idempotent.
 */
public record Pricing(Products products) {

  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("pricing", Command.class)
          .operation(Quote.class, OperationBuilder::idempotent)
          .build();

  public sealed interface Command {}

  /**
   * Requests the total price of the given order lines. The call is rejected if a product is unknown
   * or the total exceeds the limit for online orders.
   */
  public record Quote(List<Line> lines, ActorRef<StatusReply<Price>> replyTo) implements Command {}

  public record Price(long cents) {}

  /** The catalog operation that pricing depends on. */
  @FunctionalInterface
  public interface Products {
    CompletionStage<Product> find(ServiceClients clients, String sku);
  }

  private static final long MAX_ORDER_CENTS = 1_000_000;

  public static Behavior<Command> create(ServiceClients clients, Products products) {
    return clients
        .handlers(CONTRACT)
        .onStatusAsync(Quote.class, Quote::replyTo, new Pricing(products)::quote)
        .build();
  }

  private CompletionStage<Price> quote(Quote quote, ServiceClients clients) {
    CompletionStage<Long> sum = CompletableFuture.completedStage(0L);
    for (Line line : quote.lines()) {
      CompletionStage<Product> product = products.find(clients, line.sku());
      sum = sum.thenCombine(product, (cents, found) -> cents + found.cents() * line.quantity());
    }
    return sum.thenApply(Pricing::toPrice);
  }

  private static Price toPrice(long cents) {
    if (cents > MAX_ORDER_CENTS) {
      throw new StatusReply.ErrorMessage(
          "Order total exceeds the limit of " + MAX_ORDER_CENTS + " cents");
    }
    return new Price(cents);
  }
}
