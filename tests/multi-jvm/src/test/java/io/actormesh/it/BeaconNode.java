package io.actormesh.it;

import io.actormesh.it.Beacon.Identity;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A node that can host the {@link Beacon} singleton with its fencing token, and hosts entities and
 * two stateless services that reply with their identity.
 */
public final class BeaconNode {

  private static final ServiceContract<Command> CELLS = ServiceContract.of("cell", Command.class);
  private static final ServiceContract<Command> PAGES = ServiceContract.of("page", Command.class);
  private static final ServiceContract<Command> NOTES = ServiceContract.of("note", Command.class);

  sealed interface Command {}

  record Identify(String cell, ActorRef<Identity> replyTo) implements Command {}

  private BeaconNode() {}

  public static void main(String[] args) {
    MeshNode.builder()
        .hostWith(
            Beacon.CONTRACT, Placement.single(), clients -> Beacon.create(clients.fencingToken()))
        .host(CELLS, Placement.keyed("cell"), cell -> entity(Identity.create(0)))
        .expose(Beacon.CONTRACT)
        .expose(CELLS, http -> http.post("/cells/{cell}", Identify.class))
        .host(PAGES, () -> entity(Identity.create(0)))
        .expose(PAGES, http -> http.post("/pages/{cell}", Identify.class))
        .host(NOTES, () -> entity(Identity.create(0)))
        .expose(NOTES, http -> http.post("/notes/{cell}", Identify.class))
        .start();
  }

  private static Behavior<Command> entity(Identity identity) {
    return Behaviors.receive(Command.class)
        .onMessage(
            Identify.class,
            identify -> {
              identify.replyTo().tell(identity);
              return Behaviors.same();
            })
        .build();
  }
}
