package io.actormesh.samples.storefront;

import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.reminder.Reminders;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * The shopping cart service. Each customer's cart is an event-sourced entity that runs on one node
 * at a time. If that node fails, the cart recovers from the journal on another node.
 */
public final class Carts {

  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("carts", Command.class)
          .operation(Show.class, OperationBuilder::idempotent)
          .operation(Put.class, OperationBuilder::idempotent)
          .operation(Expire.class, OperationBuilder::internal)
          .build();

  public sealed interface Command {}

  public record Show(String customer, ActorRef<Contents> replyTo) implements Command {}

  /**
   * Sets the quantity of a product in the cart.
   *
   * @param quantity the new quantity, or 0 to remove the product
   */
  public record Put(String customer, String sku, int quantity, ActorRef<Contents> replyTo)
      implements Command {

    public Put {
      if (quantity < 0 || quantity > 1000) {
        throw new IllegalArgumentException("quantity: " + quantity + " (expected: 0 to 1000)");
      }
    }
  }

  /** A reminder that empties the cart after 30 days without a change. */
  public record Expire(String customer, ActorRef<Done> replyTo) implements Command {}

  /**
   * The contents of a cart.
   *
   * @param quantities the quantity of each product, by SKU
   */
  public record Contents(Map<String, Integer> quantities) {}

  /** A persisted change to a cart. */
  public sealed interface Event {}

  public record Changed(String sku, int quantity) implements Event {}

  public record Expired() implements Event {}

  private static final Duration RETENTION = Duration.ofDays(30);

  private Carts() {}

  public static Behavior<Command> create(
      String customer, Reminders<Command> reminders, InstantSource clock) {
    return new Cart(customer, reminders, clock);
  }

  private static final class Cart extends EventSourcedBehavior<Command, Event, Contents> {

    private final String customer;
    private final Reminders<Command> reminders;
    private final InstantSource clock;

    Cart(String customer, Reminders<Command> reminders, InstantSource clock) {
      super(PersistenceId.of("cart", customer));
      this.customer = customer;
      this.reminders = reminders;
      this.clock = clock;
    }

    @Override
    public Contents emptyState() {
      return new Contents(Map.of());
    }

    @Override
    public CommandHandler<Command, Event, Contents> commandHandler() {
      return newCommandHandlerBuilder()
          .forAnyState()
          .onCommand(Show.class, (contents, show) -> Effect().reply(show.replyTo(), contents))
          .onCommand(Put.class, this::put)
          .onCommand(
              Expire.class,
              expire ->
                  Effect()
                      .persist(new Expired())
                      .thenReply(expire.replyTo(), empty -> Done.getInstance()))
          .build();
    }

    private Effect<Event, Contents> put(Put put) {
      // The actor does not wait for the reminder to be stored, because a lost reminder only affects
      // when the cart expires.
      var unused =
          reminders.<Done>at(
              "expiry", clock.instant().plus(RETENTION), replyTo -> new Expire(customer, replyTo));
      return Effect()
          .persist(new Changed(put.sku(), put.quantity()))
          .thenReply(put.replyTo(), contents -> contents);
    }

    @Override
    public EventHandler<Contents, Event> eventHandler() {
      return newEventHandlerBuilder()
          .forAnyState()
          .onEvent(Changed.class, Cart::changed)
          .onEvent(Expired.class, expired -> emptyState())
          .build();
    }

    private static Contents changed(Contents contents, Changed change) {
      Map<String, Integer> quantities = new TreeMap<>(contents.quantities());
      if (change.quantity() == 0) {
        quantities.remove(change.sku());
      } else {
        quantities.put(change.sku(), change.quantity());
      }
      return new Contents(quantities);
    }
  }
}
