package io.actormesh.manual;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.runtime.node.EntityDecision.reply;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The code of docs/how-to/entities.md. */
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

  static final class CartEntity {
    record ItemAdded(String item, int count) {}

    static final DurableEntity<Command, ItemAdded, Contents> ENTITY =
        DurableEntity.builder(Cart.CONTRACT, ItemAdded.class, Contents.class)
            .emptyState(cartId -> new Contents(0))
            .fold((cart, added) -> new Contents(cart.count() + added.count()))
            .on(
                AddItem.class,
                AddItem::replyTo,
                (cart, add) -> persist(new ItemAdded(add.item(), add.count()), next -> next))
            .on(Show.class, Show::replyTo, (cart, show) -> reply(cart))
            .build();

    private CartEntity() {}
  }

  static void hostBehavior(MeshNodeBuilder node) {
    node.host(Cart.CONTRACT, Placement.keyed("cartId"), cartId -> Cart.create(cartId));
  }

  static MeshNode start() {
    return MeshNode.builder()
        .host(CartEntity.ENTITY, Placement.keyed("cartId"))
        .expose(Cart.CONTRACT, http -> http.post("/carts/{cartId}/items", AddItem.class))
        .start();
  }
}
