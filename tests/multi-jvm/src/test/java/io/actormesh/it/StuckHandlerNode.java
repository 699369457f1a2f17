package io.actormesh.it;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import java.util.concurrent.Semaphore;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A node with a service of each placement, whose handlers block on request and ignore interrupts.
 */
public final class StuckHandlerNode {

  sealed interface Command {}

  /** Replies with the name of the node, and then blocks forever if that is the given node. */
  record Visit(String key, String blockOn, ActorRef<String> replyTo) implements Command {}

  private StuckHandlerNode() {}

  static ServiceContract<Command> contract(String service) {
    return ServiceContract.of(service, Command.class);
  }

  public static void main(String[] args) {
    MeshNode.builder()
        .host(contract("stateless"), StuckHandlerNode::behavior)
        .host(contract("single"), Placement.single(), StuckHandlerNode::behavior)
        .host(contract("keyed"), Placement.keyed("key"), key -> behavior())
        .expose(contract("stateless"), http -> http.post("/stateless", Visit.class))
        .expose(contract("single"), http -> http.post("/single", Visit.class))
        .expose(contract("keyed"), http -> http.post("/keyed", Visit.class))
        .start();
  }

  private static Behavior<Command> behavior() {
    String node = System.getenv("MESH_NODE");
    return Behaviors.receive(Command.class)
        .onMessage(
            Visit.class,
            visit -> {
              visit.replyTo().tell(node);
              if (visit.blockOn().equals(node)) {
                new Semaphore(0).acquireUninterruptibly();
              }
              return Behaviors.same();
            })
        .build();
  }
}
