package io.actormesh.samples.storefront;

import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceClients;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.apache.pekko.actor.typed.Behavior;

/**
 * A node of the shop. It hosts all ten services, or only those listed in {@code MESH_SERVICES}, and
 * exposes them over HTTP. To run more than one node, set {@code MESH_STATE_URL} to a shared
 * database for carts, orders, workflows and loyalty points.
 */
public final class StorefrontApp {

  private StorefrontApp() {}

  public static void main(String[] args) {
    MeshNode node = shop().environment(withOrderPlacement(System.getenv())).start();
    System.out.println(node.name() + " has started");
  }

  /** Adds the checkout's workflow to a {@code MESH_SERVICES} that lists only the checkout. */
  static Map<String, String> withOrderPlacement(Map<String, String> environment) {
    Map<String, String> result = new HashMap<>(environment);
    String services = environment.get("MESH_SERVICES");
    if (services != null && !services.contains("order-placement")) {
      result.put("MESH_SERVICES", services.replace("checkout", "checkout,order-placement"));
    }
    return result;
  }

  /** Creates a node builder with all services and HTTP routes of the shop. */
  static MeshNodeBuilder shop() {
    return MeshNode.builder()
        .host(Catalog.CONTRACT, Catalog::create)
        .host(Inventory.CONTRACT, StorefrontApp::inventory)
        .host(Orders.CONTRACT, Placement.keyed("id").storing(Orders.Reported.class), Orders::create)
        .host(Wrapping.CONTRACT, Wrapping::create)
        .hostWith(
            Carts.CONTRACT,
            Placement.keyed("customer").storing(Carts.Event.class, Carts.Contents.class),
            (clients, customer) ->
                Carts.create(customer, clients.reminders(Carts.CONTRACT), clients.clock()))
        .hostWith(Pricing.CONTRACT, StorefrontApp::pricing)
        .hostWith(Checkout.CONTRACT, Checkout::create)
        .host(OrderPlacement.WORKFLOW)
        .host(
            Loyalty.CONTRACT,
            Placement.keyed("customer").storing(Loyalty.Booked.class),
            Loyalty::create)
        .consume(OrderRewards.CONSUMER, OrderRewards::handle)
        .view(CustomerOrders.VIEW)
        .hostWith(CustomerOrders.CONTRACT, CustomerOrders::create)
        .expose(
            Catalog.CONTRACT,
            http ->
                http.get("/catalog", Catalog.Browse.class)
                    .get("/catalog/{sku}", Catalog.Find.class)
                    .get("/catalog/{sku}/installments/{months}", Catalog.Installment.class))
        .expose(
            Carts.CONTRACT,
            http ->
                http.get("/carts/{customer}", Carts.Show.class)
                    .put("/carts/{customer}/{sku}", Carts.Put.class))
        .expose(
            Inventory.CONTRACT,
            http ->
                http.get("/stock/{sku}", Inventory.Level.class)
                    .get("/ledger", Inventory.Audit.class))
        .expose(
            Orders.CONTRACT,
            http ->
                http.get("/orders/{id}/status", Orders.Follow.class)
                    .sse(
                        Orders.Follow.class,
                        event -> event.id("number").event("step").lastEventId("after"))
                    .post("/orders/{id}/status", Orders.Report.class))
        .expose(
            Loyalty.CONTRACT,
            http ->
                http.get("/customers/{customer}/points", Loyalty.Show.class)
                    .post("/customers/{customer}/redemptions", Loyalty.Redeem.class))
        .expose(
            CustomerOrders.CONTRACT,
            http -> http.get("/customers/{customer}/orders", CustomerOrders.ListOrders.class))
        .expose(Pricing.CONTRACT)
        .expose(Wrapping.CONTRACT)
        .expose(Checkout.CONTRACT, http -> http.post("/checkout", Checkout.PlaceOrder.class));
  }

  /**
   * Creates a warehouse with a random name, so that a restarted warehouse can be distinguished from
   * the previous instance on the same node.
   */
  private static Behavior<Inventory.Command> inventory() {
    return Inventory.create("warehouse-" + UUID.randomUUID());
  }

  static Behavior<Pricing.Command> pricing(ServiceClients clients) {
    return Pricing.create(
        clients,
        NextRelease.of(System.getenv())
            .decorate(
                (bound, sku) ->
                    bound.client(Catalog.CONTRACT).askWithStatus(Catalog.Find::new, sku)));
  }
}
