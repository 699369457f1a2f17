package io.actormesh.samples.storefront;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.samples.storefront.Checkout.PlaceOrder;
import io.actormesh.samples.storefront.Checkout.Receipt;
import io.actormesh.samples.storefront.Orders.OrderStatus;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** The services that take part in a checkout, and the calls that tests make to them. */
final class TestShop {

  static final Duration TIMEOUT = Duration.ofSeconds(30);

  private TestShop() {}

  /** Hosts the services that the workflow calls. */
  static MeshNodeBuilder hostServices(MeshNodeBuilder node, Behavior<Inventory.Command> warehouse) {
    return node.host(Catalog.CONTRACT, Catalog::create)
        .host(Inventory.CONTRACT, () -> warehouse)
        .host(Orders.CONTRACT, Placement.keyed("id").storing(Orders.Reported.class), Orders::create)
        .hostWith(Pricing.CONTRACT, StorefrontApp::pricing);
  }

  static MeshNodeBuilder hostCheckout(MeshNodeBuilder node) {
    return node.hostWith(Checkout.CONTRACT, Checkout::create).host(OrderPlacement.WORKFLOW);
  }

  static CompletableFuture<Receipt> order(ServiceClients clients, String id, Line line) {
    return clients
        .client(Checkout.CONTRACT)
        .withDeadline(TIMEOUT)
        .askWithStatus(PlaceOrder::new, id, List.of(line), Optional.<String>empty());
  }

  static Inventory.Ledger ledger(ServiceClients clients) throws Exception {
    return clients.client(Inventory.CONTRACT).ask(Inventory.Audit::new).get();
  }

  /** Returns the first steps of an order with their notes, as in {@code RESERVED north}. */
  static List<String> history(MeshCluster mesh, String id, int steps) throws Exception {
    Source<OrderStatus, NotUsed> statuses =
        mesh.client(Orders.CONTRACT)
            .askWithStatus(Orders.Follow::new, id, Optional.<Integer>empty())
            .get();
    return statuses
        .take(steps)
        .map(status -> status.step() + " " + status.note())
        .runWith(Sink.seq(), mesh.nodes().get(0).system())
        .toCompletableFuture()
        .get(TIMEOUT.toSeconds(), SECONDS);
  }
}
