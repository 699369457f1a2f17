package io.actormesh.samples.storefront;

import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.slf4j.Logger;

/**
 * The inventory service. Each instance is a warehouse that keeps its stock in memory, so a restart
 * resets the stock to its initial level. The items of a canceled order are restocked by whichever
 * warehouse receives the call.
 *
 * <p>A warehouse deduplicates {@link Reserve} and {@link PutBack} by order ID, but a retry could
 * reach another warehouse and be applied a second time. These operations are therefore not declared
 * idempotent, so the mesh does not retry them once they may have started. A caller that repeats
 * them first binds a session to one warehouse with {@link Select}. A session leaves a warehouse
 * that is overloaded or unreachable, so a repeat at that time can still reserve the items twice. A
 * real inventory would be a persistent entity with deduplicated operations, like {@link Loyalty}.
 */
public final class Inventory {

  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("inventory", Command.class)
          .operation(Select.class, op -> op.internal().idempotent())
          .operation(Level.class, OperationBuilder::idempotent)
          .operation(Audit.class, OperationBuilder::idempotent)
          .build();

  /** The header by which the routing rules in {@code application.conf} select warehouses. */
  static final String REGION_HEADER = "x-warehouse";

  public sealed interface Command {}

  /** Binds the caller's session to the warehouse that receives the call. It has no other effect. */
  public record Select(ActorRef<Done> replyTo) implements Command {}

  /**
   * Reserves the items of an order and removes them from stock. The call is rejected if the stock
   * is insufficient.
   */
  public record Reserve(String orderId, List<Line> lines, ActorRef<StatusReply<Reserved>> replyTo)
      implements Command {}

  /** Restocks the items of a canceled order. This is a one-way operation. */
  public record PutBack(String orderId, List<Line> lines) implements Command {}

  /** Requests the stock level of a product in the warehouse that receives the call. */
  public record Level(String sku, ActorRef<StockLevel> replyTo) implements Command {}

  /** Requests the ledger of the warehouse that receives the call. */
  public record Audit(ActorRef<Ledger> replyTo) implements Command {}

  /** The confirmation of a reservation, which names the warehouse that supplies the items. */
  public record Reserved(String warehouse) {}

  public record StockLevel(String warehouse, String sku, int available) {}

  /**
   * The stock movements of a warehouse for its most recent orders.
   *
   * @param warehouse the name of the warehouse
   * @param taken the number of reserved units, by order ID
   * @param putBack the number of units returned to stock, by order ID, including units that were
   *     reserved at another warehouse
   */
  public record Ledger(
      String warehouse, Map<String, Integer> taken, Map<String, Integer> putBack) {}

  private static final int STOCK = 1_000_000;

  private final String warehouse;
  private final Shelf shelf;
  private final Movements taken = new Movements();
  private final Movements putBack = new Movements();
  private final Logger log;

  private Inventory(String warehouse, Shelf shelf, Logger log) {
    this.warehouse = warehouse;
    this.shelf = shelf;
    this.log = log;
  }

  /** Creates a warehouse with one million units of every product in the catalog. */
  public static Behavior<Command> create(String warehouse) {
    return create(
        warehouse,
        Catalog.PRODUCTS.stream()
            .collect(Collectors.toMap(Catalog.Product::sku, product -> STOCK)));
  }

  /** Creates a warehouse with the given stock. */
  public static Behavior<Command> create(String warehouse, Map<String, Integer> stock) {
    return Behaviors.setup(
        context -> new Inventory(warehouse, new Shelf(stock), context.getLog()).behavior());
  }

  private Behavior<Command> behavior() {
    return Behaviors.receive(Command.class)
        .onMessage(Select.class, this::onSelect)
        .onMessage(Reserve.class, this::onReserve)
        .onMessage(PutBack.class, this::onPutBack)
        .onMessage(Level.class, this::onLevel)
        .onMessage(Audit.class, this::onAudit)
        .onSignal(PostStop.class, stopped -> onStop())
        .build();
  }

  private Behavior<Command> onSelect(Select select) {
    select.replyTo().tell(Done.getInstance());
    return Behaviors.same();
  }

  private Behavior<Command> onReserve(Reserve reserve) {
    Optional<String> shortage =
        taken.contains(reserve.orderId()) ? Optional.empty() : shelf.take(reserve.lines());
    if (shortage.isEmpty()) {
      taken.record(reserve.orderId(), reserve.lines());
    }
    reserve
        .replyTo()
        .tell(
            shortage
                .<StatusReply<Reserved>>map(StatusReply::error)
                .orElseGet(() -> StatusReply.success(new Reserved(warehouse))));
    return Behaviors.same();
  }

  private Behavior<Command> onPutBack(PutBack command) {
    if (!putBack.contains(command.orderId())) {
      shelf.putBack(command.lines());
      putBack.record(command.orderId(), command.lines());
    }
    return Behaviors.same();
  }

  private Behavior<Command> onLevel(Level level) {
    int available = shelf.available(level.sku());
    level.replyTo().tell(new StockLevel(warehouse, level.sku(), available));
    return Behaviors.same();
  }

  private Behavior<Command> onAudit(Audit audit) {
    audit.replyTo().tell(new Ledger(warehouse, taken.unitsByOrder(), putBack.unitsByOrder()));
    return Behaviors.same();
  }

  /**
   * Logs the total numbers of reserved and returned units, because the ledger is lost when the
   * actor stops. The demo parses this log line.
   */
  private Behavior<Command> onStop() {
    log.info(
        "{} stopped: {} units reserved, {} returned to stock",
        warehouse,
        taken.units(),
        putBack.units());
    return Behaviors.same();
  }
}
