package io.actormesh.durable.consumers.kafka;

import io.actormesh.runtime.contract.ServiceContract;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;

/** The contract of the accounts. */
public final class Accounts {

  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("accounts", Command.class)
          .operation(Deposit.class, op -> op.deduplicated(Duration.ofDays(7)))
          .build();

  public sealed interface Command {}

  public record Deposit(String id, long cents, ActorRef<Long> replyTo) implements Command {}

  public record Balance(String id, ActorRef<Long> replyTo) implements Command {}

  public record Deposited(long cents) {}

  private Accounts() {}
}
