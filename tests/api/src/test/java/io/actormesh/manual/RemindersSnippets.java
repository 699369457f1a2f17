package io.actormesh.manual;

import io.actormesh.manual.RemindersSnippets.Cart.Expire;
import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.reminder.Reminders;
import java.time.Duration;
import java.time.InstantSource;
import java.time.LocalTime;
import java.time.ZoneId;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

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

    private Cart() {}
  }

  @SuppressWarnings("FutureReturnValueIgnored")
  static void schedule(String cartId, Reminders<Command> reminders, InstantSource clock) {
    reminders.<Done>at(
        "expiry", clock.instant().plus(Duration.ofDays(7)), replyTo -> new Expire(cartId, replyTo));
    reminders.<Done>every("report", Duration.ofHours(1), replyTo -> new Report(cartId, replyTo));
    reminders.cancel(cartId, "expiry");

    ZoneId zone = ZoneId.of("Europe/Berlin");
    reminders.<Done>daily(
        "digest", LocalTime.of(9, 0), zone, replyTo -> new Report(cartId, replyTo));
    reminders.<Done>cron("weekly", "30 8 * * MON", zone, replyTo -> new Report(cartId, replyTo));
  }
}
