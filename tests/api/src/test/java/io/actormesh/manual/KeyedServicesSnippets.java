package io.actormesh.manual;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The code of docs/how-to/entities.md. */
final class KeyedServicesSnippets {

  private KeyedServicesSnippets() {}

  public sealed interface Command {}

  public record Close(String cartId) implements Command {}

  static final class Cart {
    static final ServiceContract<Command> CONTRACT = ServiceContract.of("cart", Command.class);

    private Cart() {}

    static Behavior<Command> create(String cartId) {
      return Behaviors.ignore();
    }
  }

  static void hostBehavior(MeshNodeBuilder node) {
    node.host(Cart.CONTRACT, Placement.keyed("cartId"), cartId -> Cart.create(cartId));
  }
}
