package io.actormesh.durable.upgrades;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.actormesh.runtime.contract.ServiceContract;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.serialization.jackson.JacksonMigration;

/** An entity whose events and state are written in the style of a Pekko application. */
final class Account extends EventSourcedBehavior<Account.Command, Account.Event, Account.Balance> {

  static final ServiceContract<Command> CONTRACT = ServiceContract.of("account", Command.class);

  sealed interface Command {}

  record Deposit(String id, long cents, ActorRef<Long> replyTo) implements Command {}

  record PayBonus(String id, ActorRef<Long> replyTo) implements Command {}

  /** The marker that the application binds to jackson-cbor. */
  interface Cbor {}

  /** The marker that the application binds to jackson-json. */
  interface Json {}

  interface Event extends Cbor {}

  static final class Deposited implements Event {
    public final long cents;

    @JsonCreator
    Deposited(@JsonProperty("cents") long cents) {
      this.cents = cents;
    }
  }

  /** A bonus of 1000 cents. */
  enum BonusPaid implements Event {
    INSTANCE
  }

  static final class Balance implements Json {
    public final long cents;

    @JsonCreator
    Balance(@JsonProperty("cents") long cents) {
      this.cents = cents;
    }
  }

  /** A class that is not stored, but whose name starts with that of a stored class. */
  record BalanceReport(long cents) {}

  /** Converts the former event {@code Credited(euros)} to {@link Deposited}. */
  public static final class FromCredited extends JacksonMigration {
    @Override
    public int currentVersion() {
      return 2;
    }

    @Override
    public String transformClassName(int version, String className) {
      return Deposited.class.getName();
    }

    @Override
    public JsonNode transform(int version, JsonNode json) {
      return ((ObjectNode) json).put("cents", 100 * json.path("euros").asLong());
    }
  }

  Account(String id) {
    // The type hint differs from the service name, and the separator from Pekko's default.
    super(PersistenceId.of("BankAccount", id, ":"));
  }

  @Override
  public Balance emptyState() {
    return new Balance(0);
  }

  @Override
  public CommandHandler<Command, Event, Balance> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Deposit.class,
            deposit ->
                Effect()
                    .persist(new Deposited(deposit.cents()))
                    .thenReply(deposit.replyTo(), balance -> balance.cents))
        .onCommand(
            PayBonus.class,
            bonus ->
                Effect()
                    .persist(BonusPaid.INSTANCE)
                    .thenReply(bonus.replyTo(), balance -> balance.cents))
        .build();
  }

  @Override
  public EventHandler<Balance, Event> eventHandler() {
    return (balance, event) ->
        new Balance(
            balance.cents + (event instanceof Deposited deposited ? deposited.cents : 1000));
  }

  @Override
  public boolean shouldSnapshot(Balance balance, Event event, long sequenceNumber) {
    return event instanceof Deposited deposited && deposited.cents == 50;
  }

  @Override
  public Set<String> tagsFor(Event event) {
    return Set.of("accounts");
  }
}
