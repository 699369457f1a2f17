package io.actormesh.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.manual.Counter.Add;
import io.actormesh.manual.Counter.Added;
import io.actormesh.manual.Counter.Count;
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
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** The code of docs/how-to/entities.md#persistence and docs/how-to/manage-entities.md#changing-stored-types. */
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

  static void startCounter() {
    MeshNode.builder().host(CounterEntity.ENTITY, Placement.keyed("id")).start();
  }

  static void testCounter() {
    var result =
        CounterEntity.ENTITY.apply(
            new Count(2), new Add("a", 3, TestInbox.<Count>create().getRef()));
    assertThat(result.events()).containsExactly(new Added(3));
    assertThat(result.reply()).contains(new Count(5));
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
