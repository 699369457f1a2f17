package io.actormesh.manual;

import io.actormesh.manual.RemindersSnippets.Cart.Contents;
import io.actormesh.manual.RemindersSnippets.Cart.Event;
import io.actormesh.manual.RemindersSnippets.Cart.Expire;
import io.actormesh.manual.RemindersSnippets.Cart.Expired;
import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.reminder.Reminders;
import java.time.Duration;
import java.time.InstantSource;
import java.time.LocalTime;
import java.time.ZoneId;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** The code of docs/how-to/reminders.md. */
final class RemindersSnippets {

  private RemindersSnippets() {}

  public sealed interface Command {}

  public record Report(String cartId, ActorRef<Done> replyTo) implements Command {}

  static final class Cart {
    public record Expire(String cartId, ActorRef<Done> replyTo) implements Command {}

    public static final ServiceContract<Command> CONTRACT =
        ServiceContract.builder("cart", Command.class)
            .operation(Expire.class, OperationBuilder::internal)
            .build();

    sealed interface Event {}

    record Expired() implements Event {}

    record Contents(int count) {}

    private Cart() {}
  }

  static final class CartBehavior extends EventSourcedBehavior<Command, Cart.Event, Cart.Contents> {
    private final String cartId;
    private final Reminders<Command> reminders;
    private final InstantSource clock;

    CartBehavior(String cartId, Reminders<Command> reminders, InstantSource clock) {
      super(PersistenceId.of("cart", cartId));
      this.cartId = cartId;
      this.reminders = reminders;
      this.clock = clock;
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    void schedule() {
      reminders.<Done>at(
          "expiry",
          clock.instant().plus(Duration.ofDays(7)),
          replyTo -> new Expire(cartId, replyTo));
      reminders.<Done>every("report", Duration.ofHours(1), replyTo -> new Report(cartId, replyTo));
      reminders.cancel(cartId, "expiry");

      ZoneId zone = ZoneId.of("Europe/Berlin");
      reminders.<Done>daily(
          "digest", LocalTime.of(9, 0), zone, replyTo -> new Report(cartId, replyTo));
      reminders.<Done>cron("weekly", "30 8 * * MON", zone, replyTo -> new Report(cartId, replyTo));
    }

    @Override
    public Contents emptyState() {
      return new Contents(0);
    }

    @Override
    public CommandHandler<Command, Event, Contents> commandHandler() {
      return newCommandHandlerBuilder()
          .forAnyState()
          .onCommand(
              Expire.class,
              expire ->
                  Effect()
                      .persist(new Expired())
                      .thenReply(expire.replyTo(), state -> Done.getInstance()))
          .build();
    }

    @Override
    public EventHandler<Contents, Event> eventHandler() {
      return (state, event) -> state;
    }
  }

  static MeshNode start() {
    return MeshNode.builder()
        .hostWith(
            Cart.CONTRACT,
            Placement.keyed("cartId").storing(Cart.Event.class, Cart.Contents.class),
            (clients, cartId) ->
                new CartBehavior(cartId, clients.reminders(Cart.CONTRACT), clients.clock()))
        .start();
  }
}
