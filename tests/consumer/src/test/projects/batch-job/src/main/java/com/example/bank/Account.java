package com.example.bank;

import io.actormesh.runtime.contract.ServiceContract;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;

/** The contract that the nodes and the job share. */
public final class Account {
  public sealed interface Command {}

  public record Deposit(String id, String reference, long cents, ActorRef<StatusReply<Long>> replyTo) implements Command {}

  public record AddNote(String id, String text, ActorRef<Long> replyTo) implements Command {}

  public record GetEntries(String id, ActorRef<List<String>> replyTo) implements Command {}

  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("account", Command.class)
          .operation(Deposit.class, op -> op.deduplicated(Duration.ofDays(7)))
          .build();

  private Account() {}
}
