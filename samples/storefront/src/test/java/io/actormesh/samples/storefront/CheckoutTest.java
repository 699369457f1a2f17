package io.actormesh.samples.storefront;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.samples.storefront.Checkout.PlaceOrder;
import io.actormesh.samples.storefront.Checkout.Receipt;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** Denies the calls to the workflow that its access rules do not list, as the prod profile does. */
@MeshTest(config = "actormesh.services.order-placement.access.default = deny")
class CheckoutTest {

  private static final Line TWO_MUGS = new Line("mug", 2);

  @EachNode
  static void node(MeshNodeBuilder node) {
    TestShop.hostServices(node, Inventory.create("north"));
    TestShop.hostCheckout(node);
  }

  @Test
  void repliesWithWarehouseAndPrice(MeshCluster mesh) throws Exception {
    assertThat(TestShop.order(mesh, "placed", TWO_MUGS).get())
        .isEqualTo(new Receipt("placed", "north", 1_800));

    assertThat(TestShop.ledger(mesh).taken()).containsEntry("placed", 2);
    assertThat(TestShop.history(mesh, "placed", 2))
        .containsExactly("RESERVED north", "PLACED 1800 cents");
  }

  @Test
  void returnsItemsToStockWhenPricingRejectsTheOrder(MeshCluster mesh) throws Exception {
    String reason = "Failed to calculate the price: Order total exceeds the limit of 1000000 cents";

    assertRejected(TestShop.order(mesh, "costly", new Line("piano", 1)), reason);

    assertThat(TestShop.ledger(mesh).putBack()).containsEntry("costly", 1);
    assertThat(TestShop.history(mesh, "costly", 2))
        .containsExactly("RESERVED north", "REFUSED " + reason);
  }

  @Test
  void returnsNothingToStockWhenTheReservationIsRejected(MeshCluster mesh) throws Exception {
    String reason =
        "Failed to reserve the items: Insufficient stock of harp: 1 requested, 0 available";

    assertRejected(TestShop.order(mesh, "sold-out", new Line("harp", 1)), reason);

    assertThat(TestShop.ledger(mesh).putBack()).doesNotContainKey("sold-out");
    assertThat(TestShop.history(mesh, "sold-out", 1)).containsExactly("REFUSED " + reason);
  }

  @Test
  void repeatedRequestReceivesTheFirstReceipt(MeshCluster mesh) throws Exception {
    Receipt first = TestShop.order(mesh, "repeated", TWO_MUGS).get();

    assertThat(TestShop.order(mesh, "repeated", TWO_MUGS).get()).isEqualTo(first);
    assertRejected(
        TestShop.order(mesh, "repeated", new Line("lamp", 1)), "This ID already belongs to");
  }

  @Test
  void rejectsAnOrderForARegionWithoutAWarehouse(MeshCluster mesh) throws Exception {
    assertRejected(
        mesh.client(Checkout.CONTRACT)
            .withHeader(Inventory.REGION_HEADER, "south")
            .withDeadline(TestShop.TIMEOUT)
            .askWithStatus(PlaceOrder::new, "south", List.of(TWO_MUGS), Optional.<String>empty()),
        "Failed to reserve the items: MESH-NO-ROUTE");

    assertThat(TestShop.history(mesh, "south", 1)).singleElement().asString().startsWith("REFUSED");
  }

  private static void assertRejected(Future<Receipt> reply, String reason) {
    assertThatThrownBy(reply::get)
        .cause()
        .isInstanceOfSatisfying(
            Rejected.class, rejected -> assertThat(rejected.detail().message()).startsWith(reason));
  }
}
