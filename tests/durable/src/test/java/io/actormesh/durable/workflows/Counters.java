package io.actormesh.durable.workflows;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.runtime.node.EntityDecision.reply;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DecisionContext;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.EntityDecision;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import java.time.Duration;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;

/** A keyed service whose counters start at 20, and record who has changed them. */
final class Counters {

  sealed interface Command {}

  record Take(String id, int units, ActorRef<StatusReply<Done>> replyTo) implements Command {}

  record Put(String id, int units, ActorRef<StatusReply<Done>> replyTo) implements Command {}

  record Read(String id, ActorRef<Count> replyTo) implements Command {}

  record Count(int units, String changedBy) {}

  private Counters() {}

  static ServiceContract<Command> contract(String name) {
    return ServiceContract.builder(name, Command.class)
        .operation(Take.class, operation -> operation.deduplicated(Duration.ofDays(7)))
        .operation(Put.class, operation -> operation.deduplicated(Duration.ofDays(7)))
        .build();
  }

  static void host(MeshNodeBuilder node, ServiceContract<Command> contract) {
    node.host(
        DurableEntity.builder(contract, Count.class, Count.class)
            .emptyState(id -> new Count(20, ""))
            .fold((count, changed) -> changed)
            .onStatus(
                Take.class,
                Take::replyTo,
                (count, take, context) -> add(count, -take.units(), context))
            .onStatus(
                Put.class, Put::replyTo, (count, put, context) -> add(count, put.units(), context))
            .on(Read.class, Read::replyTo, (count, read) -> reply(count))
            .build(),
        Placement.keyed("id"));
  }

  private static EntityDecision<Count, Count, Done> add(
      Count count, int units, DecisionContext context) {
    if (count.units() + units < 0) {
      throw new StatusReply.ErrorMessage("not enough left");
    }
    String by = context.identity().orElse("") + " via " + context.caller();
    return persist(new Count(count.units() + units, by), next -> Done.done());
  }
}
