package io.actormesh.samples.storefront;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.samples.storefront.Inventory.Ledger;
import io.actormesh.samples.storefront.Inventory.Reserve;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Kills the only node that hosts the checkout and its workflow. The other two nodes each have a
 * warehouse. No client repeats its request.
 */
@Tag("full")
@MeshTest(nodes = 3)
class CheckoutCrashTest {

  private static final int CHECKOUT_NODE = 2;
  private static final Line TWO_MUGS = new Line("mug", 2);

  /** The orders for which a warehouse reserves the items without replying. */
  private static final Set<String> UNANSWERED = ConcurrentHashMap.newKeySet();

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    if (index == CHECKOUT_NODE) {
      TestShop.hostCheckout(node);
    } else {
      TestShop.hostServices(node, warehouse("warehouse-" + index));
    }
  }

  @Test
  void orderIsPlacedOrRestockedAfterACrashThatFollowsTheReservation(MeshCluster mesh)
      throws Exception {
    TestProbe<Pricing.Command> pricing = mesh.stub(Pricing.CONTRACT);
    var unusedMugs = TestShop.order(mesh, "mugs", TWO_MUGS);
    var unusedPiano = TestShop.order(mesh, "piano", new Line("piano", 1));
    pricing.receiveSeveralMessages(2, TestShop.TIMEOUT);

    mesh.kill(mesh.node(CHECKOUT_NODE));
    mesh.removeStubs();
    mesh.start();

    assertThat(TestShop.history(mesh, "mugs", 2)).endsWith("PLACED 1800 cents");
    assertThat(TestShop.history(mesh, "piano", 2).get(1)).startsWith("REFUSED");
    Collection<Ledger> ledgers = ledgers(mesh);
    assertThat(warehouses(ledgers, Ledger::taken, "mugs")).hasSize(1);
    assertThat(warehouses(ledgers, Ledger::putBack, "mugs")).isEmpty();
    assertThat(warehouses(ledgers, Ledger::putBack, "piano"))
        .hasSize(1)
        .isEqualTo(warehouses(ledgers, Ledger::taken, "piano"));
  }

  @Test
  void reservationWhoseReplyIsLostInACrashIsNotRepeatedAtAnotherWarehouse(MeshCluster mesh)
      throws Exception {
    List<String> orders = List.of("a", "b", "c", "d");
    UNANSWERED.addAll(orders);
    for (String order : orders) {
      var unused = TestShop.order(mesh, order, TWO_MUGS);
    }
    for (String order : orders) {
      await()
          .atMost(TestShop.TIMEOUT)
          .until(() -> !warehouses(ledgers(mesh), Ledger::taken, order).isEmpty());
    }

    mesh.kill(mesh.node(CHECKOUT_NODE));
    UNANSWERED.clear();
    mesh.start();

    for (String order : orders) {
      await()
          .atMost(TestShop.TIMEOUT)
          .ignoreExceptions()
          .until(() -> TestShop.history(mesh, order, 2).contains("PLACED 1800 cents"));
      assertThat(warehouses(ledgers(mesh), Ledger::taken, order)).hasSize(1);
    }
  }

  private static Behavior<Inventory.Command> warehouse(String name) {
    return Behaviors.setup(
        context -> {
          ActorRef<Inventory.Command> warehouse = context.spawnAnonymous(Inventory.create(name));
          return Behaviors.<Inventory.Command>receiveMessage(
              command -> {
                warehouse.tell(
                    command instanceof Reserve reserve && UNANSWERED.contains(reserve.orderId())
                        ? new Reserve(
                            reserve.orderId(), reserve.lines(), context.getSystem().ignoreRef())
                        : command);
                return Behaviors.same();
              });
        });
  }

  /** Requests ledgers until both warehouses have replied. */
  private static Collection<Ledger> ledgers(MeshCluster mesh) throws Exception {
    Map<String, Ledger> byWarehouse = new HashMap<>();
    for (int index = 0; index < CHECKOUT_NODE; index++) {
      await()
          .atMost(TestShop.TIMEOUT)
          .until(
              () -> {
                Ledger ledger = TestShop.ledger(mesh);
                return byWarehouse.putIfAbsent(ledger.warehouse(), ledger) == null;
              });
    }
    return byWarehouse.values();
  }

  private static List<String> warehouses(
      Collection<Ledger> ledgers, Function<Ledger, Map<String, Integer>> movements, String order) {
    return ledgers.stream()
        .filter(ledger -> movements.apply(ledger).containsKey(order))
        .map(Ledger::warehouse)
        .toList();
  }
}
