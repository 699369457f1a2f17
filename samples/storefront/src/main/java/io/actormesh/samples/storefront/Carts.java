package io.actormesh.samples.storefront;

import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.reminder.Reminders;
import java.time.Duration;
import java.time.Instant;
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
 * The carts of customers. Each has an actor somewhere in the mesh, which stores what happens to it:
 * the cart outlives the node that it is on.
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
   * Has so many of a product in the cart.
   *
   * @param quantity 0 = none any more
   */
  public record Put(String customer, String sku, int quantity, ActorRef<Contents> replyTo)
      implements Command {

    public Put {
      if (quantity < 0 || quantity > 1000) {
        throw new IllegalArgumentException("quantity: " + quantity + " (expected: 0 to 1000)");
      }
    }
  }

  /** A reminder: the customer has not come back. */
  public record Expire(String customer, ActorRef<Done> replyTo) implements Command {}

  /**
   * What is in a cart.
   *
   * @param quantities how many of each product
   */
  public record Contents(Map<String, Integer> quantities) {}

  /** What has happened to a cart. */
  public sealed interface Event {}

  public record Changed(String sku, int quantity) implements Event {}

  public record Expired() implements Event {}

  private static final Duration KEPT = Duration.ofDays(30);

  private Carts() {}

  public static Behavior<Command> create(String customer, Reminders<Command> reminders) {
    return new Cart(customer, reminders);
  }

  private static final class Cart extends EventSourcedBehavior<Command, Event, Contents> {

    private final String customer;
    private final Reminders<Command> reminders;

    Cart(String customer, Reminders<Command> reminders) {
      super(PersistenceId.of("cart", customer));
      this.customer = customer;
      this.reminders = reminders;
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
      // Not waited for: were it lost, the cart would be kept too long, and no more.
      var unused =
          reminders.<Done>at(
              "expiry", Instant.now().plus(KEPT), replyTo -> new Expire(customer, replyTo));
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
