package io.actormesh.samples.storefront;

import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;

/** The product catalog. Its operations are read-only and therefore idempotent. */
public final class Catalog {

  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("catalog", Command.class)
          .operation(Find.class, OperationBuilder::idempotent)
          .operation(Browse.class, OperationBuilder::idempotent)
          .operation(Installment.class, OperationBuilder::idempotent)
          .build();

  /** All products that the shop sells. */
  public static final List<Product> PRODUCTS =
      List.of(
          new Product("mug", "Mug", 900),
          new Product("lamp", "Desk lamp", 4_900),
          new Product("chair", "Chair", 18_900),
          new Product("rug", "Rug", 12_500),
          new Product("piano", "Grand piano", 2_900_000));

  public sealed interface Command {}

  /** Looks up a product. The call is rejected if the shop does not sell the product. */
  public record Find(String sku, ActorRef<StatusReply<Product>> replyTo) implements Command {}

  /**
   * Returns the monthly payment for a product in cents. The demo relies on its failure for 0
   * months.
   */
  public record Installment(String sku, int months, ActorRef<StatusReply<Long>> replyTo)
      implements Command {}

  /** Lists all products. */
  public record Browse(ActorRef<Products> replyTo) implements Command {}

  /**
   * A product.
   *
   * @param sku the product ID (stock keeping unit)
   * @param cents the price in cents
   */
  public record Product(String sku, String title, long cents) {}

  public record Products(List<Product> products) {}

  private final Map<String, Product> bySku;

  private Catalog(List<Product> products) {
    this.bySku = products.stream().collect(Collectors.toMap(Product::sku, Function.identity()));
  }

  public static Behavior<Command> create() {
    Catalog catalog = new Catalog(PRODUCTS);
    return Behaviors.receive(Command.class)
        .onMessage(Find.class, catalog::onFind)
        .onMessage(Installment.class, catalog::onInstallment)
        .onMessage(Browse.class, Catalog::onBrowse)
        .build();
  }

  private Behavior<Command> onFind(Find find) {
    Product product = bySku.get(find.sku());
    find.replyTo()
        .tell(
            product == null
                ? StatusReply.error("Product not found: " + find.sku())
                : StatusReply.success(product));
    return Behaviors.same();
  }

  private static Behavior<Command> onBrowse(Browse browse) {
    browse.replyTo().tell(new Products(PRODUCTS));
    return Behaviors.same();
  }

  private Behavior<Command> onInstallment(Installment request) {
    Product product = bySku.get(request.sku());
    request
        .replyTo()
        .tell(
            product == null
                ? StatusReply.error("Product not found: " + request.sku())
                : StatusReply.success(product.cents() / request.months()));
    return Behaviors.same();
  }
}
