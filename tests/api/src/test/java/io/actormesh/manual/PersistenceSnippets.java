package io.actormesh.manual;

import io.actormesh.manual.PersistenceSnippets.Cart.Command;
import io.actormesh.manual.PersistenceSnippets.Cart.Contents;
import io.actormesh.manual.PersistenceSnippets.Cart.Event;
import io.actormesh.runtime.contract.FormerName;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import io.actormesh.testkit.StoredSchema;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** The code of docs/how-to/entities.md and docs/how-to/manage-entities.md. */
final class PersistenceSnippets {

  private PersistenceSnippets() {}

  static final class Cart {
    static final ServiceContract<Command> CONTRACT = ServiceContract.of("cart", Command.class);

    sealed interface Command {}

    record Close(String cartId) implements Command {}

    sealed interface Event {}

    @FormerName("Paid")
    record Deposited(@FormerName("amount") long cents) implements Event {}

    record Contents(int count) {}

    private Cart() {}
  }

  static final class CartBehavior
      extends EventSourcedBehavior<Cart.Command, Cart.Event, Cart.Contents> {
    CartBehavior(String cartId) {
      super(PersistenceId.ofUniqueId("cart|" + cartId));
    }

    @Override
    public Contents emptyState() {
      return new Contents(0);
    }

    @Override
    public CommandHandler<Command, Event, Contents> commandHandler() {
      return newCommandHandlerBuilder().build();
    }

    @Override
    public EventHandler<Contents, Event> eventHandler() {
      return (state, event) -> state;
    }
  }

  static MeshNode start() {
    return MeshNode.builder()
        .host(
            Cart.CONTRACT,
            Placement.keyed("cartId").storing(Cart.Event.class, Cart.Contents.class),
            CartBehavior::new)
        .start();
  }

  static void checkSchema() throws IOException {
    StoredSchema schema = StoredSchema.of("cart", Cart.Event.class, Cart.Contents.class);
    schema.writeTo(Path.of("src/test/resources/cart.stored")); // once for each release
    schema.assertCanRead(Path.of("src/test/resources/cart.stored")); // in a test
  }
}
