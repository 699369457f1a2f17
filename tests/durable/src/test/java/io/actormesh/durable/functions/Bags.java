package io.actormesh.durable.functions;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.runtime.node.EntityDecision.persistAll;
import static io.actormesh.runtime.node.EntityDecision.reply;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.DurableEntityBuilder;
import io.actormesh.runtime.node.EntityDecision;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.javadsl.Source;

/** An entity whose fold modifies its state. Certain item names select a fault. */
final class Bags {

  sealed interface Command {}

  record Add(String id, List<String> items, ActorRef<StatusReply<Bag>> replyTo)
      implements Command {}

  record AddOnce(String id, List<String> items, ActorRef<StatusReply<Bag>> replyTo)
      implements Command {}

  record Read(String id, ActorRef<Bag> replyTo) implements Command {}

  record Preview(String id, int index, ActorRef<Bag> replyTo) implements Command {}

  record Items(String id, ActorRef<Source<String, NotUsed>> replyTo) implements Command {}

  record Stamp(String id, ActorRef<Bag> replyTo) implements Command {}

  static final class Added {
    String item = "";
    transient String suffix = "";

    static Added of(String item) {
      Added added = new Added();
      added.item = item;
      added.suffix = " (never stored)";
      return added;
    }
  }

  record Bag(List<String> items) {
    Bag after(Added event) {
      if (event.item.equals(MANY)) {
        items.addAll(Collections.nCopies(40_000, "item"));
        return this;
      }
      items.add(
          event.item.equals("random") ? UUID.randomUUID().toString() : event.item + event.suffix);
      if (event.item.equals("unfoldable")) {
        throw new IllegalArgumentException("The fold has failed");
      }
      return this;
    }
  }

  /** Adds 40,000 items. An event for each would exceed the write timeout on a busy machine. */
  static final String MANY = "many";

  private Bags() {}

  static ServiceContract<Command> contract(String name) {
    return ServiceContract.builder(name, Command.class)
        .operation(AddOnce.class, operation -> operation.deduplicated(Duration.ofHours(1)))
        .build();
  }

  static DurableEntityBuilder<Command, Added, Bag> builder(ServiceContract<Command> contract) {
    return DurableEntity.builder(contract, Added.class, Bag.class)
        .emptyState(id -> new Bag(new ArrayList<>()))
        .fold(Bag::after)
        .onStatus(Add.class, Add::replyTo, (bag, add) -> add(add.items()))
        .onStatus(AddOnce.class, AddOnce::replyTo, (bag, add) -> add(add.items()))
        .on(Read.class, Read::replyTo, (bag, read) -> reply(bag))
        .on(Items.class, Items::replyTo, (bag, items) -> reply(Source.from(bag.items())))
        .on(
            Preview.class,
            Preview::replyTo,
            (bag, preview) -> {
              bag.items().set(preview.index(), "preview");
              return reply(bag);
            })
        .on(
            Stamp.class,
            Stamp::replyTo,
            (bag, stamp, context) ->
                persist(
                    Added.of(
                        String.join(
                            " ",
                            context.key(),
                            Long.toString(context.sequenceNumber()),
                            context.identity().orElse("anonymous"),
                            context.roles().toString(),
                            context.now().toString())),
                    next -> next));
  }

  private static EntityDecision<Added, Bag, Bag> add(List<String> items) {
    return persistAll(
        items.stream().map(Added::of).toList(),
        next -> {
          if (items.contains("rejected")) {
            throw new StatusReply.ErrorMessage("The bag is full");
          }
          if (items.contains("sorted")) {
            next.items().sort(Comparator.naturalOrder());
          }
          return next;
        });
  }
}
