package io.actormesh.manual;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The code of docs/how-to/keyed-services.md. */
final class KeyedServicesSnippets {

  private KeyedServicesSnippets() {}

  public sealed interface Command {}

  public record AddItem(String cartId, String item, int count, ActorRef<Contents> replyTo)
      implements Command {}

  public record Show(String cartId, ActorRef<Contents> replyTo) implements Command {}

  public record Contents(int count) {}

  static final class Cart {
    static final ServiceContract<Command> CONTRACT = ServiceContract.of("cart", Command.class);

    private Cart() {}

    static Behavior<Command> create(String cartId) {
      return Behaviors.ignore();
    }
  }

  static MeshNode start() {
    return MeshNode.builder()
        .host(Cart.CONTRACT, Placement.keyed("cartId"), cartId -> Cart.create(cartId))
        .expose(Cart.CONTRACT, http -> http.post("/carts/{cartId}/items", AddItem.class))
        .start();
  }
}
