package io.actormesh.durable.functions;

import static io.actormesh.runtime.node.EntityDecision.deleteAfter;
import static io.actormesh.runtime.node.EntityDecision.expireAfter;
import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.runtime.node.EntityDecision.persistAll;
import static io.actormesh.runtime.node.EntityDecision.reply;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.view.View;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** An entity that counts items, and that can be deleted or expire. */
final class Baskets {

  public sealed interface Command {}

  public record Add(String id, int items, ActorRef<Count> replyTo) implements Command {}

  /** Adds one item, and lets the basket expire. */
  public record Hold(String id, Duration time, ActorRef<Count> replyTo) implements Command {}

  public record Close(String id, ActorRef<Count> replyTo) implements Command {}

  public record Get(String id, ActorRef<Count> replyTo) implements Command {}

  public record Changed(String kind) {}

  public record Count(int items) {}

  static final Changed ADDED = new Changed("added");
  static final Changed CLOSED = new Changed("closed");
  static final Changed EXPIRED = new Changed("expired");

  static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("basket", Command.class)
          .operation(Close.class, op -> op.deduplicated(Duration.ofDays(1)))
          .build();

  private Baskets() {}

  static DurableEntity<Command, Changed, Count> entity(ServiceContract<Command> contract) {
    return DurableEntity.builder(contract, Changed.class, Count.class)
        .emptyState(id -> new Count(0))
        .fold(Baskets::after)
        .on(
            Add.class,
            Add::replyTo,
            (count, add) -> persistAll(Collections.nCopies(add.items(), ADDED), next -> next))
        .on(
            Hold.class,
            Hold::replyTo,
            (count, hold) -> expireAfter(persist(ADDED, next -> next), hold.time(), EXPIRED))
        .on(
            Close.class,
            Close::replyTo,
            (count, close) -> deleteAfter(persist(CLOSED, next -> next)))
        .on(Get.class, Get::replyTo, (count, get) -> reply(count))
        .build();
  }

  /** Returns a view that does not remove rows itself. */
  static View<Count> view(String name) {
    return View.of(name, 1, CONTRACT, Count.class)
        .fold(
            Changed.class,
            (row, event) -> Optional.of(after(row.orElse(new Count(0)), event.value())));
  }

  private static Count after(Count count, Changed event) {
    return event.equals(ADDED) ? new Count(count.items() + 1) : count;
  }
}
