package io.actormesh.benchmarks.events;

import io.actormesh.runtime.contract.ServiceContract;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An event-sourced entity that persists one event for each command. */
public final class Account extends EventSourcedBehavior<Account.Command, Account.Deposited, Long> {

  /** The service that has no consumer. */
  static final ServiceContract<Command> PLAIN = ServiceContract.of("plain", Command.class);

  /** The service that has one consumer. */
  static final ServiceContract<Command> CONSUMED = ServiceContract.of("consumed", Command.class);

  /** The service whose events are tagged with its name, for {@code eventsByTag}. */
  static final ServiceContract<Command> TAGGED = ServiceContract.of("tagged", Command.class);

  public sealed interface Command {}

  public record Deposit(String id, int cents, ActorRef<Balance> replyTo) implements Command {}

  public record Balance(long cents) {}

  /**
   * The only event.
   *
   * @param persistNanos the value of {@link System#nanoTime} when the entity called {@code persist}
   */
  public record Deposited(int cents, long persistNanos) {}

  private final Set<String> tags;

  Account(ServiceContract<Command> service, String id) {
    super(PersistenceId.of(service.name(), id));
    tags = service.name().equals(TAGGED.name()) ? Set.of(TAGGED.name()) : Set.of();
  }

  @Override
  public Long emptyState() {
    return 0L;
  }

  @Override
  public CommandHandler<Command, Deposited, Long> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Deposit.class,
            deposit ->
                Effect()
                    .persist(new Deposited(deposit.cents(), System.nanoTime()))
                    .thenReply(deposit.replyTo(), Balance::new))
        .build();
  }

  @Override
  public EventHandler<Long, Deposited> eventHandler() {
    return (balance, deposited) -> balance + deposited.cents();
  }

  @Override
  public Set<String> tagsFor(Deposited event) {
    return tags;
  }
}
