package io.actormesh.manual;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.runtime.node.EntityDecision.reply;

import io.actormesh.manual.Counter.Add;
import io.actormesh.manual.Counter.Added;
import io.actormesh.manual.Counter.Command;
import io.actormesh.manual.Counter.Count;
import io.actormesh.manual.Counter.Get;
import io.actormesh.runtime.node.DurableEntity;

/** The entity of docs/how-to/entities.md. */
public final class CounterEntity {
  public static final DurableEntity<Command, Added, Count> ENTITY =
      DurableEntity.builder(Counter.CONTRACT, Added.class, Count.class)
          .emptyState(id -> new Count(0))
          .fold((count, added) -> new Count(count.value() + added.amount()))
          .on(
              Add.class,
              Add::replyTo,
              (count, add) -> persist(new Added(add.amount()), next -> next))
          .on(Get.class, Get::replyTo, (count, get) -> reply(count))
          .build();
}
