package io.actormesh.it.durable;

import io.actormesh.fixtures.Cart;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;

/** The main class of a node that hosts and exposes {@link Cart}. */
public final class CartNode {

  private CartNode() {}

  public static void main(String[] args) {
    builder().start();
  }

  static MeshNodeBuilder builder() {
    return MeshNode.builder()
        .host(
            Cart.CONTRACT,
            Placement.keyed("cartId").storing(Cart.Event.class, Cart.Contents.class),
            cartId -> Cart.createWithLifecycleLog(cartId, System.out::println))
        .expose(Cart.CONTRACT);
  }
}
