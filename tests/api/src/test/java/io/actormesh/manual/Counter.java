package io.actormesh.manual;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.runtime.node.EntityDecision.reply;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import org.apache.pekko.actor.typed.ActorRef;

/** The entity of docs/how-to/persistence.md. */
public final class Counter {
  public sealed interface Command {}

  public record Add(String id, long amount, ActorRef<Count> replyTo) implements Command {}

  public record Get(String id, ActorRef<Count> replyTo) implements Command {}

  public record Added(long amount) {}

  public record Count(long value) {}

  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("counter", Command.class);

  public static final DurableEntity<Command, Added, Count> ENTITY =
      DurableEntity.builder(CONTRACT, Added.class, Count.class)
          .emptyState(id -> new Count(0))
          .fold((count, added) -> new Count(count.value() + added.amount()))
          .on(
              Add.class,
              Add::replyTo,
              (count, add) -> persist(new Added(add.amount()), next -> next))
          .on(Get.class, Get::replyTo, (count, get) -> reply(count))
          .build();
}
