package io.actormesh.manual;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The code of docs/how-to/load-balancing.md. */
final class LoadBalancingSnippets {

  private LoadBalancingSnippets() {}

  interface Carts {
    ServiceContract<Command> CONTRACT = ServiceContract.of("carts", Command.class);

    sealed interface Command {}

    record Clear(String customer) implements Command {}

    static Behavior<Command> create() {
      return Behaviors.ignore();
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored")
  static void weights() {
    MeshNode node =
        MeshNode.builder()
            .host(Carts.CONTRACT, Placement.everywhere().weighing(4), Carts::create)
            .start();
    node.weight("carts", 2);
  }
}
