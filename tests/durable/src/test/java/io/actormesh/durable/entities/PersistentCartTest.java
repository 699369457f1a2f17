package io.actormesh.durable.entities;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.fixtures.Cart;
import io.actormesh.fixtures.Cart.AddItem;
import io.actormesh.fixtures.Cart.Contents;
import io.actormesh.fixtures.Cart.Drop;
import io.actormesh.fixtures.Cart.Show;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests persistent carts in a mesh whose nodes share an in-memory database. */
@MeshTest(nodes = 3, config = "actormesh.services.cart.deadline = 40 s")
class PersistentCartTest {

  @EachNode
  static void node(MeshNodeBuilder node) {
    node.host(
        Cart.CONTRACT,
        Placement.keyed("cartId").storing(Cart.Event.class, Contents.class),
        Cart::create);
  }

  private static CompletableFuture<Contents> addAsync(
      ServiceClient<Cart.Command> carts, String cartId, String item) {
    return carts
        .<Contents>ask(replyTo -> new AddItem(cartId, item, 1, replyTo))
        .toCompletableFuture();
  }

  private static Contents add(ServiceClient<Cart.Command> carts, String cartId, String item)
      throws Exception {
    return addAsync(carts, cartId, item).get(45, SECONDS);
  }

  private static Contents show(ServiceClient<Cart.Command> carts, String cartId) throws Exception {
    return carts
        .<Contents>ask(replyTo -> new Show(cartId, replyTo))
        .toCompletableFuture()
        .get(45, SECONDS);
  }

  @Test
  void cartsSurviveCrashOfTheirNode(MeshCluster mesh) throws Exception {
    List<CompletableFuture<Contents>> added = new ArrayList<>();
    for (int cart = 0; cart < 12; cart++) {
      // Each cart stores enough events to trigger a snapshot.
      for (int i = 0; i < 25; i++) {
        added.add(
            addAsync(mesh.node(cart % 3).asService().client(Cart.CONTRACT), "c" + cart, "tea"));
      }
    }
    CompletableFuture.allOf(added.toArray(CompletableFuture[]::new)).get(60, SECONDS);

    mesh.kill(mesh.node(1));

    ServiceClient<Cart.Command> carts = mesh.node(2).asService().client(Cart.CONTRACT);
    for (int cart = 0; cart < 12; cart++) {
      assertThat(show(carts, "c" + cart)).isEqualTo(new Contents(Map.of("tea", 25), 25));
    }
  }

  @Test
  void oneWayMessagesArePersisted(MeshCluster mesh) throws Exception {
    ServiceClient<Cart.Command> carts = mesh.client(Cart.CONTRACT);
    add(carts, "one-way", "tea");
    add(carts, "one-way", "milk");
    carts.tell(new Drop("one-way", "tea")).toCompletableFuture().get(45, SECONDS);

    assertThat(show(carts, "one-way")).isEqualTo(new Contents(Map.of("milk", 1), 3));
  }
}
